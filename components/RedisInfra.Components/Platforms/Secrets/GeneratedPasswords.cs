using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using Pulumi;
using Pulumi.Random;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>
/// Generates passwords. In the first generation, each password is a resource. Each later generation is one resource, from which all users' passwords are
/// derived. The next generation, which nodes accept in advance, therefore adds only one resource to a deployment.
/// </summary>
internal sealed class GeneratedPasswords(PlatformRequest request)
{
    private readonly Dictionary<int, Output<string>> _generations = [];

    /// <summary>Returns a user's current password, followed by the others that nodes accept.</summary>
    /// <param name="resource">The name of the first generation's resource, without the deployment's prefix.</param>
    /// <param name="rotation">The number of rotations so far.</param>
    /// <param name="withFormer">Whether the previous password is still accepted. Default: the deployment's setting.</param>
    public Output<ImmutableArray<string>> Of(string user, string resource, int rotation, bool? withFormer = null)
    {
        Output<string> PasswordIn(int generation) =>
            generation == 0 ? Random(resource, 32) : Generation(generation).Apply(secret => Derive(secret, user));

        var generations = Generations.Valid(rotation, withFormer ?? request.Settings.Auth.AcceptFormer);
        return Output.All(generations.Select(generation => (Input<string>)PasswordIn(generation)));
    }

    private Output<string> Generation(int number)
    {
        if (!_generations.TryGetValue(number, out var secret))
        {
            _generations[number] = secret = Random($"passwords{Generations.SuffixOf(number)}", 64);
        }

        return secret;
    }

    // With HKDF, one user's password reveals nothing about another's.
    private static string Derive(string secret, string user) => Convert.ToHexStringLower(
        HKDF.DeriveKey(HashAlgorithmName.SHA256, Encoding.UTF8.GetBytes(secret), outputLength: 24, info: Encoding.UTF8.GetBytes(user)));

    // Only letters and digits, because a StackExchange.Redis connection string cannot contain a comma. 32 of them give 190 bits.
    private Output<string> Random(string suffix, int length) => new RandomPassword(
        $"{request.Name}-{suffix}", new RandomPasswordArgs { Length = length, Special = false }, request.Child()).Result.UnknownIfLeftOut(request.Engine);
}

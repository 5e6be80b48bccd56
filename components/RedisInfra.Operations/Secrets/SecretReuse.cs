using System.Collections.Concurrent;
using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>Substitutes a deployment's existing secrets for the generated ones during one run of the program, and collects the errors.</summary>
internal sealed class SecretReuse(DeployedSecrets deployed, SecretReuseMode mode = SecretReuseMode.Keep)
{
    private readonly ConcurrentQueue<SettingError> _errors = new();

    public DeployedSecrets Deployed => deployed;

    /// <summary>The passwords that the deployment's nodes accept.</summary>
    public DeployedAccess Access { get; private init; } = deployed.ToAccess();

    /// <summary>Whether any result so far differs from the generated secret.</summary>
    public bool HasKeptAny { get; private set; }

    /// <summary>If there are errors, the run's secrets must not be used.</summary>
    public IEnumerable<SettingError> Errors => _errors.Distinct().OrderBy(error => error.Path, StringComparer.Ordinal);

    /// <summary>Returns a reuse that substitutes nothing, and only knows the deployed passwords' hashes.</summary>
    public static SecretReuse Of(DeployedAccess access) => new(new(null, null, null)) { Access = access };

    /// <inheritdoc cref="PasswordReuse.Choose"/>
    public ImmutableArray<string> Passwords(string user, ImmutableArray<string> generated, AuthSettings auth) => mode == SecretReuseMode.Read
        ? [deployed.PasswordOf(user) ?? generated[0]]
        : Try(
            () => PasswordReuse.Choose(deployed, Access.PasswordsOf(user)?.Accepted, user, generated, auth, Replaces(SecretReuseMode.ReplaceNextPasswords)),
            generated,
            chosen => chosen.SequenceEqual(generated, StringComparer.Ordinal));

    /// <inheritdoc cref="CertificateReuse.Choose"/>
    public RunningCertificates Certificate(RunningCertificates generated, int generation, IEnumerable<string> hosts) => mode == SecretReuseMode.Read
        ? deployed.Certificates ?? generated
        : Try(
            () => CertificateReuse.Choose(deployed, generated, generation, hosts, Replaces(SecretReuseMode.ReplaceNextAuthority)),
            generated,
            chosen => chosen == generated);

    private bool Replaces(SecretReuseMode next) => mode == next || mode == SecretReuseMode.ReplaceAllNext;

    private T Try<T>(Func<T> choose, T generated, Func<T, bool> isGenerated)
    {
        try
        {
            var chosen = choose();
            if (!isGenerated(chosen))
                HasKeptAny = true;
            return chosen;
        }
        catch (SettingsException e)
        {
            foreach (var error in e.Errors)
                _errors.Enqueue(error);
            return generated;
        }
    }
}

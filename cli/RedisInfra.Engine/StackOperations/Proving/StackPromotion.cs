using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Stacks;
using RedisInfra.Topology;

namespace RedisInfra.Engine;

/// <summary>The result of checking one stack's proof against the stack to deploy next.</summary>
internal sealed record StackPromotion(Proof Proof, ImmutableSortedDictionary<string, ImmutableArray<Difference>> Differences, ImmutableArray<string> Refusals)
{
    /// <summary>The tolerated clock skew between machines.</summary>
    private static readonly TimeSpan s_skew = TimeSpan.FromMinutes(5);

    /// <param name="from">The stack that the proof must be for.</param>
    /// <param name="commit">The commit to deploy.</param>
    /// <param name="version">The version of the CLI that will deploy it.</param>
    /// <param name="next">The stack to deploy.</param>
    /// <param name="settings">That stack's settings, from <see cref="SealedSettings"/>.</param>
    public static StackPromotion Evaluate(
        Proof proof, string from, string commit, string version,
        StackConfig next, ImmutableSortedDictionary<string, ImmutableSortedDictionary<string, string>> settings, DateTimeOffset now, TimeSpan maxAge)
    {
        var differences = next.Deployments.Where(d => proof.Settings.ContainsKey(d.Name)).ToImmutableSortedDictionary(
            d => d.Name,
            d => PromotionRules.Compare(KeptImages.Proven(proof, d.Name), KeptImages.AddTo(settings[d.Name], d.Platform.ServerChoice)).ToImmutableArray(),
            StringComparer.Ordinal);
        return new(
            proof,
            differences,
            [
                .. RefusalsOfProof(proof, from, commit, version, now, maxAge),
                .. next.Deployments.SelectMany(d => RefusalsOfDeployment(proof, d)),
                .. differences.SelectMany(d => RefusalsOfDifferences(d.Key, d.Value)),
            ]);
    }

    private static IEnumerable<string> RefusalsOfDifferences(string deployment, ImmutableArray<Difference> differences) => differences
        .Where(each => !each.IsProven)
        .Select(each => $"{deployment}.{each.Path}: verified with {each.From ?? "nothing"}, but deploying {each.To ?? "nothing"}: {each.Refusal}");

    private static IEnumerable<string> RefusalsOfProof(Proof proof, string from, string commit, string version, DateTimeOffset now, TimeSpan maxAge)
    {
        if (!string.Equals(proof.Stack, from, StringComparison.Ordinal))
            yield return $"the proof is for stack '{proof.Stack}', not for '{from}' [proof-of-other-stack]";
        if (!proof.Passed)
            yield return $"stack '{proof.Stack}' failed its verification [proof-failed]";
        if (now - proof.At > maxAge)
            yield return string.Create(CultureInfo.InvariantCulture, $"the proof is {(now - proof.At).TotalHours:0.#} h old, and the limit is {maxAge.TotalHours:0.#} h (--max-age): verify '{proof.Stack}' again for a new proof [proof-too-old]");
        if (proof.At - now > s_skew)
            yield return string.Create(CultureInfo.InvariantCulture, $"the proof is dated {proof.At:u}, which is in the future [proof-in-future]");
        if (!string.Equals(proof.Commit, commit, StringComparison.Ordinal))
            yield return $"the proof is for commit {proof.Commit}, but the commit to deploy is {commit} [proof-of-other-commit]";
        if (!string.Equals(proof.Version, version, StringComparison.Ordinal))
            yield return $"the proof was written by redisinfra {proof.Version}, but this is version {version} [proof-of-other-version]";
    }

    private static IEnumerable<string> RefusalsOfDeployment(Proof proof, DeploymentConfig deployment)
    {
        if (!proof.Settings.ContainsKey(deployment.Name) || !proof.HasVerified(deployment.Name))
            yield return $"{deployment.Name}: the proof of stack '{proof.Stack}' does not cover this deployment [deployment-not-proven]";
        else if (deployment.Plan.Shape is { ReplicasPerPrimary: > 0 } shape && !proof.HasFailedOver(deployment.Name, shape.Failover == FailoverMode.Service))
            yield return $"{deployment.Name}: the proof has no passed failover drill: run one on '{proof.Stack}' (redisinfra:verification.drills, or verify --drill) [failover-not-proven]";
    }
}

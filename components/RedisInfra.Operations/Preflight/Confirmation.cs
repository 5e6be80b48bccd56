using System.Globalization;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>A loss of data, or of the applications' access, that needs the user's consent.</summary>
/// <param name="Token">The value that gives the consent. It is valid only for this deployment and this change.</param>
/// <param name="Consequence">What happens, as whole sentences.</param>
internal sealed record Confirmation(string Deployment, string Token, string Consequence)
{
    public const string Code = "confirmation-required";

    /// <summary>The consent that lets a production deployment set <c>platform.protect: false</c>. It is a fixed word, because it is checked before any cluster is read.</summary>
    public const string Unprotect = "unprotect";

    /// <summary>The consent that lets an update run although the guards cannot read the cluster, such as the update that renews an outdated kubeconfig.</summary>
    public const string Unguarded = "unguarded";

    /// <summary>The consent that lets Pulumi adopt a deployment that its state lacks.</summary>
    public const string TakeOver = "take-over";

    /// <summary>The consent that lets Pulumi overwrite fields that other tools own.</summary>
    public const string TakeBackFields = "take-back-fields";

    /// <summary>The applied settings are part of the token, so a forgotten token does not allow the same kind of change after another update.</summary>
    public static string TokenOfLockout(DeploymentRecord record, IEnumerable<Lockout> lockouts) =>
        TokenOf("cut-off-clients", $"{record.Id} {record.Applied.Fingerprint} {string.Join(' ', lockouts.Select(each => $"{each.Subject} {each.Cause} {each.Target}"))}");

    public static Confirmation OfRemoval(DeploymentRecord record, KeyCensus? keys) =>
        Create(record, "remove", "", $"the deployment is removed, and {DataOf(keys)} is deleted.");

    public static Confirmation OfReplacement(DeploymentRecord record, DeploymentSpec next, KeyCensus? keys, bool retainsData)
    {
        var previous = record.Applied;
        var change = "move";
        if (previous.Platform != next.Platform)
            change = $"{previous.Platform}-to-{next.Platform}";
        else if (previous.Topology != next.Topology)
            change = $"{previous.Topology}-to-{next.Topology}";
        var outcome = retainsData ? "stays in its volumes but is no longer served" : "is deleted";
        var consequence = $"all data nodes are replaced, the new nodes start empty, and {DataOf(keys)} {outcome}.";
        return Create(record, change, $"{next.Platform} {next.Topology}", consequence);
    }

    /// <param name="recordId">Null if the deployment has no record.</param>
    public static Confirmation OfLosses(string deployment, string? recordId, IReadOnlyList<DataLoss> losses) => new(
        deployment,
        TokenOf(losses[0].Change, $"{deployment} {recordId} {string.Join(' ', losses.Select(loss => $"{loss.Change} {loss.Facts}"))}"),
        $"{string.Join("; ", losses.Select(loss => $"with the new `{loss.Path}`, {loss.Consequence}"))}.");

    /// <param name="expected">The key counts from before the loss. Accepting the loss replaces them, so the token is valid only once.</param>
    public static Confirmation OfKeyLoss(string deployment, KeyCensus expected) => new(
        deployment,
        TokenOf("accept-loss", string.Create(CultureInfo.InvariantCulture, $"{deployment} {expected.At:O} {expected.Keys}")),
        "keys are missing, and every update fails until they are restored or the loss is accepted.");

    public override string ToString() => $"{Deployment}: {Consequence} [{Code}]";

    private static Confirmation Create(DeploymentRecord record, string change, string target, string consequence) =>
        new(record.Applied.Name, TokenOf(change, $"{record.Id} {record.Applied.Platform} {record.Applied.Topology} {target}"), consequence);

    private static string TokenOf(string change, string facts) => $"{change}-{Digest.Of($"{change} {facts}")[..8]}";

    private static string DataOf(KeyCensus? keys) =>
        keys is { Shards.IsEmpty: false } ? string.Create(CultureInfo.InvariantCulture, $"its data ({keys.Keys:#,0} keys)") : "its data";
}

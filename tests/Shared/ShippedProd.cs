namespace RedisInfra.Tests;

/// <summary>Replaces the placeholders for backups in a <c>Pulumi.prod.yaml</c> that we ship, in the ways that a user can.</summary>
internal static class ShippedProd
{
    /// <summary>It is written as the Pulumi CLI writes it, which reformats a stack file.</summary>
    public const string Waiver = "waivers: {backup: the test has no storage}";

    private const string Image = "your-registry.example/redis-verifier:1";
    private const string Backup =
        """backup: { schedule: "0 3 * * *", to: { azureBlob: "https://your-account.blob.core.windows.net/backups", credentials: redis-backups } }""";

    public static string WithoutBackups(string file) => WithoutImage(file).Replace(Backup, Waiver, StringComparison.Ordinal);

    /// <summary>Follows the comment in the repository's own file.</summary>
    public static string WithAksBackups(string file) =>
        WithoutImage(file).Replace(Backup, "", StringComparison.Ordinal).Replace("# backups:", "backups:", StringComparison.Ordinal);

    private static string WithoutImage(string file) => file
        .Replace($", verificationImage: \"{Image}\"", "", StringComparison.Ordinal)
        .Replace($"      verificationImage: {Image}\n", "", StringComparison.Ordinal);
}

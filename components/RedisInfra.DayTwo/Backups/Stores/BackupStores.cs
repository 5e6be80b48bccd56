using Amazon.Runtime;
using RedisInfra.Backups;
using RedisInfra.Topology;

namespace RedisInfra.DayTwo;

/// <summary>Parses backup targets and opens their stores.</summary>
internal static class BackupStores
{
    /// <summary>Parses the value of <c>--to</c>: a directory, <c>s3://BUCKET/path</c>, or an Azure Blob container's <c>https://</c> URL.</summary>
    public static BackupTarget Parse(string text) => text switch
    {
        _ when text.StartsWith(BackupTarget.S3Scheme, StringComparison.OrdinalIgnoreCase) => new() { S3 = text },
        _ when text.Contains("://", StringComparison.Ordinal) && text.Contains('?', StringComparison.Ordinal) =>
            throw new BackupException("a token in the URL is visible to every user of this machine; remove it, and write the account's connection string to a file (`backup.to.credentials`)"),
        _ when text.StartsWith("https://", StringComparison.Ordinal) || text.StartsWith("http://", StringComparison.Ordinal) => new() { AzureBlob = text },
        _ => new() { Directory = text },
    };

    /// <exception cref="BackupException">The target's address or credentials are invalid.</exception>
    public static IBackupStore Open(BackupTarget target)
    {
        try
        {
            return Create(target);
        }
        catch (Exception e) when (e is AmazonClientException or ArgumentException or FormatException)
        {
            throw new BackupException($"{target.S3 ?? target.AzureBlob?.Value.Split('?')[0]}: {e.Message}", e);
        }
    }

    private static IBackupStore Create(BackupTarget target) => target switch
    {
        { S3: not null } => new S3Store(target),
        { AzureBlob: not null } => new AzureBlobStore(target),
        { Directory: { } directory } => new DirectoryStore(directory),
        _ => throw new BackupException($"the PersistentVolumeClaim {target.Pvc} can only be accessed from a pod"),
    };
}

namespace RedisInfra.Topology;

/// <summary>Where backups are stored. Set exactly one of <c>directory</c>, <c>pvc</c>, <c>s3</c> and <c>azureBlob</c>.</summary>
public sealed record BackupTarget
{
    internal const string S3Scheme = "s3://";

    /// <summary>A directory on the machine that takes the backup. A relative path starts at the project, and <c>~</c> is the home folder.</summary>
    /// <example>backups</example>
    public string? Directory { get; init; }

    /// <summary>A PersistentVolumeClaim in the deployment's namespace. Kubernetes only.</summary>
    /// <example>backups</example>
    [Reference]
    public SettingsText? Pvc { get; init; }

    /// <summary>An S3 or S3-compatible bucket with an optional path: <c>bucket/path</c> or <c>s3://bucket/path</c>.</summary>
    /// <remarks>
    /// <para>
    /// An interrupted upload can leave invisible parts that you pay for, so give the bucket an <c>AbortIncompleteMultipartUpload</c> lifecycle rule.
    /// </para>
    /// </remarks>
    /// <example>backups/redis</example>
    [Reference]
    public SettingsText? S3 { get; init => field = $"{value}".StartsWith(S3Scheme, StringComparison.OrdinalIgnoreCase) ? new(value!.Value[S3Scheme.Length..]) : value; }

    /// <summary>The URL of an Azure Blob container with an optional path: <c>https://ACCOUNT.blob.core.windows.net/CONTAINER/path</c>.</summary>
    /// <example>https://shop.blob.core.windows.net/backups</example>
    [Reference(Placeholder = ReferenceAttribute.UnknownUrl)]
    public SettingsText? AzureBlob { get; init; }

    /// <summary>The bucket's region. Default: taken from the environment.</summary>
    /// <example>eu-central-1</example>
    [Reference]
    public SettingsText? Region { get; init; }

    /// <summary>The endpoint URL of an S3-compatible service. Leave it unset for Amazon S3.</summary>
    /// <example>https://minio.example.com</example>
    [Reference(Placeholder = ReferenceAttribute.UnknownUrl)]
    public SettingsText? Endpoint { get; init; }

    /// <summary>
    /// A file that holds an AWS <c>[default]</c> profile or a storage account's connection string. On Kubernetes, a Secret with that content under the
    /// key <c>credentials</c>. Default: the identity of the process that takes the backup.
    /// </summary>
    /// <example>backup-credentials</example>
    [Reference]
    public SettingsText? Credentials { get; init; }

    /// <summary>Returns this target with its relative paths resolved against a directory.</summary>
    internal BackupTarget In(string root) => this with
    {
        Directory = Directory is null ? null : Path.Combine(root, UserPath.ExpandHomeOfData(Directory, root)),
        Credentials = Credentials is null ? null : Path.Combine(root, UserPath.ExpandHome(Credentials)),
    };
}

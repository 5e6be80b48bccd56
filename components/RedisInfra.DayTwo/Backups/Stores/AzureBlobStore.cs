using System.Collections.Immutable;
using Azure;
using Azure.Identity;
using Azure.Storage;
using Azure.Storage.Blobs;
using Azure.Storage.Blobs.Models;
using RedisInfra.Backups;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>Stores backups in an Azure Blob Storage container. A blob becomes visible only when its blocks are committed.</summary>
internal sealed class AzureBlobStore : IBackupStore
{
    private const int BlockBytes = 8 * 1024 * 1024;

    // The SDK's own buffers grow with the machine's cores. A backup pod has 256Mi, and uploads four shards at once.
    private static readonly StorageTransferOptions s_transfer =
        new() { InitialTransferSize = BlockBytes, MaximumTransferSize = BlockBytes, MaximumConcurrency = 2 };

    private readonly BlobContainerClient _container;
    private readonly string _path;

    public AzureBlobStore(BackupTarget target)
    {
        var address = new BlobUriBuilder(new Uri(target.AzureBlob!));
        _path = address.BlobName.Length > 0 ? $"{address.BlobName.Trim('/')}/" : "";
        address.BlobName = "";
        _container = target.Credentials is { } file
            ? new(ReadSecret(file), address.BlobContainerName)
            : new(address.ToUri(), AzureCredentials.OfCallerOrMachine());
    }

    public string Address => $"{_container.Uri}/{_path}".TrimEnd('/');

    public Task WriteAsync(string name, Stream content, CancellationToken stop) => WrapErrorsAsync(
        async () => (await BlobOf(name).UploadAsync(content, new BlobUploadOptions { TransferOptions = s_transfer }, stop)).Value, stop);

    public Task<Stream> ReadAsync(string name, CancellationToken stop) =>
        WrapErrorsAsync(() => BlobOf(name).OpenReadAsync(cancellationToken: stop), stop);

    public Task<ImmutableArray<string>> ListAsync(string path, CancellationToken stop) => WrapErrorsAsync(async () =>
    {
        var names = ImmutableArray.CreateBuilder<string>();
        await foreach (var blob in _container.GetBlobsAsync(new GetBlobsOptions { Prefix = _path + path }, stop))
            names.Add(blob.Name[_path.Length..]);
        return names.ToImmutable();
    }, stop);

    public Task DeleteAsync(string name, CancellationToken stop) =>
        WrapErrorsAsync(async () => (await BlobOf(name).DeleteIfExistsAsync(cancellationToken: stop)).Value, stop);

    private BlobClient BlobOf(string name) => _container.GetBlobClient(_path + name);

    public bool IsReadFailure(Exception e) => e is IOException or RequestFailedException;

    private static bool IsStorageFailure(Exception e) =>
        e is RequestFailedException or AuthenticationFailedException or AggregateException or IOException or FormatException;

    private static string RemedyFor(Exception e) => e switch
    {
        AuthenticationFailedException => " Run `az login`. In a pod, check the workload identity of its ServiceAccount",
        RequestFailedException { ErrorCode: "AuthorizationPermissionMismatch" } =>
            " The identity needs the role Storage Blob Data Contributor on the container. A new role can take ten minutes to apply",
        RequestFailedException { ErrorCode: "AuthorizationFailure" } =>
            " The account's network rules may deny this address. With a private endpoint, its name must resolve to that endpoint here",
        _ => "",
    };

    private static string ReadSecret(string file)
    {
        try
        {
            return SmallFile.ReadText(file, SmallFile.MaxSecretBytes).Trim();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new BackupException($"{file}: the connection string of the storage account can't be read: {e.Message}", e);
        }
    }

    private async Task<T> WrapErrorsAsync<T>(Func<Task<T>> work, CancellationToken stop)
    {
        try
        {
            return await work();
        }
        catch (Exception e) when (IsStorageFailure(e) && !stop.IsCancellationRequested)
        {
            throw new BackupException($"{Address}: {e.Message.Split('\n')[0].TrimEnd()}{RemedyFor(e)}", e);
        }
    }
}

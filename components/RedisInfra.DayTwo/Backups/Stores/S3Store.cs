using System.Collections.Immutable;
using Amazon.Runtime;
using Amazon.Runtime.CredentialManagement;
using Amazon.S3;
using Amazon.S3.Model;
using RedisInfra.Backups;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>Stores backups in an S3 or S3-compatible bucket. An object becomes visible only when its multipart upload is complete.</summary>
internal sealed class S3Store : IBackupStore, IDisposable
{
    /// <summary>The size of one upload part. S3 allows 10,000 parts per object.</summary>
    private const int PartBytes = 32 * 1024 * 1024;

    private static readonly TimeSpan s_abortTimeout = TimeSpan.FromSeconds(30);

    private readonly AmazonS3Client _client;
    private readonly string _bucket;
    private readonly string _path;

    public S3Store(BackupTarget target)
    {
        var bucketAndPath = target.S3!.Value.Split('/', 2);
        _bucket = bucketAndPath[0];
        _path = bucketAndPath.Length > 1 ? $"{bucketAndPath[1].Trim('/')}/" : "";
        var config = new AmazonS3Config();
        if (target.Region is not null)
            config.RegionEndpoint = Amazon.RegionEndpoint.GetBySystemName(target.Region);
        if (target.Endpoint is not null)
        {
            // S3-compatible services often have no host name per bucket, and some do not support Amazon's newer checksums.
            config.ServiceURL = target.Endpoint;
            config.ForcePathStyle = true;
            config.AuthenticationRegion = target.Region ?? "us-east-1";
            config.RequestChecksumCalculation = RequestChecksumCalculation.WHEN_REQUIRED;
            config.ResponseChecksumValidation = ResponseChecksumValidation.WHEN_REQUIRED;
        }

        _client = target.Credentials is null ? new(config) : new(CredentialsOf(target.Credentials), config);
    }

    public string Address => $"s3://{_bucket}/{_path}".TrimEnd('/');

    // Signs each part as a whole. The SDK's own transfer uses chunked signing, and some S3-compatible services store those signatures as data.
    public Task WriteAsync(string name, Stream content, CancellationToken stop) =>
        content.CanSeek && content.Length <= PartBytes ? PutAsync(_path + name, content, stop) : UploadPartsAsync(_path + name, content, stop);

    // One request instead of three, and no buffer. An archiver writes a small file every few seconds.
    private Task<PutObjectResponse> PutAsync(string key, Stream content, CancellationToken stop) => WrapErrorsAsync(
        () => _client.PutObjectAsync(
            new() { BucketName = _bucket, Key = key, InputStream = content, AutoCloseStream = false, UseChunkEncoding = false }, stop),
        stop);

    private Task<CompleteMultipartUploadResponse> UploadPartsAsync(string key, Stream content, CancellationToken stop) => WrapErrorsAsync(async () =>
    {
        var upload = (await _client.InitiateMultipartUploadAsync(_bucket, key, stop)).UploadId;
        try
        {
            var parts = new List<PartETag>();
            var buffer = new byte[PartBytes];
            var count = PartBytes;
            while (count == PartBytes)
            {
                count = await content.ReadAtLeastAsync(buffer, PartBytes, throwOnEndOfStream: false, stop);
                var part = await _client.UploadPartAsync(new UploadPartRequest
                {
                    BucketName = _bucket,
                    Key = key,
                    UploadId = upload,
                    PartNumber = parts.Count + 1,
                    InputStream = new MemoryStream(buffer, 0, count),
                    UseChunkEncoding = false,
                }, stop);
                parts.Add(new(parts.Count + 1, part.ETag));
            }

            return await _client.CompleteMultipartUploadAsync(new() { BucketName = _bucket, Key = key, UploadId = upload, PartETags = parts }, stop);
        }
        catch
        {
            using var timeout = new CancellationTokenSource(s_abortTimeout);
            Task aborting = _client.AbortMultipartUploadAsync(_bucket, key, upload, timeout.Token);
            await aborting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            throw;
        }
    }, stop);

    public Task<Stream> ReadAsync(string name, CancellationToken stop) =>
        WrapErrorsAsync(async () => (await _client.GetObjectAsync(_bucket, _path + name, stop)).ResponseStream, stop);

    public Task<ImmutableArray<string>> ListAsync(string path, CancellationToken stop) => WrapErrorsAsync(async () =>
    {
        var names = ImmutableArray.CreateBuilder<string>();
        var request = new ListObjectsV2Request { BucketName = _bucket, Prefix = _path + path };
        await foreach (var item in _client.Paginators.ListObjectsV2(request).S3Objects.WithCancellation(stop))
            names.Add(item.Key[_path.Length..]);
        return names.ToImmutable();
    }, stop);

    public Task DeleteAsync(string name, CancellationToken stop) =>
        WrapErrorsAsync(() => _client.DeleteObjectAsync(_bucket, _path + name, stop), stop);

    public void Dispose() => _client.Dispose();

    public bool IsReadFailure(Exception e) => e is IOException or AmazonClientException;

    private static bool IsStorageFailure(Exception e) => e is AmazonClientException or AmazonServiceException or HttpRequestException or IOException;

    private static AWSCredentials CredentialsOf(string file)
    {
        try
        {
            // The SDK takes only a path, and would read a file of any size.
            SmallFile.ReadBytes(file, SmallFile.MaxSecretBytes);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new BackupException($"{file}: the AWS profile can't be read: {e.Message} [file-unreadable]", e);
        }

        var profiles = new SharedCredentialsFile(file);
        return profiles.TryGetProfile("default", out var profile)
            ? profile.GetAWSCredentials(profiles)
            : throw new BackupException($"{file}: has no default AWS profile; add a `[default]` section with `aws_access_key_id = …` and `aws_secret_access_key = …`");
    }

    private async Task<T> WrapErrorsAsync<T>(Func<Task<T>> work, CancellationToken stop)
    {
        try
        {
            return await work();
        }
        catch (Exception e) when (IsStorageFailure(e) && !stop.IsCancellationRequested)
        {
            throw new BackupException($"{Address}: {e.Message}", e);
        }
    }
}

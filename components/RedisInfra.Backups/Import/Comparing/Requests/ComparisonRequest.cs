using System.Text.Json;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>
/// Asks a running import to compare keys, because only the import knows which writes the deployment has. It is published in the deployment.
/// The answer is a JSON array with a finding or null for each key, or JSON's null if the import cannot tell.
/// </summary>
/// <param name="Id">Names the channel of the answer.</param>
/// <param name="Source">The result of <see cref="IdentifyAsync"/>, because the import may follow another source.</param>
internal sealed record ComparisonRequest(Guid Id, string Source, ComparisonRequest.Key[] Keys)
{
    private const string ChannelName = "redisinfra:compare";

    private static readonly JsonSerializerOptions s_json = new() { RespectNullableAnnotations = true, RespectRequiredConstructorParameters = true };

    public static RedisChannel Channel { get; } = RedisChannel.Literal(ChannelName);

    public static async Task<string> IdentifyAsync(SourceDeployment source)
    {
        var infos = await KeyScan.AskSourceAsync(() => Task.WhenAll(source.Primaries.Select(primary => KeyScan.InfoAsync(primary, "server"))));
        // A service may hide its run IDs.
        var primaries = infos.Zip(source.Primaries, (info, primary) => info["run_id"] is { Length: > 0 } id ? id : $"{primary.EndPoint}");
        return $"{string.Join(',', primaries)}/{source.Settings.Database}";
    }

    /// <summary>Returns null for a message that is no request.</summary>
    public static ComparisonRequest? Parse(RedisValue message) =>
        Read<ComparisonRequest>(message) is { } request && Array.TrueForAll(request.Keys, key => key is { Database: >= 0 }) ? request : null;

    public static byte[] FormatAnswer(string?[]? findings) => JsonSerializer.SerializeToUtf8Bytes(findings, s_json);

    public RedisChannel AnswerChannel() => RedisChannel.Literal($"{ChannelName}:{Id:N}");

    public byte[] Format() => JsonSerializer.SerializeToUtf8Bytes(this, s_json);

    /// <summary>Returns null unless the message has a finding for each key.</summary>
    public string?[]? ParseAnswer(RedisValue message) => Read<string?[]>(message) is { } findings && findings.Length == Keys.Length ? findings : null;

    private static T? Read<T>(RedisValue message)
        where T : class
    {
        try
        {
            return JsonSerializer.Deserialize<T>((byte[]?)message, s_json);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    internal sealed record Key(int Database, byte[] Name);
}

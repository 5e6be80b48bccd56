using System.Text.Json;
using System.Text.Json.Serialization;
using RedisInfra.Engine;
using RedisInfra.Engine.Verifying;
using RedisInfra.Verification;

namespace RedisInfra.Cli.Commands;

/// <summary>Reads the status of a stack's deployments with their backups, for <c>status</c> and <c>diagnose</c>.</summary>
internal sealed class StackStatus(
    Session session, DeployedStack stack, IReadOnlyDictionary<string, KeyCensus> recorded, TimeSpan? flushAge)
{
    private readonly StatusReader _nodes = new(session.Services.Status, session.Services.Verification);
    private readonly BackupStatusReader _backups = new(session, stack) { FlushAge = flushAge };

    public static JsonSerializerOptions Json { get; } = new(JsonSerializerDefaults.Web)
    {
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    /// <param name="flushAge">See <see cref="BackupStatusReader.FlushAge"/>.</param>
    public static async Task<StackStatus> OpenAsync(Session session, DeployedStack stack, TimeSpan? flushAge = null) =>
        new(session, stack, await KeyRecords.ReadAsync(session.FoundState, stack.Deployments), flushAge);

    public async Task<DeploymentStatus[]> ReadAsync(CancellationToken stop) =>
        await _backups.AddToAsync(await _nodes.ReadAsync(stack, recorded), stop);
}

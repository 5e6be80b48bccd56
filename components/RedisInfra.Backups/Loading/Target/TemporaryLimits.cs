using System.Globalization;
using RedisInfra.Verification;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>Raises server limits with <c>CONFIG SET</c> during a load, and restores the previous values when disposed.</summary>
internal sealed class TemporaryLimits(Func<IEnumerable<IServer>> servers) : IAsyncDisposable
{
    /// <summary>The lowest size limit that a server allows.</summary>
    private const long LowestLimit = 1024 * 1024;

    private readonly List<(IServer Server, string Directive, string Previous)> _changed = [];
    private long _allowed = LowestLimit * 3 / 4;

    /// <summary>Lets the servers accept a value of this size. A collection that grew by small writes can exceed <c>proto-max-bulk-len</c> as a whole.</summary>
    public async Task AllowValueAsync(long bytes)
    {
        if (bytes <= _allowed)
            return;
        await OnEachServerAsync(async server =>
        {
            await RaiseAsync(server, "proto-max-bulk-len", bytes);
            await RaiseAsync(server, "client-query-buffer-limit", bytes + LowestLimit); // with the rest of the command
            await RaiseAsync(server, "maxmemory-clients", value: null);
        });
        _allowed = bytes;
    }

    /// <summary>Raises <c>maxmemory</c> by the headroom.</summary>
    public Task AllowMemoryAsync(LoadHeadroom headroom) => OnEachServerAsync(async server =>
    {
        const string Directive = "maxmemory";
        var current = long.Parse((await server.ConfigGetAsync(Directive))[0].Value, CultureInfo.InvariantCulture);
        if (current == 0)
            return;
        var normal = headroom.NormalLimit(current);
        _changed.Add((server, Directive, normal.ToString(CultureInfo.InvariantCulture)));
        await server.ConfigSetAsync(Directive, headroom.CeilingFor(normal));
    });

    /// <summary>Raises a limit for which 0 means no limit.</summary>
    /// <param name="value">Null removes the limit.</param>
    public async Task RaiseAsync(IServer server, string directive, long? value)
    {
        var previous = (await server.ConfigGetAsync(directive))[0].Value;
        if (previous is "0" || (value is not null && long.Parse(previous, CultureInfo.InvariantCulture) >= value))
            return;
        _changed.Add((server, directive, previous));
        await server.ConfigSetAsync(directive, value ?? 0);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var (server, directive, previous) in Enumerable.Reverse(_changed).Where(c => c.Server.IsConnected))
        {
            try
            {
                await server.ConfigSetAsync(directive, previous);
            }
            catch (Exception e) when (RedisFailure.Is(e))
            {
                // The limit stays raised. Verification reports it as a difference from the plan.
            }
        }

        _changed.Clear();
    }

    private async Task OnEachServerAsync(Func<IServer, Task> raise)
    {
        foreach (var server in servers())
        {
            try
            {
                await raise(server);
            }
            catch (Exception e) when (server.IsReplica && RedisFailure.Is(e))
            {
                // Ignore the failure, because a replica needs the limits only if it is promoted.
            }
        }
    }
}

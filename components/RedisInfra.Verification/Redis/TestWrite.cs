using System.Globalization;
using StackExchange.Redis;

namespace RedisInfra.Verification;

/// <summary>
/// Writes the keys of checks and drills, even to a primary that is full. If a write is rejected with OOM, a script that may
/// exceed <c>maxmemory</c> repeats it. The server pauses, fences, persists and replicates that script like any other write.
/// </summary>
internal static class TestWrite
{
    private const string Script = "#!lua flags=allow-oom\nreturn redis.call(ARGV[1], KEYS[1], unpack(ARGV, 2))";

    public static bool IsOutOfMemory(Exception e) => RedisFailure.WordOf(e) is "OOM";

    /// <summary>Returns whether the primary was full. Throws the OOM error if the script is disabled or unsupported.</summary>
    public static Task<bool> SetAsync(IApplicationClient client, string key, string value, TimeSpan expiry) => WriteAsync(
        () => client.SetAsync(key, value, expiry),
        () => client.EvaluateAsync(Script, key, "SET", value, "EX", Seconds(expiry)));

    /// <summary>Writes into a key at an offset.</summary>
    public static Task MarkAsync(IApplicationClient client, string key, int offset, string mark) => WriteAsync(
        () => client.SetRangeAsync(key, offset, mark),
        () => client.EvaluateAsync(Script, key, "SETRANGE", offset.ToString(CultureInfo.InvariantCulture), mark));

    /// <summary>Writes into a key at an offset. Returns the server's last reply, which is an integer on success.</summary>
    public static async Task<string> MarkAsync(IRawConnection connection, string key, int offset, string mark)
    {
        var at = offset.ToString(CultureInfo.InvariantCulture);
        var reply = await connection.AskAsync("SETRANGE", key, at, mark);
        var isFull = reply.StartsWith("-OOM", StringComparison.Ordinal);
        return isFull ? await connection.AskAsync("EVAL", Script, "1", key, "SETRANGE", at, mark) : reply;
    }

    public static Task ExpireAsync(IRawConnection connection, string key, TimeSpan expiry) =>
        connection.AskAsync("EXPIRE", key, Seconds(expiry));

    private static async Task<bool> WriteAsync(Func<Task> command, Func<Task> script)
    {
        try
        {
            await command();
            return false;
        }
        catch (RedisServerException e) when (IsOutOfMemory(e))
        {
            if (!await TryScriptAsync(script))
                throw;
            return true;
        }
    }

    private static async Task<bool> TryScriptAsync(Func<Task> script)
    {
        try
        {
            await script();
            return true;
        }
        catch (RedisServerException e) when (RedisFailure.WordOf(e) is "NOPERM" or "ERR")
        {
            return false;
        }
    }

    private static string Seconds(TimeSpan span) => span.TotalSeconds.ToString(CultureInfo.InvariantCulture);
}

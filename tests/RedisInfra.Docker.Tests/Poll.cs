using System.Diagnostics;

namespace RedisInfra.Docker.Tests;

/// <summary>Waits for conditions that are expensive to check, such as those that run <c>docker exec</c>.</summary>
internal static class Poll
{
    private const int FirstPauseMs = 200;
    private const int LongestPauseMs = 1000;

    /// <summary>Checks at growing intervals until the condition holds, and fails with the description after that many seconds.</summary>
    public static async Task UntilAsync(int seconds, Func<Task<bool>> condition, Func<Task<string>> describe)
    {
        var watch = Stopwatch.StartNew();
        for (var pause = FirstPauseMs; !await condition(); pause = Math.Min(2 * pause, LongestPauseMs))
        {
            if (watch.Elapsed.TotalSeconds > seconds)
                Assert.Fail($"after {seconds} s: {await describe()}");
            await Task.Delay(pause);
        }
    }

    /// <summary>Reads a value until it is as expected, and fails with the last value after that many seconds.</summary>
    public static async Task UntilAsync(int seconds, Func<Task<string>> read, Func<string, bool> expected)
    {
        var last = "";
        await UntilAsync(seconds, async () => expected(last = await read()), () => Task.FromResult(last));
    }
}

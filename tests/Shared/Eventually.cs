namespace RedisInfra.Tests;

/// <summary>Waits for an expected state, and fails the test after a timeout.</summary>
internal static class Eventually
{
    /// <summary>Waits until the observed value equals the expected one. A failure shows the last value and the text from <c>story</c>, such as logs.</summary>
    public static Task Equal<T>(T expected, Func<T> observe, double seconds = 60, Func<string>? story = null)
    {
        T seen = default!;
        return PollAsync(
            () => Task.FromResult(EqualityComparer<T>.Default.Equals(seen = observe(), expected)),
            TimeSpan.FromSeconds(seconds),
            TimeSpan.FromMilliseconds(30),
            () => Task.FromResult($"Expected '{expected}' within {seconds} s; saw '{seen}' last.{story?.Invoke()}"));
    }

    /// <summary>Waits until the condition is true.</summary>
    public static Task TrueAsync(Func<bool> condition) => TrueAsync(() => Task.FromResult(condition()));

    /// <summary>Waits until the condition is true.</summary>
    public static Task TrueAsync(Func<Task<bool>> condition) =>
        PollAsync(condition, TimeSpan.FromSeconds(90), TimeSpan.FromMilliseconds(10), () => Task.FromResult("the condition never held"));

    /// <summary>Waits until the condition is true, with the caller's own timing and failure message.</summary>
    public static async Task PollAsync(Func<Task<bool>> condition, TimeSpan timeout, TimeSpan interval, Func<Task<string>> describeFailure)
    {
        var time = TimeProvider.System;
        var began = time.GetTimestamp();
        while (!await condition())
        {
            var waited = time.GetElapsedTime(began);
            if (waited > timeout)
                Assert.Fail(await describeFailure());
            // Polling takes CPU time from the servers, so a long wait polls less often.
            var backOff = TimeSpan.FromMilliseconds(Math.Min(waited.TotalMilliseconds / 20, 100));
            await Task.Delay(interval + backOff, time);
        }
    }
}

using Pulumi;

namespace RedisInfra.Components;

/// <summary>Ends the running program with a failure. The SDK has no public way to do that.</summary>
/// <remarks>
/// After a failure, the SDK still deploys every resource that does not depend on it. It then reports the failure again, with a stack trace, for each input and
/// stack output that does. So this class completes the task on which the SDK waits for the program's end.
/// </remarks>
internal static class ProgramEnd
{
    /// <summary>Makes the SDK report this failure and the earlier ones, but no later one. Call it at most once in a program.</summary>
    public static void FailWith(Exception failure)
    {
        var runner = SdkInternals.Read(SdkInternals.RunningDeployment, "_runner")!;
        var tasks = SdkInternals.Read(runner, "_inFlightTasks")!;
        var end = SdkInternals.FieldOf(tasks.GetType(), "_promise");
        var earlier = (List<Exception>)SdkInternals.Read(tasks, "_exceptions")!;
        var sync = SdkInternals.Read(tasks, "_lockObject")!;

        // An SDK that becomes idle would complete the task itself, and forget the failures.
        _ = Output.Create(new TaskCompletionSource<bool>().Task);
        lock (sync)
        {
            // The SDK creates the task only once the program has declared its resources.
            var ended = (TaskCompletionSource<IEnumerable<Exception>>?)end.GetValue(tasks) ?? new();
            end.SetValue(tasks, ended);
            Exception[] failures = [.. earlier.Append(failure).Distinct()];

            // The rest of the program runs inside this call, so it must not hold the caller's locks.
            _ = Task.Run(() => ended.TrySetResult(failures));
        }
    }
}

using System.Runtime.CompilerServices;
using Pulumi;

namespace RedisInfra.Components;

/// <summary>Runs a guard whose result becomes an output, so that a refusal is reported once and without a stack trace.</summary>
/// <remarks>
/// If an output fails, the SDK reports the exception again, with stack traces, for each resource input and stack output that depends on it. So a
/// refusal fails a separate output that nothing depends on, which ends the program. The guard's own output stays unresolved until then.
/// </remarks>
internal static class OutputGuard
{
    private static readonly ConditionalWeakTable<DeploymentInstance, TaskCompletionSource<RunException>> s_refusals = [];

    // The output fails in the end, because a program that blocks on it, or a component provider, would otherwise wait forever.
    // Mocks answer at once, so there a guard can refuse long before the program has constructed its other resources.
    private static TimeSpan HoldTime => TimeSpan.FromSeconds(HostInspection.IsKnownToBeMocked ? 30 : 2);

    private static TaskCompletionSource<RunException> FirstRefusal =>
        s_refusals.GetValue(Deployment.Instance, _ => new(TaskCreationOptions.RunContinuationsAsynchronously));

    /// <param name="guard">Refuses by throwing a <see cref="RunException"/> or a <see cref="CommandException"/>.</param>
    public static async Task<T> RunAsync<T>(Func<Task<T>> guard)
    {
        try
        {
            return await guard();
        }
        catch (Exception e) when (e is RunException or CommandException)
        {
            var refusal = SecretTexts.Hide(e as RunException ?? new RunException(e.Message, e));
            _ = Output.Create(Task.FromException<T>(refusal));
            FirstRefusal.TrySetResult(refusal);
            await Task.Delay(HoldTime, TimeProvider.System);
            throw refusal;
        }
    }

    /// <summary>Blocks on a task that reads outputs, such as those of an AKS cluster.</summary>
    /// <exception cref="RunException">A guard has refused, so the outputs may never resolve.</exception>
    public static T Wait<T>(Task<T> task)
    {
        var refusal = FirstRefusal.Task;
        return Task.WaitAny(refusal, task) == 0 ? throw refusal.Result : task.GetAwaiter().GetResult();
    }
}

using System.Runtime.CompilerServices;
using System.Runtime.ExceptionServices;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>Runs a guard so that its failure ends the whole program at once. A refusal is reported once, and without a stack trace.</summary>
/// <remarks>The program fails even if it catches the exception, because the engine would otherwise delete the resources that were left out.</remarks>
internal static class OutputGuard
{
    private static readonly ConditionalWeakTable<DeploymentInstance, TaskCompletionSource<Exception>> s_failures = [];

    private static TaskCompletionSource<Exception> FirstFailure =>
        s_failures.GetValue(Deployment.Instance, _ => new(TaskCreationOptions.RunContinuationsAsynchronously));

    /// <param name="guard">Refuses by throwing a <see cref="RunException"/>, a <see cref="CommandException"/> or a <see cref="SettingsException"/>.</param>
    public static async Task<T> RunAsync<T>(Func<Task<T>> guard)
    {
        try
        {
            return await guard();
        }
        catch (Exception e) when (e is RunException or CommandException or SettingsException)
        {
            // Pulumi prints any other type of exception with its stack trace.
            var refusal = SecretTexts.Hide(e as RunException ?? new RunException(e.Message, e));
            EndProgram(refusal);
            throw refusal;
        }
        catch (Exception e)
        {
            EndProgram(e);
            throw;
        }
    }

    /// <inheritdoc cref="RunAsync"/>
    public static T Run<T>(Func<T> guard) => RunAsync(() => Task.FromResult(guard())).GetAwaiter().GetResult();

    /// <summary>Blocks on a task that reads outputs, such as those of an AKS cluster.</summary>
    /// <exception cref="RunException">A guard has refused.</exception>
    public static T Wait<T>(Task<T> task)
    {
        Task.WaitAny(FirstFailure.Task, task);
        ThrowIfFailed();
        return task.GetAwaiter().GetResult();
    }

    /// <summary>Waits for a task that a failed program may never complete.</summary>
    /// <exception cref="RunException">A guard has refused.</exception>
    public static async Task WaitAsync(Task task)
    {
        await Task.WhenAny(FirstFailure.Task, task);
        ThrowIfFailed();
        await task;
    }

    private static void ThrowIfFailed()
    {
        if (FirstFailure.Task is { IsCompleted: true } failed)
            ExceptionDispatchInfo.Throw(failed.Result);
    }

    private static void EndProgram(Exception failure)
    {
        // No task may fail with a copy of the failure before the SDK has been told what to report.
        var first = FirstFailure;
        lock (first)
        {
            if (first.Task.IsCompleted)
                return;
            try
            {
                ProgramEnd.FailWith(failure);
            }
            catch (RunException changedSdk)
            {
                // The refusal must fail the update all the same.
                _ = Output.Create(Task.FromException<bool>(new RunException($"{failure.Message}\n{changedSdk.Message}")));
            }

            first.SetResult(failure);
        }
    }
}

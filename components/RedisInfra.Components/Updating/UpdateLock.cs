using Pulumi;
using RedisInfra.Verification;

namespace RedisInfra.Components;

/// <summary>Makes <c>pulumi up</c> and the day-two commands exclude each other. Pulumi's own lock covers only other Pulumi commands.</summary>
internal static class UpdateLock
{
    // A component provider runs a program for each component, and they share the lock.
    private static readonly Dictionary<(string Directory, string Stack), (StackLock? Lock, HashSet<DeploymentInstance> Programs)> s_held = [];

    static UpdateLock()
    {
        AppDomain.CurrentDomain.ProcessExit += (_, _) => Release(_ => true);
        StackLock.IsHeldByUpdate = (directory, stack) =>
        {
            lock (s_held)
                return s_held.Keys.Any(key => key.Stack == stack && RealPath.AreSame(key.Directory, directory));
        };
    }

    /// <summary>The project's directory for locks and drill journals.</summary>
    public static string StateDirectory => Path.GetFullPath(Path.Combine(PulumiCli.ProjectDirectory(), StateFolder.Name));

    /// <summary>Holds the stack's lock until the update ends, unless the command that started Pulumi holds it already.</summary>
    /// <exception cref="CommandException">Another run holds the lock.</exception>
    public static void Hold(ProgramEngine engine)
    {
        if (!engine.IsLive || Deployment.Instance.IsDryRun)
            return;
        var (directory, stack) = (StateDirectory, Deployment.Instance.StackName);
        if (Environment.GetEnvironmentVariable(StackLock.HolderVariable) is { } caller && caller == StackLock.HolderOf(directory, stack))
            return;
        lock (s_held)
        {
            if (!s_held.TryGetValue((directory, stack), out var held))
                s_held[(directory, stack)] = held = (StackLock.TakeTemporary(directory, stack, message => Log.Debug(message)), []);
            if (held.Programs.Add(Deployment.Instance) && !PulumiCli.StartedThisProcess)
                _ = Task.Run(ReleaseAfterUpdateAsync);
        }
    }

    // Under the Automation API the process outlives the update.
    private static async Task ReleaseAfterUpdateAsync()
    {
        var program = Deployment.Instance;
        await EngineWatch.UntilEndAsync(program);
        Release(other => other == program);
    }

    private static void Release(Predicate<DeploymentInstance> hasEnded)
    {
        lock (s_held)
        {
            foreach (var (key, held) in s_held)
            {
                held.Programs.RemoveWhere(hasEnded);
                if (held.Programs.Count == 0 && s_held.Remove(key))
                    held.Lock?.Dispose();
            }
        }
    }
}

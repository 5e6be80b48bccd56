using System.Runtime.Versioning;
using Pulumi;
using RedisInfra.Components;

namespace RedisInfra.Stacks;

/// <summary>Makes <c>pulumi up</c> and the day-two commands exclude each other. Pulumi's own lock covers only other Pulumi commands.</summary>
internal static class UpdateLock
{
    /// <summary>Holds the stack's lock until the program exits, unless the command that started Pulumi holds it already.</summary>
    /// <exception cref="RunException">Another run holds the lock.</exception>
    public static void Hold()
    {
        var deployment = Deployment.Instance;
        if (HostInspection.IsEnabled && !deployment.IsDryRun && !OperatingSystem.IsWindows())
        {
            Hold(Path.Combine(deployment.RootDirectory, StateFolder.Name), deployment.StackName);
        }
    }

    [UnsupportedOSPlatform("windows")]
    private static void Hold(string directory, string stack)
    {
        if (Environment.GetEnvironmentVariable(StackLock.HolderVariable) is { } caller && caller == StackLock.HolderOf(directory, stack))
        {
            return;
        }

        try
        {
            var held = StackLock.TakeTemporary(directory, stack, message => Log.Debug(message));
            AppDomain.CurrentDomain.ProcessExit += (_, _) => held?.Dispose();
        }
        catch (CliException e)
        {
            throw new RunException(e.Message, e);
        }
    }
}

using System.ComponentModel;
using System.Diagnostics;

namespace RedisInfra.Engine.State;

/// <summary>A process, told from a later one of the same number by its start (ticks, UTC).</summary>
internal sealed record RunningProcess(int Pid, long Started)
{
    /// <summary>Whether that very process is still there.</summary>
    public bool IsAlive()
    {
        try
        {
            using var process = Process.GetProcessById(Pid);
            return Math.Abs(StartOf(process) - Started) < TimeSpan.TicksPerSecond;
        }
        catch (Exception e) when (e is ArgumentException or InvalidOperationException)
        {
            return false;
        }
    }

    public static RunningProcess Of(Process process) => new(process.Id, StartOf(process));

    private static long StartOf(Process process)
    {
        try
        {
            return process.StartTime.ToUniversalTime().Ticks;
        }
        catch (Exception e) when (e is InvalidOperationException or Win32Exception)
        {
            return 0;
        }
    }
}

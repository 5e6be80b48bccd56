using System.Runtime;
using System.Runtime.InteropServices;

namespace RedisInfra.Cli;

/// <summary>
/// Has another core compile what the last run needed: generic code isn't compiled ahead, and takes much of a short run. The list lies beside the
/// command, and goes with it; where nothing can be written there, the run is only slower.
/// </summary>
internal sealed class Warmup : IDisposable
{
    private static readonly string s_kept = Path.Combine(AppContext.BaseDirectory, "warmup.profile");

    // The runtime writes in place, and runs that end together would mix their lists.
    private readonly string _own = $"{s_kept}.{Guid.NewGuid():N}";

    public Warmup()
    {
        Try(() => File.Copy(s_kept, _own));
        ProfileOptimization.SetProfileRoot(AppContext.BaseDirectory);
        ProfileOptimization.StartProfile(Path.GetFileName(_own));
        Try(() => File.Delete(_own)); // it is read, and this run may be killed
    }

    public void Dispose()
    {
        ProfileOptimization.StartProfile(profile: null);
        // The next run would ask for a project's own assemblies before it knows where they are.
        if (AppDomain.CurrentDomain.GetAssemblies().All(a => a.IsDynamic || IsInstalled(a.Location)))
            Try(() => File.Move(_own, s_kept, overwrite: true));
        Try(() => File.Delete(_own));
    }

    private static bool IsInstalled(string path) =>
        path.StartsWith(AppContext.BaseDirectory, StringComparison.Ordinal) || path.StartsWith(RuntimeEnvironment.GetRuntimeDirectory(), StringComparison.Ordinal);

    private static void Try(Action action)
    {
        try
        {
            action();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // There is none yet, or the directory is another's.
        }
    }
}

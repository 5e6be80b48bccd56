using System.Runtime;
using System.Runtime.InteropServices;

namespace RedisInfra.Cli;

/// <summary>
/// Has another core compile what an earlier run needed: generic code isn't compiled ahead, and takes much of a short run. The list lies beside the
/// command, and goes with it; where nothing can be written there, the run is only slower.
/// </summary>
internal sealed class Warmup : IDisposable
{
    private const string List = "warmup.profile";

    private static readonly string s_last = Path.Combine(AppContext.BaseDirectory, List);

    // A list is of no use to another runtime.
    private static readonly string s_idle = Path.Combine(AppContext.BaseDirectory, $"idle.{Environment.Version}.profile");

    // The runtime writes in place, and runs that end together would mix their lists. Where this directory is missing it writes none.
    private readonly string _own = Path.Combine(AppContext.BaseDirectory, $"warmup.{Guid.NewGuid():N}");
    private string _kept = s_last;

    public Warmup() => InOwnDirectory(list =>
    {
        Try(() => File.Copy(File.Exists(s_idle) ? s_idle : s_last, list));
        ProfileOptimization.SetProfileRoot(_own);
        ProfileOptimization.StartProfile(List);
    });

    /// <summary>This run had nothing to do. Such runs gain most, and writing a list takes time itself: this one stays.</summary>
    public void Idled() => _kept = s_idle;

    public void Dispose()
    {
        // The next run would ask for a project's own assemblies before it knows where they are.
        if (File.Exists(s_idle) || !AppDomain.CurrentDomain.GetAssemblies().All(a => a.IsDynamic || IsInstalled(a.Location)))
            return;
        InOwnDirectory(list =>
        {
            ProfileOptimization.StartProfile(profile: null);
            File.Move(list, _kept, overwrite: true);
        });
    }

    // For no longer than needed: this run may be killed.
    private void InOwnDirectory(Action<string> use) => Try(() =>
    {
        Directory.CreateDirectory(_own);
        Try(() => use(Path.Combine(_own, List)));
        Directory.Delete(_own, recursive: true);
    });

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

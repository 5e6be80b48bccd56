using RedisInfra.Backups;
using RedisInfra.Topology;

namespace RedisInfra.DayTwo;

/// <summary>Runs an import or a comparison and reports the result, for the CLI and the verifier.</summary>
internal sealed class DeploymentImport(RunningDeployment target, ImportRequest request, TimeProvider time)
{
    public required IProgressView View { get; init; }

    public required Action<string> Print { get; init; }

    public required Action<string> Warn { get; init; }

    /// <summary>Returns whether the user has asked for the cut-over. It applies only if the request has one.</summary>
    public Func<bool>? IsCutOverRequested { get; init; }

    public Task FromFilesAsync(IReadOnlyList<string> paths, CancellationToken stop) =>
        ImportAsync(() => CreateRun().FromFilesAsync(paths, request.Overwrite, report: _ => { }, stop));

    public Task FromServerAsync(CancellationToken stop)
    {
        Action? onCopied = request.NextStep is { } next ? () => Print(next) : null;
        return ImportAsync(() => CreateRun().FromServerAsync(request.Source!, request.Overwrite, report: _ => { }, stop, onCopied));
    }

    public Task CompareAsync(CancellationToken stop) => request.Clients
        ? View.WhileAsync($"checking the clients for {target.Name}", () => CreateRun().CheckClientsAsync(request.Source!, stop))
        : View.WhileAsync($"comparing {target.Name}", () => CreateRun().CompareAsync(request.Source!, stop));

    private async Task ImportAsync(Func<Task<KeyTally>> import)
    {
        var began = time.GetTimestamp();
        var tally = await View.WhileAsync($"importing to {target.Name}", import);
        Print($"imported to {target.Name}: {BackupSummary.Of(tally, time.GetElapsedTime(began))}");
    }

    private ImportRun CreateRun() => new(target, time)
    {
        Converts = request.Convert,
        Compares = request.Compare,
        ComparesLargeKeys = request.LargeKeys,
        LeavesOut = request.LeavesOut,
        CutsOverWhen = request.CutsOver ? IsCutOverRequested : null,
        Report = Print,
        Warn = Warn,
        Progress = View.Progress,
    };
}

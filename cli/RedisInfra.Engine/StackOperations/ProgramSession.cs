using RedisInfra.Backups;
using RedisInfra.Engine.Core;
using RedisInfra.Stacks;

namespace RedisInfra.Engine;

/// <summary>The session of a <see cref="StackClient"/>, which writes all messages and progress to one log.</summary>
internal sealed class ProgramSession(StackServices services, ProjectFile project, string stack, TextWriter log)
    : EngineSession(services, project, stack, overrides: []), IRunView
{
    private readonly TextWriter _log = TextWriter.Synchronized(log);
    private LogProgressView? _progress;

    public override TextWriter Output => _log;

    public override TextWriter ErrorOutput => _log;

    public static StackServices ServicesIn(string directory) => new ProgramServices
    {
        Definition = StackDefinition.Redis,
        Verification = VerificationRun.Create(TimeProvider.System, RestoreDrill.RunFreshAsync),
        Environment = Environment.GetEnvironmentVariable,
        WorkingDirectory = directory,
    };

    public override IProgressView CreateView(bool json) => this;

    public override Task<int> ApplyRotationAsync(CancellationToken stop) => new UnattendedUpdate(this, this, stop).RunAsync();

    public Task<T> WhileAsync<T>(string title, Func<Task<T>> work)
    {
        Print(title);
        _progress = new(Print, Time);
        return _progress.WhileAsync(title, work);
    }

    public void Progress(string progress) => _progress?.Progress(progress);

    public void Started(Operation operation)
    {
    }

    public void Finished(Operation operation, TimeSpan elapsed, bool failed) => Print($"{operation.Resource}: {(failed ? "failed" : "done")}");

    public void Print(string line) => _log.WriteLine(line);

    private sealed record ProgramServices : StackServices;
}

using System.Threading.Channels;
using RedisInfra.Verification;

namespace RedisInfra.Operations.Tests;

/// <summary>Printing the logs of several nodes as one.</summary>
public sealed class MergedLogTests : IDisposable
{
    private readonly LineWriter _output = new();
    private readonly List<string> _warnings = [];

    [Fact]
    public async Task Lines_are_sorted_by_time_and_an_unreadable_log_hides_no_other()
    {
        var broken = new LogSource("b", (_, _) => throw CommandException.Failed("pod-pending", "its pod is Pending"));

        Assert.False(await LogOf(Source("a", 1, 4), broken, Source("cc", 2, 3)).PrintAsync(CancellationToken.None));
        Assert.Equal(["a  | 1", "cc | 2", "cc | 3", "a  | 4"], await _output.ReadAsync(4));
        MessageAssert.Contains("b: ... [pod-pending]", Assert.Single(_warnings));
    }

    [Fact]
    public async Task The_log_of_one_node_has_no_prefix()
    {
        Assert.True(await LogOf(Source("a", 1, 2)).PrintAsync(CancellationToken.None));
        Assert.Equal(["1", "2"], await _output.ReadAsync(2));
    }

    [Fact]
    public async Task Following_goes_on_in_the_next_container_and_repeats_no_line()
    {
        var openings = 0;
        var restarting = new LogSource("a", (onLine, stop) => (openings++ == 0 ? Source("a", 1, 3) : Source("a", 1, 3, 4)).ReadAsync(onLine, stop));
        using var stop = new CancellationTokenSource();
        var following = LogOf(restarting, Source("b", 2)).FollowAsync(stop.Token);

        Assert.Equal(["a | 1", "b | 2", "a | 3", "a | 4"], await _output.ReadAsync(4));
        await stop.CancelAsync();
        Assert.True(await following);
    }

    [Fact, Runs(Needs.Linux)]
    public async Task A_program_supplies_lines_on_both_streams_unless_it_fails()
    {
        LogSource Program(string node, string text) => new(node, (onLine, stop) => LogProcess.ReadAsync(node, ProcessRequest.Shell(text), onLine, stop));
        var docker = Program("a", "echo 2027-01-01T09:00:02Z server; echo 2027-01-01T09:00:01Z script >&2");
        var missing = Program("b", "echo No such container >&2; exit 1");

        Assert.False(await LogOf(docker, missing).PrintAsync(CancellationToken.None));
        Assert.Equal(["a | script", "a | server"], await _output.ReadAsync(2));
        MessageAssert.Contains("b: ... No such container ... [log-unreadable]", Assert.Single(_warnings));
        Assert.False(await LogOf(missing).FollowAsync(CancellationToken.None));
    }

    public void Dispose() => _output.Dispose();

    private MergedLog LogOf(params LogSource[] sources) => new(sources, _output, _warnings.Add, TimeProvider.System);

    private static LogSource Source(string node, params int[] seconds) => new(node, (onLine, _) =>
    {
        foreach (var second in seconds)
            onLine(new(DateTimeOffset.UnixEpoch.AddSeconds(second), FormattableString.Invariant($"{second}")));
        return Task.CompletedTask;
    });

    private sealed class LineWriter : StringWriter
    {
        private readonly Channel<string> _lines = Channel.CreateUnbounded<string>();

        public override void WriteLine(string? value) => _lines.Writer.TryWrite(value ?? "");

        public Task<List<string>> ReadAsync(int count) =>
            _lines.Reader.ReadAllAsync().Take(count).ToListAsync().AsTask().WaitAsync(TimeSpan.FromMinutes(1));
    }
}

namespace RedisInfra.Verification.Tests;

/// <summary>Tests which replies a probe records as acknowledged, failed or rejected writes.</summary>
public sealed class NodeProbeTests
{
    [Theory]
    [InlineData(":9", ":2", true)]
    [InlineData(":9", ":1", false)]
    [InlineData(":9", ":0", false)]
    [InlineData(":9", "-ERR WAIT cannot be used with replica instances", false)]
    [InlineData("-READONLY You can't write against a read only replica.", ":2", false)]
    [InlineData("-MOVED 1 127.0.0.1:7000", ":2", false)]
    public async Task A_write_counts_when_the_node_took_it_and_all_replicas_have_it(string set, string wait, bool counts)
    {
        var connection = new Connection(words => words is ["WAIT", "2", _] ? wait : set);
        var withTwo = Deployments.Replication with { Shape = Deployments.Replication.Shape with { ReplicasPerPrimary = 2 } };
        var writes = await RunAsync(new NodeProbe(Deployments.Replication.Nodes[0], connection.DialAsync, "keys", withTwo, TimeProvider.System), connection);
        Assert.Equal(counts, writes.Any(w => w.Outcome == WriteOutcome.Acknowledged));
        Assert.Equal(set is ":9", writes.Count > 0); // a write that may have been applied is logged for deletion
    }

    [Fact]
    public async Task The_probe_reconnects_after_the_connection_closes()
    {
        var dropped = false;
        var connection = new Connection(words =>
        {
            if (dropped)
                return ":9";
            dropped = true;
            throw new IOException("the connection was closed");
        });
        var writes = await RunAsync(new NodeProbe(Deployments.Replication.Nodes[0], connection.DialAsync, "keys", confirmedBy: null, TimeProvider.System), connection);
        Assert.Equal(WriteOutcome.Failed, writes.Single(w => w is { Key: "keys:d-0", Offset: 0 }).Outcome);
        Assert.Contains(writes, w => w.Outcome == WriteOutcome.Acknowledged);
        Assert.Equal(2, connection.Dialled);
    }

    [Fact]
    public async Task A_timeout_is_not_recorded_as_a_rejected_write()
    {
        var answers = new Queue<string?>([":9", ":1", null, "-NOREPLICAS Not enough good replicas to write."]);
        var connection = new Connection(_ => (answers.Count > 1 ? answers.Dequeue() : answers.Peek()) ?? throw new TimeoutException());
        var probe = new NodeProbe(Deployments.Replication.Nodes[0], connection.DialAsync, "keys", confirmedBy: null, TimeProvider.System);
        var writes = await RunAsync(probe, connection);
        Assert.Equal([WriteOutcome.Acknowledged, WriteOutcome.Failed], writes.Select(w => w.Outcome));
        Assert.True(probe.Log.RefusedAt > writes[1].Ended);
    }

    private static async Task<IReadOnlyList<Write>> RunAsync(NodeProbe probe, Connection connection)
    {
        using var stop = new CancellationTokenSource();
        var running = probe.RunAsync(stop.Token);
        await Eventually.TrueAsync(() => connection.Asked > 5);
        await stop.CancelAsync();
        await running;
        return probe.Log.Snapshot();
    }

    private sealed class Connection(Func<string[], string> answer) : IRawConnection
    {
        public int Asked { get; private set; }

        public int Dialled { get; private set; }

        public Task<string> AskAsync(params string[] words)
        {
            Asked++;
            return Task.FromResult(answer(words));
        }

        public Task<IRawConnection> DialAsync()
        {
            Dialled++;
            return Task.FromResult<IRawConnection>(this);
        }

        public void Dispose()
        {
            // Nothing is open.
        }
    }
}

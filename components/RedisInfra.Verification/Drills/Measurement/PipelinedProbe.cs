using System.Collections.Concurrent;
using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>
/// Keeps writing to the primary on one connection without waiting for replies, as Lettuce and node-redis do. A frozen
/// primary runs those writes when it resumes, and each one that it acknowledges then is lost.
/// </summary>
internal sealed class PipelinedProbe(VerificationContext context, RunningNode primary, string key)
{
    // A fenced server answers only the connections that it was about to read when it froze. So this one is rarely silent.
    private readonly TimeSpan _pause = TimeSpan.FromMilliseconds(context.Deployment.Gateway is null ? 4 : 20);

    /// <summary>The commands without a reply, oldest first. A command other than a write has no offset.</summary>
    private readonly ConcurrentQueue<(int? Offset, long Began)> _pending = new();

    public WriteLog Log { get; } = new(key, context.Time);

    /// <summary>Why the probe could not connect. Null if it did.</summary>
    public string? Failure { get; private set; }

    /// <summary>Writes until it is stopped, or until the server closes the connection, as it does when it steps down.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        try
        {
            await using var stream = await context.Nodes.OpenStreamAsync(primary);
            using var ended = CancellationTokenSource.CreateLinkedTokenSource(stop);
            var sending = SendAllAsync(stream, ended.Token);
            await ReadRepliesAsync(stream, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await ended.CancelAsync();
            await sending.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        catch (RedisNodeException e)
        {
            Failure = e.Message;
        }

        // An unanswered write may have been applied, so the final count must delete its key.
        foreach (var (offset, began) in _pending.Where(command => command.Offset is not null))
            Log.Add(offset!.Value, WriteOutcome.TimedOut, began);
    }

    private async Task SendAllAsync(Stream stream, CancellationToken stop)
    {
        ValueTask SendAsync(int? offset, params string[] command)
        {
            _pending.Enqueue((offset, context.Time.GetTimestamp()));
            return stream.WriteAsync(RawConnection.Encode(command), stop);
        }

        if (context.Deployment.AuthArguments is [_, ..] login)
            await SendAsync(offset: null, ["AUTH", .. login]);
        await SendAsync(offset: null, "CLIENT", "SETNAME", ConnectedClient.OwnName);
        var offset = 0;
        while (!stop.IsCancellationRequested)
        {
            await SendAsync(offset, "SETRANGE", key, offset.ToString(CultureInfo.InvariantCulture), Write.Mark);
            if (Log.TryClaimExpiryRenewal())
                await SendAsync(offset: null, "EXPIRE", key, WriteLoop.Expiry.TotalSeconds.ToString(CultureInfo.InvariantCulture));
            offset++;
            await Task.Delay(_pause, context.Time, stop);
        }
    }

    // Each of these commands has a reply of one line.
    private async Task ReadRepliesAsync(Stream stream, CancellationToken stop)
    {
        using var replies = new StreamReader(stream, leaveOpen: true);
        while (await replies.ReadLineAsync(stop) is { } reply && _pending.TryDequeue(out var command))
        {
            if (command.Offset is { } offset && reply is [':', ..])
                Log.Add(offset, WriteOutcome.Acknowledged, command.Began);
        }
    }
}

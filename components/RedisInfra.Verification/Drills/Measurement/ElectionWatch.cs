using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Tells whether the sentinels began a failover of their own during a planned switchover, which asks for no votes.</summary>
/// <param name="before">The epoch of the latest vote before the drill; null if that is unknown.</param>
internal sealed class ElectionWatch(VerificationContext context, long? before)
{
    private const string Elected =
        "the sentinels began a failover of their own during the drill, so the figures are not those of a planned switchover. A primary was "
        + "silent for `failover.downAfter`. Give the nodes more CPU, or raise that setting [unplanned-failover]";

    private const string Unknown = "most sentinels did not say whether they began a failover of their own [no-answer]";

    /// <summary>Returns null unless the drill is a planned switchover with sentinels.</summary>
    public static async Task<ElectionWatch?> BeginAsync(VerificationContext context, DrillKind kind) =>
        kind == DrillKind.Graceful && context.Deployment.SentinelMaster is not null ? new(context, await ReadLatestVoteAsync(context)) : null;

    /// <summary>Adds an election to the causes of a failed drill, or to the warnings of a passed one.</summary>
    public async Task<DrillResult> ExplainAsync(DrillResult result)
    {
        var after = await ReadLatestVoteAsync(context);
        if (after <= before)
            return result;
        var note = after > before ? Elected : Unknown;
        return result.Status == VerificationStatus.Passed
            ? result with { Warnings = [.. result.Warnings ?? [], note] }
            : result with { Detail = $"{result.Detail}; {note}" };
    }

    /// <summary>Returns null unless a majority answers. Every majority has a voter of each election that was won.</summary>
    private static async Task<long?> ReadLatestVoteAsync(VerificationContext context)
    {
        var votes = await Task.WhenAll(context.Deployment.Sentinels.Select(sentinel => ReadVoteAsync(context, sentinel)));
        return votes.Count(vote => vote is not null) > votes.Length / 2 ? votes.Max() : null;
    }

    private static async Task<long?> ReadVoteAsync(VerificationContext context, RunningNode sentinel)
    {
        try
        {
            var primary = await context.Nodes.SentinelMasterAsync(sentinel, context.Deployment.SentinelMaster!);
            // A sentinel casts no vote for the epoch 0, and answers with its last one.
            var reply = await context.Nodes.ListAsync(sentinel, Login.Operator, "SENTINEL", "IS-MASTER-DOWN-BY-ADDR", primary["ip"], primary["port"], "0", "-");
            return reply is [_, _, var text] && long.TryParse(text, CultureInfo.InvariantCulture, out var epoch) ? epoch : null;
        }
        catch (RedisNodeException)
        {
            return null;
        }
    }
}

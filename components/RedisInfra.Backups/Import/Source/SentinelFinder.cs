using RedisInfra.Client;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>Asks all of a source's sentinels for the primary, and believes the newest configuration.</summary>
internal sealed class SentinelFinder(ImportSource source, TimeProvider time)
    : PrimaryFinder(source, source.SentinelPassword is { } password ? [password] : [], time)
{
    public override async Task<SourceView> FindAsync(SourceView previous)
    {
        var asked = Nodes.Count;
        var answers = (await Task.WhenAll(Nodes.Select(AskAsync))).OfType<Answer>().ToList();
        foreach (var peer in answers.SelectMany(answer => answer.Peers))
            Remember(peer);
        if (Nodes.Count > asked)
            return await FindAsync(previous);
        if (answers.MaxBy(answer => answer.Epoch) is not { } newest)
            return previous with { Doubt = $"no sentinel names a primary for {Source.PrimaryName} ({Remember(Source.Address).Failure})" };

        if (answers.Exists(answer => answer.IsPromoting))
            return new([newest.Primary], "the sentinels are promoting a replica");
        // A sentinel that has lost its peers may have missed a failover.
        return new([newest.Primary], answers.Exists(answer => answer.SeesQuorum) ? null : "the sentinels that answer have no quorum");
    }

    private static InfoReply FieldsOf(object? reply) => InfoReply.Parse(
        string.Join('\n', (reply as object?[] ?? []).Select(RespReader.TextOf).Chunk(2).Select(pair => string.Join(':', pair))));

    private static NodeAddress AddressIn(InfoReply fields) => ParseAddress($"{fields["ip"]}:{fields["port"]}");

    private static bool HasFlag(InfoReply fields, string flag) => fields["flags"].Contains(flag, StringComparison.Ordinal);

    private async Task<Answer?> AskAsync(SourceNode sentinel)
    {
        // The epoch is read first, so that an old address is never paired with a new epoch.
        if (await sentinel.TryAskAsync("SENTINEL", "MASTER", Source.PrimaryName!) is not { } state
            || await sentinel.TryAskAsync("SENTINEL", "GET-MASTER-ADDR-BY-NAME", Source.PrimaryName!) is not object?[] address
            || await sentinel.TryAskAsync("SENTINEL", "SENTINELS", Source.PrimaryName!) is not object?[] others)
        {
            return null;
        }

        var fields = FieldsOf(state);
        var primary = ParseAddress(string.Join(':', address.Select(RespReader.TextOf)));
        var peers = others.Select(FieldsOf).Where(peer => !HasFlag(peer, "s_down")).Select(AddressIn).Where(IsComplete).ToList();
        var isPromoting = HasFlag(fields, "failover_in_progress") && primary == AddressIn(fields);
        var seesQuorum = peers.Count == others.Length || peers.Count + 1 >= fields.Number("quorum");
        return new(primary, fields.Number("config-epoch") ?? 0, peers, isPromoting, seesQuorum);
    }

    private sealed record Answer(NodeAddress Primary, long Epoch, List<NodeAddress> Peers, bool IsPromoting, bool SeesQuorum);
}

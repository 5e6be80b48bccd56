using System.Globalization;
using RedisInfra.Client;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>Reads a source's profile, and changes nothing. It needs only <c>INFO</c> on one data node, as a tunnel or a service may allow.</summary>
internal sealed class ServerProfiler(ImportSource source, TimeProvider time)
{
    private const string SentinelChannel = "__sentinel__:hello";

    private readonly List<string> _failures = [];

    /// <exception cref="BackupException">The source cannot be reached, or denies <c>INFO</c>.</exception>
    public async Task<ServerProfile> ReadAsync()
    {
        try
        {
            var isSentinel = source.PrimaryName is not null || ModeOf(await ReadInfoAsync(source.Address)) is "sentinel";
            return isSentinel ? await ReadThroughSentinelAsync() : await ReadDataNodeAsync(await FindPrimaryAsync());
        }
        catch (IOException e)
        {
            var reason = e is RefusedException ? $"{source.Address}: {e.Message}" : e.Message;
            throw new BackupException($"{reason.TrimEnd('.')}. Check the address and --password-file [source-unreadable]", e);
        }
    }

    private static string ModeOf(InfoReply info) => info["redis_mode"] is { Length: > 0 } mode ? mode : info["server_mode"];

    private static List<string> TextsOf(object? reply) => [.. (reply as object?[] ?? []).Select(RespReader.TextOf)];

    private static Dictionary<string, string> FieldsOf(object? reply) => TextsOf(reply).Chunk(2)
        .DistinctBy(pair => pair[0], StringComparer.Ordinal)
        .ToDictionary(pair => pair[0], pair => pair[^1], StringComparer.Ordinal);

    // A server lists a renamed directive under both names.
    private static SortedDictionary<string, string>? DirectivesOf(object? reply)
    {
        var directives = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var (name, value) in FieldsOf(reply))
            directives[DirectiveCatalog.CurrentName(name)] = value;
        return directives.Count > 0 ? directives : null;
    }

    private static int NumberOf(string? text) => int.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : 0;

    private static async Task<object?> AskUnlessDeniedAsync(SourceNode node, params string[] words)
    {
        try
        {
            return await node.AskAsync(words);
        }
        catch (RefusedException)
        {
            return null;
        }
    }

    private static async Task<string> ReadInfoAsync(SourceNode node) =>
        $"{RespReader.TextOf(await node.AskAsync("INFO"))}\n{RespReader.TextOf(await AskUnlessDeniedAsync(node, "INFO", "commandstats"))}";

    private async Task<InfoReply> ReadInfoAsync(NodeAddress address)
    {
        using var node = new SourceNode(source, address, source.Credentials, time);
        return InfoReply.Parse(await ReadInfoAsync(node));
    }

    private async Task<InfoReply?> TryReadInfoAsync(NodeAddress address)
    {
        try
        {
            return await ReadInfoAsync(address);
        }
        catch (IOException e)
        {
            lock (_failures)
                _failures.Add(e is RefusedException ? $"{address}: {e.Message}" : e.Message);
            return null;
        }
    }

    /// <summary>Returns the given node's primary if that can be reached, and otherwise the given node.</summary>
    private async Task<NodeAddress> FindPrimaryAsync()
    {
        var upstream = ReplicationInfo.Of(await ReadInfoAsync(source.Address)).Upstream;
        return upstream is { } primary && await TryReadInfoAsync(primary) is not null ? primary : source.Address;
    }

    private async Task<ServerProfile> ReadThroughSentinelAsync()
    {
        string[] sentinelLogin = source.SentinelPassword is { } password ? [password] : [];
        using var sentinel = new SourceNode(source, source.Address, source.PrimaryName is null ? source.Credentials : sentinelLogin, time);
        var monitored = (await sentinel.AskAsync("SENTINEL", "MASTERS") as object?[] ?? []).Select(FieldsOf).ToList();
        if (monitored.FindAll(fields => source.PrimaryName is null || fields["name"] == source.PrimaryName) is not [var chosen])
        {
            var names = string.Join(", ", monitored.Select(fields => fields["name"]));
            throw new BackupException($"{source.Address}: pass --primary-name with a name that this sentinel monitors ({names}) [source-sentinel]");
        }

        var primary = new NodeAddress(chosen["ip"], NumberOf(chosen["port"]));
        if (await TryReadInfoAsync(primary) is null)
        {
            throw new BackupException(
                $"the sentinel's primary cannot be read ({_failures[0].TrimEnd('.')}). Check --password-file, or forward a port to the "
                + "primary and pass that address to --from [source-unreadable]");
        }

        using var anonymous = new SourceNode(source, source.Address, credentials: [], time);
        var profile = new SentinelProfile(chosen)
        {
            Options = FieldsOf(await AskUnlessDeniedAsync(sentinel, "SENTINEL", "CONFIG", "GET", "*")),
            OtherPrimaries = [.. monitored.Where(fields => fields != chosen).Select(fields => fields["name"])],
            Users = TextsOf(await AskUnlessDeniedAsync(sentinel, "ACL", "USERS")),
            IsOpen = await AskUnlessDeniedAsync(anonymous, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", chosen["name"]) is not null,
            HasOwnPassword = source.SentinelPassword is { } own && own != source.Password,
        };
        return await ReadDataNodeAsync(primary) with { Sentinel = profile, Sentinels = NumberOf(chosen["num-other-sentinels"]) + 1 };
    }

    private async Task<ServerProfile> ReadDataNodeAsync(NodeAddress address)
    {
        // The statistics are read first, so that they do not count the commands below.
        using var node = new SourceNode(source, address, source.Credentials, time);
        var text = await ReadInfoAsync(node);
        var info = InfoReply.Parse(text);
        var modules = text.Split('\n').Where(line => line.StartsWith("module:", StringComparison.Ordinal));
        var profile = new ServerProfile([info])
        {
            ReplicasPerPrimary = info["role"] is "slave" ? 1 : PrimaryFinder.ReplicasIn(info).Count,
            // Each sentinel subscribes to this channel on each node that it monitors.
            Sentinels = NumberOf(TextsOf(await AskUnlessDeniedAsync(node, "PUBSUB", "NUMSUB", SentinelChannel)).LastOrDefault()),
            Configuration = DirectivesOf(await AskUnlessDeniedAsync(node, "CONFIG", "GET", "*")),
            Users = await AskUnlessDeniedAsync(node, "ACL", "LIST") is { } users ? TextsOf(users) : null,
            DangerousCommands = TextsOf(await AskUnlessDeniedAsync(node, "ACL", "CAT", "dangerous")),
            Modules = [.. modules.Select(line => InfoReply.ParseNested(line["module:".Length..])["name"])],
            Failures = _failures,
        };
        return profile.IsCluster ? await AddShardsAsync(profile, node) : profile;
    }

    private async Task<ServerProfile> AddShardsAsync(ServerProfile profile, SourceNode node)
    {
        var nodes = ClusterNode.ParseAll(RespReader.TextOf(await node.AskAsync("CLUSTER", "NODES")));
        var primaries = nodes.Where(line => line.IsPrimary && !line.Slots.IsEmpty).ToList();
        var others = primaries.Where(line => !line.IsMyself).Select(line => PrimaryFinder.ParseAddress(line.AnnouncedAddress));
        return profile with
        {
            Primaries = [profile.Info, .. (await Task.WhenAll(others.Select(TryReadInfoAsync))).OfType<InfoReply>()],
            Shards = Math.Max(1, primaries.Count),
            ReplicasPerPrimary = primaries.Select(primary => nodes.Count(line => line.PrimaryId == primary.Id)).DefaultIfEmpty().Max(),
        };
    }
}

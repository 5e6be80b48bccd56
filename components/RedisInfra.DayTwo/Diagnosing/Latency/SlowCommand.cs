using System.Text.Json.Serialization;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>An entry of a node's slow log. It has none of the command's values, and not the text of a script.</summary>
/// <param name="At">When the command ended.</param>
/// <param name="Command">The command's name, with a subcommand, a function's name or a script's digest.</param>
/// <param name="Key">The first key, or the pattern of <c>KEYS</c>.</param>
/// <param name="Client">The client's name if it has one, and its pod or its address.</param>
internal sealed record SlowCommand(
    DateTimeOffset At, string Node, double Milliseconds, string Command, string? Key, string Client)
{
    /// <summary>Whether the command's work does not grow with the data, so that it is slow only if the server stalls.</summary>
    [JsonIgnore]
    public bool TakesConstantTime { get; init; }

    /// <summary>Whether the node got the command from its primary, so that the real client is unknown.</summary>
    internal bool IsReplicated { get; init; }

    /// <summary>Whether the deployment's own scripts or the CLI sent the command.</summary>
    internal bool IsOwn { get; init; }

    /// <summary>Null for a replicated command.</summary>
    internal SeenConnection? Connection { get; init; }

    internal string ClientName { get; init; } = "";

    internal bool IsFlush => Command is "FLUSHALL" or "FLUSHDB";

    internal string Description => Key is null ? Command : $"{Command} {Key}";

    internal string Sentence => $"{Description} from {Client} blocked {Node} for {Figures.Milliseconds(Milliseconds)}";

    /// <summary>Names the real client in place of the node's peer.</summary>
    public SlowCommand With(ClientOrigins origins)
    {
        if (Connection is null)
            return this;
        var place = origins.Of(Connection).Place;
        return this with { Client = ClientName.Length > 0 ? $"{ClientName} at {place}" : place };
    }
}

using System.Globalization;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>Finds the sampled commands, transactions and scripts that the deployment would refuse. It keeps no key and no value.</summary>
/// <param name="onlyDatabase">The only database that is imported, whose clients alone move. Null for all.</param>
internal sealed class TrafficAnalyzer(TargetLimits limits, CommandTable table, int? onlyDatabase)
{
    /// <summary>The slot of each connection's open transaction, or null while the transaction has no key.</summary>
    private readonly Dictionary<string, int?> _transactions = new(StringComparer.Ordinal);

    /// <summary>The script that the following lines belong to, with the slot of its declared keys.</summary>
    private (MonitoredCommand Call, int? Slot)? _script;

    public HashSet<ClientFinding> Findings { get; } = [];

    /// <summary>The addresses of the connections that have used a key.</summary>
    public HashSet<string> KeyUsers { get; } = new(StringComparer.Ordinal);

    /// <summary>The names of the commands that each connection has sent.</summary>
    public HashSet<(string Address, string Name)> Seen { get; } = [];

    public long Commands { get; private set; }

    /// <summary>Whether a transaction could not be told from other clients' commands.</summary>
    public bool HasSharedTransactions { get; private set; }

    /// <param name="burst">Consecutive commands. Any others may have run since the last burst.</param>
    public void Add(IEnumerable<MonitoredCommand> burst)
    {
        _transactions.Clear();
        _script = null;
        foreach (var line in burst)
        {
            if (line.IsFromScript)
                AddFromScript(line);
            else
                AddFromClient(line);
        }
    }

    /// <summary>Names the job library that a key belongs to, because its users know it better than the commands that it sends.</summary>
    private static string? LibraryOf(byte[] key) => key.AsSpan() switch
    {
        var name when name.StartsWith("bull:"u8) => "BullMQ",
        var name when name.StartsWith("_kombu."u8) || name.StartsWith("unacked"u8) || name.IndexOf("\u0006\u0016"u8) >= 0 => "Celery",
        _ => null,
    };

    private static IEnumerable<byte[]> OtherDatabasesIn(ReplicatedCommand command) => command.Name switch
    {
        "MOVE" => command.Words.Skip(2),
        "SWAPDB" => command.Words.Skip(1),
        "COPY" => command.Words.Where((_, index) => index > 3 && command.Has(index - 1, "DB")),
        _ => [],
    };

    private void AddFromClient(MonitoredCommand line)
    {
        _script = null;
        if (onlyDatabase is { } only && line.Database != only)
            return;
        var name = line.Command.Name;
        Commands++;
        Seen.Add((line.Address, name));
        CheckDatabases(line.Address, line);
        HasSharedTransactions |= name is "MULTI" && line.IsFromUnixSocket;
        if (name is "MULTI" && !line.IsFromUnixSocket)
            _transactions[line.Address] = null;
        else if (name is "EXEC" or "DISCARD" or "RESET")
            _transactions.Remove(line.Address);

        var keys = table.KeysOf(line.Command);
        int? slot = keys is [var first, ..] ? HashSlot.Of(first) : null;
        if (CommandTable.IsScript(name))
            _script = (line, slot);
        if (slot is null)
            return;
        KeyUsers.Add(line.Address);
        if (limits.NeedsOneSlot(name))
            RequireSlot(slot, keys, line.Address, name);
        if (_transactions.TryGetValue(line.Address, out var shared))
            RequireSlot(_transactions[line.Address] = shared ?? slot, keys, line.Address, "MULTI");
    }

    // A script runs on the node of its declared keys, or on any node if it declares none.
    private void AddFromScript(MonitoredCommand line)
    {
        if (_script is not var (call, slot))
            return;
        Seen.Add((call.Address, line.Command.Name));
        CheckDatabases(call.Address, line);
        var keys = table.KeysOf(line.Command);
        if (keys.Count > 0)
            KeyUsers.Add(call.Address);
        RequireSlot(slot, keys, call.Address, slot is null ? $"{call.Command.Name} without declared keys" : call.Command.Name);
    }

    private void RequireSlot(int? slot, List<byte[]> keys, string address, string command)
    {
        if (!limits.HasSlots || keys.TrueForAll(key => HashSlot.Of(key) == slot))
            return;
        var library = keys.Select(LibraryOf).FirstOrDefault(name => name is not null);
        Findings.Add(new(ClientProblem.CrossSlot, address, library is null ? command : $"{command} ({library})"));
    }

    private void CheckDatabases(string address, MonitoredCommand line)
    {
        if (line.Database >= limits.Databases)
            Findings.Add(ClientFinding.OfDatabase(address, line.Database, onlyDatabase));
        if (OtherDatabasesIn(line.Command).Any(word => int.TryParse(word, CultureInfo.InvariantCulture, out var other) && other >= limits.Databases))
            Findings.Add(new(ClientProblem.Select, address, line.Command.Name));
    }
}

using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>Finds the keys among a command's words. It reads the source's command table once, so following needs no round trips.</summary>
internal sealed class KeyPositions(SourceDeployment source)
{
    private readonly Dictionary<string, KeyLayout> _layouts = new(StringComparer.Ordinal);

    /// <summary>Returns the positions for the servers' own commands that a fixed layout cannot describe. Null for other commands.</summary>
    public static List<int>? OfIrregular(ReplicatedCommand command) => command.Name switch
    {
        "ZUNIONSTORE" or "ZINTERSTORE" or "ZDIFFSTORE" => [1, .. Enumerable.Range(3, command.NumberAt(2))],
        "MSETEX" => [.. Enumerable.Range(0, command.NumberAt(1)).Select(pair => 2 + (2 * pair))],
        "SORT" => WithDestination(command, firstOption: 2),
        "GEORADIUSBYMEMBER" => WithDestination(command, firstOption: 5),
        "GEORADIUS" => WithDestination(command, firstOption: 6),
        "XGROUP" => [2],
        _ => null,
    };

    /// <exception cref="RedisServerException">The source refuses to describe its commands.</exception>
    public async Task ReadTableAsync(IServer primary)
    {
        // Before Redis 7, COMMAND INFO needs names.
        object[] arguments = source.Version.Number.Major < 7 ? [] : ["INFO"];
        var commands = (RedisResult[])(await primary.ExecuteAsync("COMMAND", arguments))!;
        foreach (var info in commands.Where(info => !info.IsNull))
        {
            if (KeyLayout.Of(info) is { NamesKeys: true } layout)
                _layouts[((string)info[0]!).ToUpperInvariant()] = layout;
        }
    }

    /// <summary>Returns the positions in ascending order.</summary>
    public async ValueTask<List<int>> FindAsync(ReplicatedCommand command)
    {
        if (OfIrregular(command) is { } irregular)
            return irregular;
        var words = command.Words;
        if (!_layouts.TryGetValue(command.Name, out var layout))
            layout = _layouts[command.Name] = await ReadLayoutAsync(command.Name);
        if (layout.IsMovable)
        {
            var keys = (byte[][])(await AskAsync(["GETKEYS", .. words]))!;
            return [.. keys.Select(key => Array.FindIndex(words, 1, word => word.AsSpan().SequenceEqual(key))).Order()];
        }

        var positions = new List<int>();
        var last = layout.Last < 0 ? words.Length + layout.Last : Math.Min(layout.Last, words.Length - 1);
        for (var position = layout.First; position > 0 && position <= last; position += layout.Step)
            positions.Add(position);
        return positions;
    }

    private static List<int> WithDestination(ReplicatedCommand command, int firstOption)
    {
        List<int> positions = [1];
        for (var index = firstOption; index < command.Words.Length - 1; index++)
        {
            var namesDestination = command.Has(index, "STORE") || command.Has(index, "STOREDIST");
            if (namesDestination)
                positions = [1, index + 1];
            if (namesDestination || command.Has(index, "BY") || command.Has(index, "GET"))
                index++; // the user's text follows
        }

        return positions;
    }

    private async Task<KeyLayout> ReadLayoutAsync(string name)
    {
        var info = (await AskAsync(["INFO", name]))[0];
        var layout = info.IsNull ? new KeyLayout(0, 0, 1, IsMovable: false) : KeyLayout.Of(info);
        if (!layout.NamesKeys)
            source.RequireConsent(OmissionOf(name));
        return layout;
    }

    // By convention, only a module's command has a dot in its name.
    private static Omission OmissionOf(string command) => new(
        command.Contains('.', StringComparison.Ordinal) ? DataParts.ModuleData : DataParts.KeylessCommands,
        $"ran {command}, which names no key and cannot be copied",
        "Import again with --overwrite",
        "[command-skipped]");

    private Task<RedisResult> AskAsync(object[] arguments) => KeyScan.AskSourceAsync(() => source.Primaries[0].ExecuteAsync("COMMAND", arguments));

    /// <param name="IsMovable">Whether the positions of the keys depend on the other arguments.</param>
    private sealed record KeyLayout(int First, int Last, int Step, bool IsMovable)
    {
        public bool NamesKeys => First > 0 || IsMovable;

        public static KeyLayout Of(RedisResult info) =>
            new((int)info[3], (int)info[4], Math.Max(1, (int)info[5]), ((string[])info[2]!).Contains("movablekeys", StringComparer.Ordinal));
    }
}

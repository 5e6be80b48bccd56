using System.Globalization;
using System.Text;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>Finds the keys of any command that a client sends, without a round trip. The words may be wrong, because servers also show failed commands.</summary>
internal sealed class CommandTable
{
    private readonly Dictionary<string, Layout> _layouts = new(StringComparer.Ordinal);

    /// <summary>Reads the table of one of the deployment's servers, which decides what is a key there.</summary>
    /// <exception cref="RedisServerException">The server refuses <c>COMMAND</c>.</exception>
    public static async Task<CommandTable> ReadAsync(IServer server)
    {
        var table = new CommandTable();
        foreach (var info in (RedisResult[])(await server.ExecuteAsync("COMMAND"))!)
        {
            var isMovable = ((string[])info[2]!).Contains("movablekeys", StringComparer.Ordinal);
            if (isMovable || (int)info[3] > 0)
                table._layouts[((string)info[0]!).ToUpperInvariant()] = new((int)info[3], (int)info[4], Math.Max(1, (int)info[5]), isMovable);
        }

        return table;
    }

    public static bool IsScript(string name) => name is "EVAL" or "EVALSHA" or "EVAL_RO" or "EVALSHA_RO" or "FCALL" or "FCALL_RO";

    public bool HasKeys(string name) => _layouts.ContainsKey(name);

    public bool MayHaveSeveralKeys(string name) => _layouts.TryGetValue(name, out var layout) && (layout.IsMovable || layout.First != layout.Last);

    public List<byte[]> KeysOf(ReplicatedCommand command) =>
        [.. PositionsIn(command).TakeWhile(position => position < command.Words.Length).Select(position => command.Words[position])];

    private static IEnumerable<int> CountedAt(ReplicatedCommand command, int position, int step = 1)
    {
        if (position >= command.Words.Length || !ushort.TryParse(command.Words[position], CultureInfo.InvariantCulture, out var count))
            return [];
        return Enumerable.Range(0, count).Select(key => position + 1 + (key * step));
    }

    // As many IDs as keys follow the word STREAMS.
    private static IEnumerable<int> StreamsIn(ReplicatedCommand command, int firstOption)
    {
        var first = 1 + Array.FindIndex(command.Words, Math.Min(firstOption, command.Words.Length), word => Ascii.EqualsIgnoreCase(word, "STREAMS"));
        return first == 0 ? [] : Enumerable.Range(first, (command.Words.Length - first) / 2);
    }

    private IEnumerable<int> PositionsIn(ReplicatedCommand command) => command.Name switch
    {
        _ when IsScript(command.Name) => CountedAt(command, 2),
        "BLMPOP" or "BZMPOP" => CountedAt(command, 2),
        "LMPOP" or "ZMPOP" or "SINTERCARD" or "ZDIFF" or "ZINTER" or "ZINTERCARD" or "ZUNION" => CountedAt(command, 1),
        "ZDIFFSTORE" or "ZINTERSTORE" or "ZUNIONSTORE" => CountedAt(command, 2).Prepend(1),
        "MSETEX" => CountedAt(command, 1, step: 2),
        "XREAD" => StreamsIn(command, firstOption: 1),
        "XREADGROUP" => StreamsIn(command, firstOption: 4),
        "SORT" or "GEORADIUS" or "GEORADIUSBYMEMBER" or "XGROUP" => KeyPositions.OfIrregular(command)!,
        _ => _layouts.GetValueOrDefault(command.Name)?.PositionsAmong(command.Words.Length) ?? [],
    };

    /// <param name="Last">Counts from the end if it is negative.</param>
    /// <param name="IsMovable">Whether the positions of the keys depend on the other arguments.</param>
    private sealed record Layout(int First, int Last, int Step, bool IsMovable)
    {
        public IEnumerable<int> PositionsAmong(int words)
        {
            var last = Last < 0 ? words + Last : Last;
            for (var position = First; position > 0 && position <= last; position += Step)
                yield return position;
        }
    }
}

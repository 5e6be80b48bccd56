using System.Text;

namespace RedisInfra.Backups;

/// <summary>A command in a replication stream whose effect can depend on the clock of the server that replays it.</summary>
/// <param name="Position">Where the command begins in the file.</param>
/// <param name="Arguments">Only the key, if the other arguments can be large values.</param>
internal sealed record ClockCommand(long Position, ClockCommand.Effect Kind, List<byte[]> Arguments)
{
    private static readonly (string Name, Effect Kind)[] s_commands =
    [
        ("HPEXPIREAT", Effect.SetsFieldTtl), ("HSETEX", Effect.ReadsFieldAndSetsTtl), ("HPERSIST", Effect.RemovesFieldTtl),
        ("HINCRBY", Effect.ReadsField), ("SORT", Effect.ReadsField),
        ("TS.INCRBY", Effect.AddsSample), ("TS.DECRBY", Effect.AddsSample),
    ];

    public enum Effect
    {
        SetsFieldTtl,
        ReadsField,
        ReadsFieldAndSetsTtl,
        RemovesFieldTtl,
        AddsSample,
    }

    /// <summary>Keeps no argument of any other command, because a value can be very large.</summary>
    public static ArgumentLimit LimitOf(ReadOnlySpan<byte> name) => EffectOf(name) switch
    {
        null => new(Count: 0),
        Effect.RemovesFieldTtl or Effect.AddsSample => new(Count: int.MaxValue),
        _ => new(Count: 1),
    };

    /// <summary>Copies a command that was scanned with <see cref="LimitOf"/>. Returns null if the clock cannot affect it.</summary>
    public static ClockCommand? Of(ScannedCommand command)
    {
        if (command.KeptArguments == 0 || EffectOf(command.Name) is not { } kind)
            return null;
        var arguments = new List<byte[]>(command.KeptArguments);
        for (var index = 0; index < command.KeptArguments; index++)
            arguments.Add(command.Argument(index).ToArray());
        return new(command.Start, kind, arguments);
    }

    private static Effect? EffectOf(ReadOnlySpan<byte> name)
    {
        foreach (var (known, kind) in s_commands)
        {
            if (name.Length == known.Length && Ascii.Equals(name, known))
                return kind;
        }

        return null;
    }
}

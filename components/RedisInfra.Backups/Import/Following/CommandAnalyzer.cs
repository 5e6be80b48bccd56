namespace RedisInfra.Backups;

/// <summary>Turns replicated commands into changes of the deployment's keys, and decides which commands can be replayed.</summary>
internal sealed class CommandAnalyzer(SourceDeployment source, KeyPositions keyPositions)
{
    private readonly int _major = source.Version.Number.Major;

    /// <summary>Returns the deployment's number for a database of the source, or null if that database is not imported.</summary>
    public int? Map(int database) => source.Settings.Database switch
    {
        null => database,
        var only => only == database ? 0 : null,
    };

    /// <summary>Returns null if the command changes no imported key.</summary>
    public async ValueTask<KeyChange?> AnalyzeAsync(ReplicatedCommand command, int database)
    {
        var words = command.Words;
        switch (command.Name)
        {
            // Function libraries are copied at the end.
            case "PING" or "REPLCONF" or "MULTI" or "EXEC" or "PUBLISH" or "SPUBLISH" or "SCRIPT" or "FUNCTION":
                return null;
            case "RESTORE-ASKING":
                throw ServerSource.SlotsMoved(source.Settings);
            case "RESTORE" when BoundaryElements.AreIn(new(database, words[1], ExpiresAt: null, words[3])):
                return CopyOf(command, (database, words[1]));
            case "EVAL" or "EVALSHA":
                throw ScriptReplication.Met(source);
            case "MOVE":
                return CopyOf(command, (database, words[1]), (command.NumberAt(2), words[1]));
            case "COPY" when Enumerable.Range(3, words.Length - 3).LastOrDefault(index => command.Has(index, "DB")) is > 0 and var option:
                return CopyOf(command, (command.NumberAt(option + 1), words[2]));
        }

        if (Map(database) is not { } mapped || await keyPositions.FindAsync(command) is not [_, ..] positions)
            return null;
        var change = OldStream.Adapt(KeyChange.Of(command, mapped, positions), command, _major);
        var usesMarker = positions.Exists(position => RestoreMarker.Is(words[position]));
        return usesMarker || MayReadOtherKeys(command) ? new(change.Name, change.Keys, Arguments: null) : change;
    }

    private static bool MayReadOtherKeys(ReplicatedCommand command) =>
        command.Name is "SORT" && command.Words.Skip(2).Any(word => word.Contains((byte)'*'));

    private KeyChange? CopyOf(ReplicatedCommand command, params (int Database, byte[] Name)[] keys)
    {
        var imported = keys.Where(key => Map(key.Database) is not null).Select(key => new DatabaseKey(Map(key.Database)!.Value, key.Name));
        return imported.ToArray() is [_, ..] changed ? new(command.Name, changed, Arguments: null) : null;
    }
}

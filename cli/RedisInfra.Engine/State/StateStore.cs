using System.Buffers;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using RedisInfra.Engine.Secrets;
using RedisInfra.Verification;

namespace RedisInfra.Engine.State;

/// <summary>
/// A stack's state, locked for this run. Each change is appended to the journal before it takes effect.
/// Compaction writes the whole state as a snapshot, so a run of n operations writes n lines instead of n snapshots.
/// </summary>
internal sealed class StateStore : IDisposable
{
    private readonly StatePaths _paths;
    private readonly string _project;
    private readonly string? _salt;
    private readonly StackLock _lock;
    private readonly StateFormat _format;
    private readonly Action _beforeWrite;
    private readonly Lock _changing = new();
    private Journal? _journal;
    private long _generation;

    private StateStore(
        StatePaths paths, string project, string? salt, StackLock held, StateFormat format, LoadedState loaded, Action beforeWrite)
    {
        (_paths, _project, _salt, _lock, _format, _beforeWrite) = (paths, project, salt, held, format, beforeWrite);
        (State, _generation) = (loaded.State, loaded.Generation);
        if (loaded.Generation == 0 || loaded.Journaled || loaded.WrittenAs != paths || !string.Equals(loaded.Salt, salt, StringComparison.Ordinal))
            Compact();
        else
            StartJournal();
    }

    public StackState State { get; }

    /// <param name="salt">The stack's <c>encryptionsalt</c>; null without a passphrase.</param>
    /// <param name="beforeWrite">Called before each write, so that tests can simulate a crash there.</param>
    /// <param name="earlier">A state that was read before the lock was taken. The caller must no longer use it.</param>
    /// <exception cref="CommandException">Another run holds the stack, or its state can't be used.</exception>
    public static StateStore Open(
        StatePaths paths, string project, string? salt, Passphrases passphrases, Action? beforeWrite = null, LoadedState? earlier = null)
    {
        var held = StackLock.Take(paths.Directory, paths.Stack);
        try
        {
            var loaded = new StateReader(paths, project, passphrases).Read(earlier);
            var formatWithSameKey = loaded.Salt == salt ? loaded.Format : null;
            var format = formatWithSameKey ?? new StateFormat(new StateKeys(paths, passphrases).OpenOrCreate(salt));
            return new(paths, project, salt, held, format, loaded, beforeWrite ?? (() => { }));
        }
        catch
        {
            held.Dispose();
            throw;
        }
    }

    /// <summary>Saves and removes resources atomically, even across a crash.</summary>
    public void Change(IEnumerable<ResourceState> put, params IEnumerable<ResourceState> remove)
    {
        lock (_changing)
        {
            var (resources, gone) = (put.ToList(), remove.Select(r => r.Number).ToList());
            Append(new()
            {
                ["put"] = new JsonArray([.. resources.Select(_format.Write)]),
                ["remove"] = new JsonArray([.. gone.Select(n => JsonValue.Create(n))]),
            });
            resources.ForEach(State.Put);
            gone.ForEach(State.Remove);
        }
    }

    public void Put(ResourceState resource) => Change([resource]);

    /// <summary>Reads from the state under the lock that guards changes.</summary>
    public T Query<T>(Func<StackState, T> query)
    {
        lock (_changing)
            return query(State);
    }

    public void SetOutputs(StackOutputs outputs)
    {
        lock (_changing)
        {
            Append(new() { ["outputs"] = _format.Write(outputs) });
            State.Outputs = outputs;
        }
    }

    /// <summary>Clears the outputs and the drill journal, after all nodes were deleted.</summary>
    public void ClearOutputs()
    {
        SetOutputs(StackOutputs.None);
        DrillFile.Delete(_paths.Directory, _paths.Stack);
    }

    public void SetCounts(JsonObject counts) => SetSection("counts", State.Counts, counts, () => State.Counts = counts);

    public void SetDrills(JsonObject drills) => SetSection("drills", State.Drills, drills, () => State.Drills = drills);

    /// <summary>Completes when all changes so far would survive a power loss.</summary>
    public Task FlushAsync()
    {
        _beforeWrite();
        return _journal!.FlushAsync();
    }

    /// <summary>Assigns each resource its wave, and saves a snapshot if any wave changed.</summary>
    public void Renumber(Func<ResourceState, int> wave)
    {
        lock (_changing)
        {
            var moved = State.Resources.Select(r => r with { Wave = wave(r) }).Where(r => r.Wave != State.Find(r.Number)!.Wave).ToList();
            moved.ForEach(State.Put);
            if (moved.Count > 0)
                Compact();
        }
    }

    /// <summary>Compacts the journal into a new snapshot, unless the journal is empty.</summary>
    public void Close()
    {
        lock (_changing)
        {
            if (!_journal!.IsEmpty)
                Compact();
        }
    }

    /// <summary>Deletes all of the stack's state files, including its key.</summary>
    public void Delete()
    {
        _beforeWrite();
        _journal?.Dispose();
        File.Delete(_paths.Journal);
        PrivateFile.Delete(_paths.Snapshot);
        PrivateFile.Delete(_paths.Backup);
        PrivateFile.Delete(_paths.Key);
        DrillFile.Delete(_paths.Directory, _paths.Stack);
        PrivateFile.Delete(_paths.SwitchoverCostsFile);
        _lock.Delete();
        foreach (var directory in Directory.EnumerateDirectories(_paths.Directory).ToList())
            PrivateFile.DeleteEmpty(directory);
        GitIgnore.DeleteIfUnused(_paths.Directory);
    }

    public void Dispose()
    {
        _journal?.Dispose();
        _lock.Dispose();
    }

    private void SetSection(string name, JsonObject current, JsonObject next, Action apply)
    {
        lock (_changing)
        {
            if (JsonNode.DeepEquals(current, next))
                return;
            Append(new() { [name] = next.DeepClone() });
            apply();
        }
    }

    private void Append(JsonObject line)
    {
        _beforeWrite();
        _journal!.Append(line);
    }

    private void Compact()
    {
        _beforeWrite();
        _generation++;
        var text = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(text, new() { Indented = true, Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping }))
            Snapshot().WriteTo(writer);
        var content = text.WrittenSpan;
        PrivateFile.Replace(_paths.Snapshot, content);
        _beforeWrite();
        StartJournal();
        PrivateFile.Replace(_paths.Backup, content);
    }

    private void StartJournal()
    {
        _journal?.Dispose();
        _journal = Journal.Create(_paths.Journal, _generation);
    }

    private JsonObject Snapshot() => new()
    {
        ["schema"] = StateFormat.Schema,
        ["project"] = _project,
        ["stack"] = _paths.Stack,
        ["directory"] = _paths.Directory,
        ["generation"] = _generation,
        ["salt"] = _salt,
        ["check"] = _format.WriteKeyCheck(),
        ["outputs"] = _format.Write(State.Outputs),
        ["counts"] = State.Counts.DeepClone(),
        ["drills"] = State.Drills.DeepClone(),
        ["resources"] = new JsonArray([.. State.Resources.OrderBy(r => r.Number).Select(_format.Write)]),
    };
}

using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using RedisInfra.Engine.Secrets;

namespace RedisInfra.Engine.State;

/// <summary>Reads a stack's state without changing it. Damage is reported, never repaired by guessing.</summary>
internal sealed class StateReader(StatePaths paths, string project, Passphrases passphrases)
{
    /// <param name="earlier">An earlier result that has not been modified. It is returned if the files are unchanged.</param>
    /// <exception cref="CommandException">The state is damaged, of an unknown version, or encrypted with another key.</exception>
    public LoadedState Read(LoadedState? earlier = null)
    {
        // Readers hold no lock. The files are consistent at every moment, but another run may write between two reads, so retry.
        const int Retries = 2;
        StateFiles? previous = null;
        for (var retriesLeft = Retries; ; retriesLeft--)
        {
            try
            {
                var files = new StateFiles(paths);
                // Only an error that repeats on unchanged files is real.
                if (!files.HaveSameContents(previous))
                    retriesLeft = Retries;
                previous = files;
                return files.HaveSameContents(earlier?.Files) ? earlier! : Parse(files);
            }
            catch (UnauthorizedAccessException e)
            {
                throw CommandException.Failed("state-unreadable", $"the state can't be read: {e.Message}");
            }
            catch (Exception e) when (retriesLeft > 0 && e is IOException or CommandException { ExitCode: ExitCodes.Failed })
            {
                // Read the files again.
            }
        }
    }

    private LoadedState Parse(StateFiles files)
    {
        var (journal, state) = (files.Journal, new StackState());
        if (files.Snapshot is null)
        {
            return journal is not null
                ? throw CommandException.Failed("state-missing", $"{paths.Snapshot}: missing, but {paths.Journal} depends on it: {RestoreAdvice()}")
                : new(state, null, 0, false);
        }

        try
        {
            var snapshot = JsonNode.Parse(new MemoryStream(files.Snapshot)) as JsonObject ?? throw new JsonException("not a JSON object");
            CheckHeader(snapshot, paths.Snapshot);
            var salt = (string?)snapshot["salt"];
            var format = new StateFormat(new StateKeys(paths, passphrases).Open(salt));
            if (!format.MatchesKeyCheck(snapshot["check"]))
                throw CommandException.Failed("state-key-mismatch", $"{paths.Snapshot}: {paths.Key} is not the key that it was encrypted with: restore the correct key file");
            var generation = StateFormat.Required<long>(snapshot, "generation");
            foreach (var node in snapshot["resources"] as JsonArray ?? throw new JsonException("'resources' is missing"))
                state.Put(format.ReadResource(node!));
            if (snapshot["outputs"] is { } outputs)
                state.Outputs = format.ReadOutputs(outputs);
            state.Counts = snapshot["counts"]?.DeepClone() as JsonObject ?? [];
            state.Drills = snapshot["drills"]?.DeepClone() as JsonObject ?? [];
            var journaled = journal is not null && new JournalReader(paths.Journal, format).Replay(journal, state, generation);
            var writtenAs = (string?)snapshot["directory"] is { } directory ? new StatePaths(directory, StateFormat.Required<string>(snapshot, "stack")) : null;
            return new(state, salt, generation, journaled) { Format = format, Files = files, WrittenAs = writtenAs };
        }
        catch (Exception e) when (e is JsonException or FormatException or InvalidOperationException or DecoderFallbackException)
        {
            throw CommandException.Failed("state-damaged", $"{paths.Snapshot}: damaged: {e.Message.ReplaceLineEndings(" ")}: {RestoreAdvice()}");
        }
    }

    private void CheckHeader(JsonObject snapshot, string path)
    {
        var schema = StateFormat.Required<int>(snapshot, "schema");
        if (schema != StateFormat.Schema)
            throw CommandException.Failed("state-version", $"{path}: schema {schema}: this version of redisinfra reads schema {StateFormat.Schema}: use the version that wrote it");
        var owner = StateFormat.Required<string>(snapshot, "project");
        if (!string.Equals(owner, project, StringComparison.Ordinal))
        {
            throw CommandException.Failed(
                "state-of-other-project",
                $"{path}: belongs to project '{owner}', not '{project}'. If you renamed the project, set `name: {owner}` in Pulumi.yaml again. "
                + $"If this folder is a copy for a new project, delete its copies of {StateFolder.Name}/{paths.Stack}.* and {LocalAccess.DefaultDirectory}/{paths.Stack}");
        }
    }

    private string RestoreAdvice() => File.Exists(paths.Backup)
        ? $"nothing was changed; restore the copy in {paths.Backup} with `cp {paths.Backup} {paths.Snapshot}`"
        : "nothing was changed; restore the file from a backup";
}

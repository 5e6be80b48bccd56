using System.Text.Json;
using System.Text.Json.Nodes;

namespace RedisInfra.Engine.State;

/// <summary>Replays a journal onto a state. It ignores a last line that a crash left incomplete.</summary>
internal sealed class JournalReader(string path, StateFormat format)
{
    /// <summary>Applies the journal's changes, and returns whether there were any.</summary>
    /// <exception cref="CommandException">A line other than the last is damaged.</exception>
    public bool Replay(string text, StackState state, long generation)
    {
        var lines = text.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        var replayed = false;
        for (var i = 0; i < lines.Length; i++)
        {
            try
            {
                var line = JsonNode.Parse(lines[i])!;
                if (i == 0)
                {
                    // This journal is already part of the snapshot. A crash prevented its removal.
                    if (StateFormat.Required<long>(line, "generation") < generation)
                        return false;
                    CheckGeneration(line, generation);
                    continue;
                }

                Apply(state, line);
                replayed = true;
            }
            catch (Exception e) when (e is JsonException or InvalidOperationException or FormatException)
            {
                if (i < lines.Length - 1)
                    throw CommandException.Failed("state-damaged", $"{path}:{i + 1}: damaged: {e.Message.ReplaceLineEndings(" ")}: nothing was changed; restore the file from a backup");
            }
        }

        return replayed;
    }

    private void CheckGeneration(JsonNode header, long generation)
    {
        var found = StateFormat.Required<long>(header, "generation");
        if (found != generation)
            throw CommandException.Failed("state-outdated", $"{path}: continues from generation {found} of the state, but the snapshot is generation {generation}: nothing was changed; restore the newer snapshot");
    }

    private void Apply(StackState state, JsonNode line)
    {
        var put = (line["put"] as JsonArray ?? []).Select(n => format.ReadResource(n!)).ToList();
        var outputs = line["outputs"] is { } node ? format.ReadOutputs(node) : null;
        put.ForEach(state.Put);
        foreach (var number in line["remove"] as JsonArray ?? [])
            state.Remove((long)number!);
        state.Outputs = outputs ?? state.Outputs;
        state.Counts = line["counts"]?.DeepClone() as JsonObject ?? state.Counts;
        state.Drills = line["drills"]?.DeepClone() as JsonObject ?? state.Drills;
    }
}

using System.Text.Json;
using System.Text.Json.Nodes;
using RedisInfra.Engine.Core;
using RedisInfra.Engine.State;
using RedisInfra.Topology;

namespace RedisInfra.Engine.Verifying;

/// <summary>The <see cref="DrillSchedule"/> of each deployment in a plan, from the histories in the embedded state.</summary>
internal sealed class StackDrills
{
    private readonly SortedDictionary<string, DrillSchedule> _schedules = new(StringComparer.Ordinal);

    /// <param name="wholeStack">Whether any change counts as a change of every deployment.</param>
    /// <exception cref="CommandException">A history in the state is damaged.</exception>
    public StackDrills(
        PreflightRequest request, Plan plan, StackState state, VerificationRequest configured, bool skips, bool wholeStack)
    {
        // The plan says what changes in a deployment, so the revision covers only what is to be run.
        var revision = string.Join(' ', [.. configured.Drills.Select(WireName.Of), .. configured.Workloads.Keys.Select(WireName.Of)]);
        var planned = request.Deployments.Select(next => next.Name).ToList();
        var known = planned.Concat(request.Memory!.Deployments.Select(running => running.Name)).ToHashSet(StringComparer.Ordinal);
        var owners = plan.Changes.Select(change => PrefixesOf(change.Resource.Name).Where(known.Contains).ToList()).ToList();
        var changed = owners.SelectMany(names => names).ToHashSet(StringComparer.Ordinal);
        var changesAll = owners.Exists(names => wholeStack || names.Count == 0);
        foreach (var name in planned)
        {
            // An earlier release stored no history, and an upgrade alone must not fail a deployment over.
            var isChanged = changesAll || changed.Contains(name);
            var last = isChanged ? null : Read(state, name) ?? new(revision);
            _schedules[name] = new(name, revision, last, configured) { Skips = skips };
        }
    }

    /// <summary>Returns null for a deployment that the stack file no longer has.</summary>
    public DrillSchedule? Of(string deployment) => _schedules.GetValueOrDefault(deployment);

    public JsonObject Write(Func<DrillSchedule, DrillHistory> historyOf) =>
        new(_schedules.Select(each => KeyValuePair.Create(each.Key, JsonNode.Parse(historyOf(each.Value).ToJson()))));

    // A resource's name starts with that of its deployment. Any other resource is shared.
    private static IEnumerable<string> PrefixesOf(string resource) =>
        from character in $"{resource}-".Index() where character.Item == '-' select resource[..character.Index];

    private static DrillHistory? Read(StackState state, string deployment)
    {
        try
        {
            return state.Drills[deployment] is { } stored ? DrillHistory.FromJson(stored.ToJsonString()) : null;
        }
        catch (JsonException e)
        {
            throw CommandException.Failed("state-damaged", $"the drill history in the state is damaged: {e.Message}");
        }
    }
}

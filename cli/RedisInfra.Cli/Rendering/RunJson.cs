using System.Text.Json;
using System.Text.Json.Nodes;
using RedisInfra.Engine.Core;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Rendering;

/// <summary>Formats plans and update results as JSON.</summary>
internal static class RunJson
{
    public const int Schema = 1;

    private static readonly JsonSerializerOptions s_indented = new()
    {
        WriteIndented = true,
        NewLine = "\n",
        Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public static JsonObject Of(string stack, Plan plan) => new()
    {
        ["schema"] = Schema,
        ["stack"] = stack,
        ["changes"] = plan.Changes.Count(),
        ["operations"] = Operations(plan.Operations),
    };

    public static JsonObject Of(string stack, Outcome outcome) => new()
    {
        ["schema"] = Schema,
        ["stack"] = stack,
        ["succeeded"] = outcome.Succeeded,
        ["interrupted"] = outcome.Interrupted,
        ["operations"] = Operations(outcome.Done),
        ["failures"] = Strings(outcome.Failures.Select(f => f.ToString()).Order(StringComparer.Ordinal)),
    };

    /// <summary>Formats a plan's impact on each deployment.</summary>
    public static JsonArray Of(IEnumerable<ChangeImpact> changes) => new([.. changes.Select(change => new JsonObject
    {
        ["name"] = change.Deployment,
        ["settings"] = new JsonArray([.. change.Settings.Select(s => new JsonObject { ["path"] = s.Path, ["from"] = s.From, ["to"] = s.To })]),
        ["nodes"] = new JsonArray([.. change.Nodes.Select(n => new JsonObject { ["name"] = n.Node, ["fate"] = WireName.Of(n.Action) })]),
        ["handovers"] = change.Switchovers,
        ["handoverMs"] = change.SwitchoverMs,
        ["interrupts"] = change.Interrupts,
        ["lockouts"] = new JsonArray([.. change.Access.Lockouts.Select(lockout => Of(lockout, change.Access.Connected))]),
        ["data"] = WireName.Of(change.Data),
        ["outline"] = JsonSerializer.SerializeToNode(change.Outline, JsonSerializerOptions.Web),
        ["drills"] = Strings(change.Drills.Kinds.Select(WireName.Of)),
    })]);

    public static string Text(JsonNode json) => json.ToJsonString(s_indented);

    private static JsonObject Of(Lockout lockout, ConnectedApplications? connected) => new()
    {
        ["user"] = lockout.User,
        ["cause"] = lockout.Cause,
        ["connected"] = connected is null ? null : new JsonArray([.. connected.Groups.Where(lockout.Concerns).Select(Of)]),
    };

    private static JsonObject Of(ClientGroup clients) => new()
    {
        ["name"] = clients.Name,
        ["user"] = clients.User,
        ["address"] = clients.Address,
        ["pod"] = clients.Pod,
        ["connections"] = clients.Connections,
    };

    private static JsonArray Operations(IEnumerable<Operation> operations) => new([.. Operation.Sorted(operations).Select(o => new JsonObject
    {
        ["operation"] = DisplayText.Of(o.Kind),
        ["type"] = o.Resource.Type,
        ["name"] = o.Resource.Name,
        ["changed"] = Strings(o.Changed.Order(StringComparer.Ordinal)),
        ["losesData"] = o.LosesData,
        ["differences"] = Strings(o.Difference?.Split('\n') ?? []),
    })]);

    private static JsonArray Strings(IEnumerable<string> texts) => new([.. texts.Select(text => JsonValue.Create(text))]);
}

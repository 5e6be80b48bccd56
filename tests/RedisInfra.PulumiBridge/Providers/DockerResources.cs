using System.Text.Json.Nodes;
using RedisInfra.PulumiBridge.Rpc;

namespace RedisInfra.PulumiBridge.Providers;

/// <summary>A resource of the Docker provider. Like Terraform, it compares new inputs with the refreshed state, and sets without regard to order.</summary>
internal abstract class DockerResource : ResourceDouble
{
    private static readonly string[] s_sets = ["envs", "ipamConfigs", "labels", "networksAdvanced", "securityOpts", "ulimits", "uploads", "volumes"];

    protected virtual string[] UpdatedInPlace => [];

    public override DiffResponse Diff(JsonObject oldInputs, Operation operation)
    {
        var diff = PropertyChanges.Between(Sorted(InputsIn(operation.State)), Sorted(operation.Inputs), (name, _) => !UpdatedInPlace.Contains(name));
        diff.DeleteBeforeReplace = this is DockerContainer || (this is not DockerImage && !diff.Diffs.Contains("name"));
        return diff;
    }

    public override JsonObject PreviewUpdate(Operation operation) =>
        operation.Inputs.With(new(Computed.Select(name => KeyValuePair.Create(name, operation.State[name]?.DeepClone()))));

    protected static Dictionary<string, string?> LabelsOf(JsonObject inputs) =>
        inputs.Items("labels").ToDictionary(label => (string)label["label"]!, label => (string?)label["value"]);

    private static JsonObject Sorted(JsonObject properties) => properties.With(new(s_sets.Where(name => properties[name] is JsonArray).Select(name =>
        KeyValuePair.Create<string, JsonNode?>(name, new JsonArray([.. properties.Items(name).OrderBy(item => item.ToJsonString(), StringComparer.Ordinal).Select(item => item.DeepClone())])))));
}

/// <summary><c>docker.RemoteImage</c> with <c>keepLocally</c>. Unlike the real provider, it never pulls.</summary>
internal sealed class DockerImage(DockerApi docker) : DockerResource
{
    protected override string[] Computed => ["imageId"];

    public override async Task<(string Id, JsonObject State)> CreateAsync(Operation operation) =>
        await ReadAsync(operation with { State = operation.Inputs }) is { } state
            ? ($"{state["imageId"]}{state["name"]}", state)
            : throw new NotSupportedException($"image {operation.Inputs["name"]} is not on this machine, and the test double does not pull");

    public override async Task<JsonObject?> ReadAsync(Operation operation) =>
        await docker.GetAsync($"images/{operation.State["name"]}/json") is { } image ? operation.State.With(new() { ["imageId"] = (string?)image["Id"] }) : null;
}

/// <summary><c>docker.Volume</c>. Creating a volume that exists takes it over.</summary>
internal sealed class DockerVolume(DockerApi docker) : DockerResource
{
    protected override string[] Computed => [];

    public override async Task<(string Id, JsonObject State)> CreateAsync(Operation operation) =>
        ((string)(await docker.PostAsync("volumes/create", new { Name = operation.Inputs["name"], Labels = LabelsOf(operation.Inputs) }))!["Name"]!, operation.Inputs);

    public override async Task<JsonObject?> ReadAsync(Operation operation) => await docker.GetAsync($"volumes/{operation.Id}") is { } volume
        ? operation.State.With(new()
        {
            ["labels"] = new JsonArray([.. (volume["Labels"] as JsonObject ?? []).Select(label => new JsonObject { ["label"] = label.Key, ["value"] = (string?)label.Value })]),
        })
        : null;

    public override Task DeleteAsync(Operation operation) => docker.DeleteAsync($"volumes/{operation.Id}?force=true", busy: "volume is in use");
}

/// <summary><c>docker.Network</c>. Creating a network whose name is taken fails.</summary>
internal sealed class DockerNetwork(DockerApi docker) : DockerResource
{
    protected override string[] Computed => [];

    public override async Task<(string Id, JsonObject State)> CreateAsync(Operation operation)
    {
        var inputs = operation.Inputs;
        var created = await docker.PostAsync("networks/create", new
        {
            Name = inputs["name"],
            CheckDuplicate = true,
            Driver = inputs["driver"],
            EnableIPv6 = inputs["ipv6"],
            Ipam = new { Config = inputs["ipamConfigs"] },
            Labels = LabelsOf(inputs),
        });
        return ((string)created!["Id"]!, inputs);
    }

    public override async Task<JsonObject?> ReadAsync(Operation operation) => await docker.GetAsync($"networks/{operation.Id}") is null ? null : operation.State;

    public override Task DeleteAsync(Operation operation) => docker.DeleteAsync($"networks/{operation.Id}", busy: "has active endpoints");
}

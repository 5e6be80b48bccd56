using System.Text.Json.Nodes;

namespace RedisInfra.PulumiBridge.Providers;

/// <summary><c>docker.Volume</c>. Creating a volume that exists takes it over.</summary>
internal sealed class DockerVolume(DockerApi docker) : DockerResource
{
    protected override string[] Computed => [];

    public override async Task<(string Id, JsonObject State)> CreateAsync(Operation operation)
    {
        var volume = Fields(("Name", operation.Inputs["name"]), ("Labels", LabelsOf(operation.Inputs)));
        var created = await docker.PostAsync("volumes/create", volume);
        return ((string)created!["Name"]!, operation.Inputs);
    }

    public override async Task<JsonObject?> ReadAsync(Operation operation)
    {
        if (await docker.GetAsync($"volumes/{operation.Id}") is not { } volume)
            return null;
        var labels = (volume["Labels"] as JsonObject ?? []).Select(label => new JsonObject { ["label"] = label.Key, ["value"] = (string?)label.Value });
        return operation.State.With(new() { ["labels"] = new JsonArray([.. labels]) });
    }

    public override Task DeleteAsync(Operation operation) => docker.DeleteAsync($"volumes/{operation.Id}?force=true", busy: "volume is in use");
}

using System.Text.Json.Nodes;

namespace RedisInfra.PulumiBridge.Providers;

/// <summary><c>docker.Network</c>. Creating a network whose name is taken fails.</summary>
internal sealed class DockerNetwork(DockerApi docker) : DockerResource
{
    protected override string[] Computed => [];

    public override async Task<(string Id, JsonObject State)> CreateAsync(Operation operation)
    {
        var inputs = operation.Inputs;
        var created = await docker.PostAsync("networks/create", Fields(
            ("Name", inputs["name"]),
            ("CheckDuplicate", true),
            ("Driver", inputs["driver"]),
            ("EnableIPv6", inputs["ipv6"]),
            ("IPAM", Fields(("Config", inputs["ipamConfigs"]))),
            ("Labels", LabelsOf(inputs))));
        return ((string)created!["Id"]!, inputs);
    }

    public override async Task<JsonObject?> ReadAsync(Operation operation) =>
        await docker.GetAsync($"networks/{operation.Id}") is null ? null : operation.State;

    public override Task DeleteAsync(Operation operation) => docker.DeleteAsync($"networks/{operation.Id}", busy: "has active endpoints");
}

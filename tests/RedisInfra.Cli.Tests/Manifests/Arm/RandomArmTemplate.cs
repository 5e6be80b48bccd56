using System.Globalization;
using System.Text.Json.Nodes;
using FsCheck.Fluent;
using Pulumi;
using Pulumi.Testing;
using RedisInfra.Components;
using RedisInfra.Components.Tests.Azure;
using RedisInfra.Engine.Core;
using RedisInfra.Engine.Handlers;
using RedisInfra.Engine.Manifests;
using RedisInfra.Engine.Manifests.Arm;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Tests.Manifests;

/// <summary>Renders an ARM template of random valid deployments.</summary>
internal static class RandomArmTemplate
{
    public static async Task<JsonObject> TemplateAsync(int count)
    {
        var deployments = ValidDeployments().Take(count).ToList();
        var writer = new ArmWriter();
        var mocks = new RecordingMocks([writer], _ => Task.FromResult<OperationResult?>(null));
        await Deployment.TestAsync(mocks, new TestOptions { ProjectName = "redisinfra", StackName = "test", IsPreview = true }, () =>
        {
            foreach (var (deployment, i) in deployments.Select((d, i) => (d, i)))
            {
                _ = new Redis(string.Create(CultureInfo.InvariantCulture, $"d{i}"), new RedisArgs
                {
                    Topology = deployment.Topology,
                    Settings = deployment.Settings,
                    Platform = WithOwnNetwork(deployment.Platform, i),
                });
            }
        });
        return (JsonObject)JsonNode.Parse(writer.Write([.. mocks.Recorded], withSecrets: false).Files.Single(f => f.Name == ArmWriter.File).Text)!;
    }

    // Gives each deployment its own network, because a network can link only one private DNS zone of a given name.
    private static AzurePlatform WithOwnNetwork(AzurePlatform platform, int i)
    {
        if (platform.Network is not { Subnet: { } subnet } network)
            return platform;
        var ownNetwork = string.Create(CultureInfo.InvariantCulture, $"/virtualNetworks/hub{i}/");
        var ownSubnet = subnet.Value.Replace("/virtualNetworks/hub/", ownNetwork, StringComparison.OrdinalIgnoreCase);
        return platform with { Network = network with { Subnet = ownSubnet } };
    }

    // Skips existing caches, which are not rendered, and repeated group or service names, which would be the same service.
    private static IEnumerable<RandomDeployment> ValidDeployments()
    {
        var taken = new HashSet<string>(StringComparer.OrdinalIgnoreCase);
        while (true)
        {
            foreach (var deployment in RandomDeployment.Arbitrary.Generator.Sample(1_000))
            {
                var (topology, settings, platform) = deployment;
                if (platform is CachePlatform { Existing: not null })
                    continue;
                var isValid = !SettingsRules.Validate(topology, settings).Any() && !platform.Validate(topology, settings).Any();
                if (isValid && TryReserveNames(taken, platform))
                    yield return deployment;
            }
        }
    }

    private static bool TryReserveNames(HashSet<string> taken, AzurePlatform platform)
    {
        string[] own = [$"group {platform.ResourceGroup ?? platform.Name}", $"name {platform.Name}"];
        var named = own.Where(thing => !thing.EndsWith(' ')).ToList();
        return !named.Exists(taken.Contains) && named.TrueForAll(taken.Add);
    }
}

using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using RedisInfra.Operations;

namespace RedisInfra.Components.Tests;

public sealed class DefaultImagesTests
{
    private const string Platforms = "components/RedisInfra.Components/Platforms";

    // Earlier patches run a deleted user's queued commands, or crash on some elements that another version wrote.
    [Fact]
    public void The_default_server_has_the_security_fixes_of_its_line()
    {
        Version[] firstFixed = [new(8, 8, 6), new(8, 10, 5), new(8, 12, 2)];

        Assert.All([new DockerPlatform().Image, new KubernetesPlatform().Image], image =>
        {
            var version = Version.Parse(image.Value.Split(':')[1]);
            var least = Array.Find(firstFixed, line => line.ToString(2) == version.ToString(2)) ?? firstFixed[^1];
            Assert.True(version >= least, $"{image} is older than {least}");
        });
    }

    // Extend this list with each new default. Deployments of every earlier release rely on its entries.
    [Fact]
    public void Every_minor_version_that_was_the_default_keeps_its_patches()
    {
        Assert.Equal(["8.8"], ServerImage.Patches.Select(patch => patch.ToString(2)));
        Assert.Equal(DefaultImages.Server, new DockerPlatform().Image);
    }

    [Fact]
    public void An_image_that_is_set_wins_over_the_deployed_version_even_if_it_is_the_default()
    {
        var deployed = new DeployedServer(new(7, 2, 17));

        Assert.Equal("redis:7.2.17", new DockerPlatform { DeployedServer = deployed }.Image);
        Assert.Equal("docker.io/library/redis:7.2.17", new KubernetesPlatform { DeployedServer = deployed }.Image);
        Assert.Equal(DefaultImages.Server, new DockerPlatform { Image = DefaultImages.Server, DeployedServer = deployed }.Image);
        Assert.Equal(DefaultImages.Server, new KubernetesPlatform { Image = DefaultImages.Server, DeployedServer = deployed }.Image);
    }

    [Fact]
    public void The_gateway_runs_the_documented_image_of_the_required_Node_js()
    {
        var major = Repository.Read(".node-version").Trim();
        var settings = Repository.Read($"{Platforms}/Kubernetes/Settings/ServiceSettings.cs");

        Assert.StartsWith($"node:{major}.", DefaultImages.Gateway, StringComparison.Ordinal);
        Assert.Contains($"Node.js {major} or later", settings, StringComparison.Ordinal);
        Assert.Contains($"<c>{new ServiceSettings().DefaultGatewayImage}</c>", settings, StringComparison.Ordinal);
        Assert.Contains($" node:{major}) ", Repository.Read("tests/images/build.sh"), StringComparison.Ordinal);
    }

    [Fact]
    public void Renovate_finds_every_default()
    {
        var managers = JsonNode.Parse(Repository.Read("renovate.json"))!["customManagers"]!.AsArray();
        var pattern = (string)managers.Single(manager => (string?)manager!["description"] == "Default images")!["matchStrings"]![0]!;

        var found = Regex.Matches(Repository.Read($"{Platforms}/DefaultImages.cs"), pattern, RegexOptions.None, TimeSpan.FromSeconds(10));

        Assert.Equal(
            typeof(DefaultImages).GetFields().Select(field => (string?)field.GetRawConstantValue()),
            found.Select(match => $"{match.Groups["depName"]}:{match.Groups["currentValue"]}"));
    }
}

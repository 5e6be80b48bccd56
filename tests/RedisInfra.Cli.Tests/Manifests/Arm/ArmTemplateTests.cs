using System.Text.Json.Nodes;
using RedisInfra.Engine.Manifests.Arm;
using static RedisInfra.Cli.Tests.Manifests.ArmTemplateReader;

namespace RedisInfra.Cli.Tests.Manifests;

/// <summary>Checks templates against Azure Resource Manager's structural rules. The tests do not deploy them.</summary>
[Runs(Needs.Linux)]
public sealed class ArmTemplateTests : IDisposable
{
    private readonly RenderRig _rig = new();

    [Theory]
    [MemberData(nameof(ArmStacks.Names), MemberType = typeof(ArmStacks))]
    public async Task Each_resource_has_a_valid_API_version_name_and_location(string stack)
    {
        var template = await _rig.TemplateAsync(ArmStacks.Of(stack));
        Assert.Equal("1.0.0.0", (string?)template["contentVersion"]);
        Assert.EndsWith("/subscriptionDeploymentTemplate.json#", (string?)template["$schema"]);
        Assert.NotEmpty(Resources(template));
        Assert.All(Resources(template), r =>
        {
            Assert.Matches("^[0-9]{4}-[0-9]{2}-[0-9]{2}(-preview)?$", (string?)r["apiVersion"]);
            var name = (string)r["name"]!;
            Assert.Equal(TypeOf(r).Count(c => c == '/'), name.StartsWith('[') ? 1 : name.Split('/').Length);
            Assert.DoesNotContain("", name.Split('/'));
            if (NeedsLocation(TypeOf(r)))
                Assert.Contains((string?)r["location"], (string?[])["swedencentral", "global"]);
        });
    }

    [Theory, Runs(Tier.Ci)]
    [MemberData(nameof(ArmStacks.Names), MemberType = typeof(ArmStacks))]
    public async Task The_same_stack_gives_the_same_template_without_leftover_placeholders(string stack)
    {
        await _rig.TemplateAsync(ArmStacks.Of(stack));
        var first = await File.ReadAllTextAsync(_rig["azure/template.json"]);
        await _rig.TemplateAsync(ArmStacks.Of(stack));
        Assert.Equal(first, await File.ReadAllTextAsync(_rig["azure/template.json"]));
        Assert.DoesNotContain('⟦', first);
    }

    [Fact]
    public async Task Secrets_are_parameters_and_are_written_only_when_asked_for()
    {
        var template = await _rig.TemplateAsync(ArmStacks.Everything);
        Assert.Equal("securestring", (string?)template["parameters"]!["queueServiceRedisConfigurationAofStorageConnectionString0"]!["type"]);
        Assert.DoesNotContain("secret-of", await File.ReadAllTextAsync(_rig["azure/template.json"]));
        Assert.False(File.Exists(_rig["azure/parameters.json"]));
        Assert.Empty(Directory.GetFiles(_rig["."], "*.json"));
        MessageAssert.Contains("queueServiceRedisConfigurationAofStorageConnectionString0 ... --with-secrets", _rig.Out);

        await _rig.TemplateAsync(ArmStacks.Everything, "--with-secrets");
        Assert.Contains("secret-of-storage", await File.ReadAllTextAsync(_rig["azure/parameters.json"]));
        Assert.DoesNotContain("secret-of", await File.ReadAllTextAsync(_rig["azure/template.json"]));
        if (!OperatingSystem.IsWindows())
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(_rig["azure/parameters.json"]));
    }

    [Fact]
    public async Task Properties_that_the_provider_flattens_are_nested_as_ARM_expects()
    {
        var resources = Resources(await _rig.TemplateAsync(ArmStacks.Everything)).ToList();
        var cache = resources.Single(r => TypeOf(r) == "Microsoft.Cache/redis");
        Assert.Equal("Premium", (string?)cache["properties"]!["sku"]!["name"]);
        Assert.Equal("[parameters('queueServiceRedisConfigurationAofStorageConnectionString0')]",
            (string?)cache["properties"]!["redisConfiguration"]!["aof-storage-connection-string-0"]);
        Assert.IsType<JsonObject>(cache["identity"]!["userAssignedIdentities"]);
        var service = resources.Single(r => TypeOf(r) == "Microsoft.Cache/redisEnterprise");
        Assert.Equal("Balanced_B3", (string?)service["sku"]!["name"]);
        var members = (JsonArray)resources.Single(r => TypeOf(r) == "Microsoft.Cache/redisEnterprise/databases")["properties"]!["geoReplication"]!["linkedDatabases"]!;
        Assert.Equal($"[concat(resourceId('Microsoft.Cache/redisEnterprise', '{service["name"]}'), '/databases/default')]", (string?)members[0]!["id"]);
    }

    [Fact]
    public async Task A_template_fetches_the_active_key_that_it_exports()
    {
        var secrets = Resources(await _rig.TemplateAsync(ArmStacks.Everything)).Where(r => TypeOf(r) == "Microsoft.KeyVault/vaults/secrets");

        Assert.Collection(
            secrets.Select(secret => (string)secret["properties"]!["value"]!).Order(StringComparer.Ordinal),
            cache => Assert.Matches(@"^\[listKeys\(resourceId\('Microsoft.Cache/redis', 'queue-\w+'\), '2024-11-01'\)\.primaryKey]$", cache),
            managed => Assert.Matches(@"^\[listKeys\(resourceId\('world-\w+-group', 'Microsoft.Cache/redisEnterprise/databases', .*\.secondaryKey]$", managed));
    }

    [Fact]
    public async Task Warnings_go_to_stderr()
    {
        await _rig.TemplateAsync(ArmStacks.Everything);
        MessageAssert.Contains("warning: redisinfra:deployments.queue.platform.kind: ... (R1)", _rig.Error);
        Assert.DoesNotContain("warning:", _rig.Out);
    }

    [Fact]
    public async Task With_Azure_RBAC_the_identity_that_deploys_the_template_administers_the_cluster()
    {
        var resources = Resources(await _rig.TemplateAsync(ArmStacks.Of("prod"))).ToList();

        var role = resources.Single(resource => TypeOf(resource) == "Microsoft.Authorization/roleAssignments");
        Assert.Equal("[deployer().objectId]", (string?)role["properties"]!["principalId"]);
        Assert.StartsWith("[concat('/subscriptions/', subscription().subscriptionId, ", (string?)role["properties"]!["roleDefinitionId"], StringComparison.Ordinal);
        Assert.StartsWith($"[guid({((string)role["scope"]!)[1..^1]}, deployer().objectId, ", (string?)role["name"], StringComparison.Ordinal);
        var cluster = resources.Single(resource => TypeOf(resource) == "Microsoft.ContainerService/managedClusters");
        Assert.True((bool)cluster["properties"]!["disableLocalAccounts"]!);
    }

    [Fact]
    public void Every_mapped_type_exists_in_the_provider() => Assert.All(ArmTypes.All, type =>
    {
        var (module, name) = (type.Key.Split(':')[0], type.Key.Split(':')[1]);
        var found = typeof(Pulumi.AzureNative.Redis.Redis).Assembly.GetTypes().SingleOrDefault(t => t.Name == name && t.IsSubclassOf(typeof(Pulumi.CustomResource))
            && string.Equals(t.Namespace!.Split('.')[^1], module, StringComparison.OrdinalIgnoreCase));
        found ??= name == nameof(Components.PrometheusRuleGroup) ? typeof(Components.PrometheusRuleGroup) : null;
        Assert.NotNull(found);
        Assert.All(type.Value.Names.Where(n => n != "default"), input => Assert.Contains(
            found.Assembly.GetType($"{found.FullName}Args")!.GetProperties(), p => string.Equals(p.Name, input, StringComparison.OrdinalIgnoreCase)));
    });

    public void Dispose() => _rig.Dispose();
}

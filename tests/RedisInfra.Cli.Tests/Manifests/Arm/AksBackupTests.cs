using System.Collections.Immutable;
using System.Text.Json;
using Pulumi;
using Pulumi.Testing;
using RedisInfra.Cli.Tests.Commands;
using RedisInfra.Cli.Tests.Contract;
using RedisInfra.Components;
using RedisInfra.Engine;
using RedisInfra.Engine.Manifests;
using RedisInfra.Stacks;
using RedisInfra.Testing;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Tests.Manifests;

/// <summary>The variants of <c>aks.backups</c>, against mocks. AksTutorialTests runs the ordinary case on the Pulumi engine.</summary>
public sealed class AksBackupTests
{
    private const string Shared = "/subscriptions/0000/resourceGroups/shared/providers";
    private const string Account = $"{Shared}/Microsoft.Storage/storageAccounts/vault";
    private const string Identity = $"identity: {Shared}/Microsoft.ManagedIdentity/userAssignedIdentities/own";
    private const string All = "container deployer group identity pull push registry soft-delete storage writer";
    private const string NewUrl = "https://shopredis.blob.core.windows.net/redis-backups";
    private const string Template = "templates/redisinfra/aks/Pulumi.prod.yaml";

    [Theory]
    [InlineData("assignRoles: true", "", NewUrl)]
    [InlineData("assignRoles: false", "deployer pull push writer", NewUrl)]
    [InlineData("resourceGroup: shared", "group", NewUrl)]
    [InlineData($"storage: {Account}", "group soft-delete storage", "https://vault.blob.core.windows.net/redis-backups")]
    [InlineData($"storage: {Account}/blobServices/default/containers/own", "container group soft-delete storage", "https://vault.blob.core.windows.net/own")]
    [InlineData($"registry: {Shared}/Microsoft.ContainerRegistry/registries/own", "registry", NewUrl)]
    [InlineData("registry: own.azurecr.io", "pull push registry", NewUrl)]
    [InlineData(Identity, "identity", NewUrl)]
    [InlineData("deployerHasRoles: true", "deployer push", NewUrl)]
    public async Task Each_resource_can_be_an_existing_one(string setting, string leftOut, string url)
    {
        const string Prefix = "aks-backups-";
        var program = await RecordedProgram.RunAsync(Stack($"name: shopredis, {setting}"));

        var created = program.Resources.Select(r => r.Name!).Where(name => name.StartsWith(Prefix, StringComparison.Ordinal));
        Assert.Equal(All.Split(' ').Except(leftOut.Split(' ')), created.Select(name => name[Prefix.Length..]).Order(StringComparer.Ordinal));
        Assert.Contains(url, Inputs(program.Resources, "CronJob"), StringComparison.Ordinal);
        Assert.Contains("RedisBackupFailed", Inputs(program.Resources, "PrometheusRuleGroup"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("name: shopredis", "backup: { schedule: '0 * * * *' }", "0 * * * *", true)]
    [InlineData("assignRoles: true", "backup: { schedule: '0 * * * *' }", null, true)]
    [InlineData("name: shopredis", "backup: { because: only a cache }", null, false)]
    [InlineData("name: shopredis", "waivers: { backup: only a cache }", null, false)]
    [InlineData("name: shopredis", "backup: { schedule: '0 1 * * *', to: { pvc: own } }", "0 1 * * *", false)]
    [InlineData($"name: shopredis, {Identity}", "platform: { backupServiceAccount: own }", "0 3 * * *", false)]
    public async Task A_deployments_own_settings_win(string backups, string deployment, string? schedule, bool isFederated)
    {
        var program = await RecordedProgram.RunAsync(Stack(backups, deployment));

        var cronJob = Inputs(program.Resources, "CronJob");
        Assert.Equal(schedule, cronJob.Length == 0 ? null : JsonElement.Parse(cronJob).GetProperty("spec").GetProperty("schedule").GetString());
        Assert.Equal(isFederated, Inputs(program.Resources, "FederatedIdentityCredential").Length > 0);
    }

    [Theory]
    [InlineData("northeurope", "shopredis-backups")]
    [InlineData("westeurope", "redis-group")]
    public async Task The_storage_and_the_registry_are_in_the_region_of_the_backups(string location, string registryGroup)
    {
        var program = await RecordedProgram.RunAsync(Stack($"name: shopredis, location: {location}"));

        object Input(string resource, string name) => program.Resources.Single(r => r.Name == $"aks-backups-{resource}").Inputs[name];
        Assert.All(["group", "storage", "registry"], resource => Assert.Equal(location, Input(resource, "location")));
        Assert.Equal(registryGroup, Input("registry", "resourceGroupName"));
    }

    [Theory]
    [InlineData("assignRoles: true", "aks-backups-storage")]
    [InlineData($"storage: {Account}", Account)]
    [InlineData($"storage: {Account}/blobServices/default/containers/own", Account)]
    public async Task The_lock_is_on_the_account(string setting, string account)
    {
        var program = await RecordedProgram.RunAsync(Stack($"lock: true, {setting}"));

        var accountLock = program.Resources.Single(r => r.Name == "aks-backups-lock").Inputs;
        Assert.Equal("CanNotDelete", accountLock["level"]);
        Assert.Matches($@"{account}(.id)?\z", (string)accountLock["scope"]);
    }

    [Fact]
    public async Task The_first_backup_runs_the_pod_of_the_schedule()
    {
        var program = await RecordedProgram.RunAsync(Stack("name: shopredis"));

        var scheduled = JsonElement.Parse(Inputs(program.Resources, "CronJob")).GetProperty("spec").GetProperty("jobTemplate").GetProperty("spec");
        var first = JsonElement.Parse(Inputs(program.Resources.Where(r => r.Name == "cache-backup"), "Job")).GetProperty("spec");
        Assert.True(JsonElement.DeepEquals(scheduled.GetProperty("template"), first.GetProperty("template")));
        Assert.True(first.GetProperty("backoffLimit").GetDouble() > scheduled.GetProperty("backoffLimit").GetDouble());
    }

    [Fact]
    public async Task The_documented_private_stack_creates_nothing_with_an_endpoint()
    {
        var section = Repository.Read("docs/how-to/aks.md").Split("\n## Use a private ")[1];
        var config = YamlFile.Parse(section.Split("```yaml\n")[1].Split("```")[0].Replace("redisinfra:", "", StringComparison.Ordinal), "stack");

        var program = await RecordedProgram.RunAsync(config["config"]!.ToJsonString());

        var ofAzure = program.Resources.Where(r => r.Type!.StartsWith("azure-native:", StringComparison.Ordinal)).Select(r => r.Type!.Split(':')[^1]);
        Assert.Equal(["FederatedIdentityCredential", "RoleAssignment", "UserAssignedIdentity"], ofAzure.Distinct().Order(StringComparer.Ordinal));
        var objects = Inputs(program.Resources, "StatefulSet") + Inputs(program.Resources, "Deployment") + Inputs(program.Resources, "Job");
        Assert.Contains("https://corpbackups.blob.core.windows.net/redis", objects, StringComparison.Ordinal);
        Assert.DoesNotContain("docker.io", objects, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_existing_ServiceAccount_needs_its_identity()
    {
        var error = await Record.ExceptionAsync(() => RecordedProgram.RunAsync(Stack("name: shopredis", "platform: { backupServiceAccount: own }")));
        Assert.NotNull(error);
        MessageAssert.Contains("aks.backups.identity ... [missing]", error.Message);
    }

    [Fact]
    public async Task A_program_connects_its_own_component_to_an_existing_cluster()
    {
        var mocks = new RecordingMocks();

        await Deployment.TestAsync(mocks, new TestOptions { IsPreview = false }, DefineOnExistingCluster);

        Assert.Contains(NewUrl, Inputs(mocks.Resources, "CronJob"), StringComparison.Ordinal);
        Assert.Contains("system:serviceaccount:shop:backups", Inputs(mocks.Resources, "FederatedIdentityCredential"), StringComparison.Ordinal);
        Assert.Contains("principal-of-kubelet", Inputs(mocks.Resources, "RoleAssignment"), StringComparison.Ordinal);
        Assert.Contains(@"namespace=\u0022shop\u0022", Inputs(mocks.Resources, "PrometheusRuleGroup"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_existing_cluster_without_workload_identity_is_refused()
    {
        var error = await Record.ExceptionAsync(
            () => Deployment.TestAsync(new WithoutWorkloadIdentity(), new TestOptions { IsPreview = true }, DefineOnExistingCluster));
        Assert.NotNull(error);
        MessageAssert.Contains("--enable-workload-identity ... [cluster-feature-missing]", error.Message);
    }

    [Fact]
    public async Task A_rendering_is_refused()
    {
        using var rig = new RenderRig();
        Assert.Equal(2, await rig.RunAsync(Repository.Read(Template)));
        MessageAssert.Contains("aks.backups.enabled: true ... [backups-need-pulumi]", rig.Error);
    }

    [Fact, Runs(Needs.Linux)]
    public async Task The_registry_is_found_in_the_outputs_and_afterwards_in_the_stack_file()
    {
        using var scratch = new Scratch();
        using var pulumi = new FakePulumi();
        scratch.Write("Pulumi.prod.yaml", Repository.Read(Template));
        var services = ProgramSession.ServicesIn(scratch.Path) with { Environment = name => name == "PATH" ? pulumi.Directory : null };
        var session = new ProgramSession(services, ProjectFile.New(scratch.Path), "prod", TextWriter.Null);
        Assert.Equal("no-registry", (await Assert.ThrowsAsync<CommandException>(() => AksRegistry.FindAsync(session, CancellationToken.None))).Code);

        pulumi.Prints("output", """{ "backups": { "name": "shopredis" } }""");
        var (repository, edits) = await AksRegistry.FindAsync(session, CancellationToken.None);
        StackEditor.SetAll(session.Project, "prod", [.. edits, .. VerifierImageSetting.EditsFor(session.Project, "prod", $"{repository}:1")]);

        pulumi.Fails("the stack is gone");
        Assert.Equal("shopredis.azurecr.io/redis-verifier", (await AksRegistry.FindAsync(session, CancellationToken.None)).Repository);
        Assert.Equal(NewUrl, session.ReadSettings().Config.Deployments[0].Settings.Backup.To?.AzureBlob);

        // This is how `drift` computes the objects.
        using var engine = session.CreateEngine();
        session.ReadSettings().File.Export();
        Assert.Contains(await engine.RecordAsync(session.Run, store: null, ManifestWriters.All), r => r.Key.Type.EndsWith(":CronJob", StringComparison.Ordinal));
    }

    [Fact]
    public async Task An_existing_registry_has_its_own_host_and_roles()
    {
        var registry = $"/subscriptions/{Guid.Empty}/resourceGroups/shared/providers/Microsoft.ContainerRegistry/registries/own";
        var mocks = new RecordingMocks();

        var program = await RecordedProgram.RunAsync(
            Stack($"name: shopredis, registry: {registry}, registryHasAbac: true"), new WithHashedRegistry(mocks), mocks.Resources, preview: false);

        MessageAssert.Contains("own-e7ggejfuhzhgedc8.azurecr.io/redis-verifier", program.Outputs.ToJsonString());
        MessageAssert.Contains("b93aa761 ... 2a1e307c", Inputs(program.Resources, "RoleAssignment"));
    }

    [Fact]
    public async Task The_archiver_gets_its_days_and_its_metrics_port()
    {
        var program = await RecordedProgram.RunAsync(Stack("name: shopredis", "backup: { continuous: true, archiveDays: 3, metricsPort: 9122 }"));

        MessageAssert.Contains("--stack ... --days=3 ... --metrics-port=9122", Inputs(program.Resources, "Deployment"));
        MessageAssert.Contains("9122", Inputs(program.Resources, "NetworkPolicy"));
    }

    private static void DefineOnExistingCluster()
    {
        var settings = new AksSettings
        {
            Existing = true,
            ResourceGroup = Output.Create("shared"),
            Location = "westeurope",
            Backups = new() { Enabled = true, Name = "shopredis" },
            Prometheus = new() { Enabled = true, Workspace = $"{Shared}/Microsoft.Monitor/accounts/metrics" },
        };
        var aks = new AksCluster("aks", new() { Settings = settings });
        var ns = Output.Create("shop");
        var account = new AksBackupAccount("backups", new() { Cluster = aks, Namespace = ns }, new() { Providers = { aks.Provider } });
        aks.AddAlerts(new("cache", new()
        {
            Topology = new StandaloneTopology(),
            Platform = new KubernetesPlatform { Namespace = ns, BackupServiceAccount = account.Name, VerificationImage = "verifier:1" },
            Settings = new() { Monitoring = new() { Enabled = true }, Backup = new() { Schedule = "0 3 * * *", To = new() { AzureBlob = aks.BackupUrl } } },
        }, new() { Providers = { aks.Provider } }));
    }

    private static string Stack(string backups, string deployment = "backup: { keep: 7 }") => YamlFile.Parse($$"""
        cluster: { aks: { location: westeurope, backups: { enabled: true, {{backups}} } } }
        defaults: { topology: { kind: standalone }, platform: { kind: kubernetes, verificationImage: "verifier:1" } }
        deployments: { cache: { {{deployment}} } }
        """, "stack").ToJsonString();

    private static string Inputs(IEnumerable<MockResourceArgs> resources, string kind) =>
        string.Concat(resources.Where(r => r.Type!.EndsWith($":{kind}", StringComparison.Ordinal)).Select(r => JsonSerializer.Serialize(r.Inputs)));

    private sealed class WithHashedRegistry(RecordingMocks mocks) : IMocks
    {
        public Task<(string? id, object state)> NewResourceAsync(MockResourceArgs args) => mocks.NewResourceAsync(args);

        public Task<object> CallAsync(MockCallArgs args) => args.Token == "azure-native:containerregistry:getRegistry"
            ? Task.FromResult<object>(args.Args.Add("loginServer", $"{args.Args["registryName"]}-e7ggejfuhzhgedc8.azurecr.io"))
            : mocks.CallAsync(args);
    }

    private sealed class WithoutWorkloadIdentity : IMocks
    {
        private readonly RecordingMocks _mocks = new();

        public Task<(string? id, object state)> NewResourceAsync(MockResourceArgs args) => _mocks.NewResourceAsync(args);

        public async Task<object> CallAsync(MockCallArgs args) =>
            ((ImmutableDictionary<string, object>)await _mocks.CallAsync(args)).Remove("securityProfile");
    }
}

using System.Collections.Immutable;
using Pulumi;
using Pulumi.Testing;
using RedisInfra.Topology;

namespace RedisInfra.Components.Tests;

/// <summary>The component in a user's own program gets the same validation and errors as a stack file.</summary>
public sealed class OwnProgramTests
{
    private static readonly DockerPlatform s_docker = (DockerPlatform)new DockerPlatform { HostPorts = true }.In("/", "dev");

    public static TheoryData<string, RedisPlatform> Names { get; } = new()
    {
        { "Bad_Name", new LocalPlatform() },
        { new string('a', 60), new KubernetesPlatform() },
        { "", new LocalPlatform() },
        { "1st", new LocalPlatform() },
        { "ends-", new LocalPlatform() },
        { "db\n", new KubernetesPlatform() },
    };

    [Theory]
    [MemberData(nameof(Names))]
    public async Task An_invalid_deployment_name_is_refused(string name, RedisPlatform platform) => MessageAssert.Contains(
        $"{name}: {name}: ... [invalid-name]".ReplaceLineEndings(" "),
        (await Refused(() => New(name, platform))).ReplaceLineEndings(" "));

    [Fact]
    public async Task A_null_name_is_refused() =>
        MessageAssert.Verify("name: ... [invalid-name]", await Refused(() => New(null!, new LocalPlatform())));

    [Theory]
    [InlineData("sh, \"ort")]
    [InlineData("sixteen-characters,")]
    [InlineData("sixteen characters")]
    [InlineData("sixteen-characters\n")]
    public async Task An_invalid_password_is_refused_and_not_printed(string password)
    {
        var message = await Refused(() => New("orders", new LocalPlatform(), password: Output.CreateSecret(password)));
        MessageAssert.Contains("orders.Settings.Auth.Password: ... 128 ... [invalid-password]", message);
        Assert.DoesNotContain(password, message);
    }

    [Fact]
    public async Task A_password_from_an_output_is_checked_when_the_output_resolves()
    {
        async Task<string> Later()
        {
            await Task.Yield();
            return "too short";
        }

        MessageAssert.Contains(
            "orders.Settings.Auth.Password: ... 128 ... [invalid-password]",
            await Refused(() => New("orders", new LocalPlatform(), password: Output.Create(Later()))));
    }

    [Fact]
    public async Task A_remote_Docker_host_without_its_provider_is_refused()
    {
        var far = s_docker with { Host = "ssh://far" };
        MessageAssert.Verify("orders.Platform.Host: ssh://far: ... [missing-provider]", await Refused(() => New("orders", far)));
        await Run(() => New("orders", far, options: new() { Providers = { new Pulumi.Docker.Provider("far", new() { Host = "ssh://far" }) } }));
    }

    [Fact]
    public async Task Null_arguments_are_reported_with_their_paths()
    {
        MessageAssert.Verify("orders.args: ... [null-argument]", await Refused(() => new Redis("orders", null!)));
        var message = await Refused(() => new Redis("orders", new RedisArgs { Topology = null!, Platform = null!, Settings = null! }));
        MessageAssert.Verify("orders.Topology: ... [null-argument]", message);
        MessageAssert.Verify("orders.Platform: ... [null-argument]", message);
        MessageAssert.Verify("orders.Settings: ... [null-argument]", message);
        MessageAssert.Verify("aks.args: ... [null-argument]", await Refused(() => new AksCluster("aks", null!)));
    }

    [Fact]
    public async Task A_password_with_an_existing_Secret_is_refused() => MessageAssert.Verify(
        "orders.Settings.Auth.Users[\"shop\"].Password: ... redis-password-shop ... [conflicting-settings]",
        await Refused(() => new Redis("orders", new RedisArgs
        {
            Topology = new StandaloneTopology(),
            Platform = new KubernetesPlatform(),
            Settings = new() { Auth = new() { ExistingSecret = "s", Users = { ["shop"] = new() { Keys = ["*"], Password = "a-password-of-the-user" } } } },
        })));

    public static TheoryData<string> Records { get; } =
    [
        .. new[] { typeof(RedisTopology), typeof(RedisPlatform) }
            .SelectMany(t => t.Assembly.GetTypes().Where(type => type.IsSubclassOf(t) && !type.IsAbstract))
            .Append(typeof(RedisSettings)).Append(typeof(AksSettings)).Select(t => t.Name),
    ];

    [Theory]
    [MemberData(nameof(Records))]
    public void A_null_property_is_reported_with_its_path(string record)
    {
        var type = new[] { typeof(RedisTopology), typeof(RedisPlatform) }.SelectMany(t => t.Assembly.GetTypes()).Single(t => t.Name == record);
        foreach (var property in type.GetProperties().Where(p => p.SetMethod is { IsPublic: true } && !p.PropertyType.IsPrimitive))
        {
            var value = Activator.CreateInstance(type)!;
            var mayBeNull = property.GetValue(value) is null || !property.PropertyType.IsClass;
            if (mayBeNull && !property.PropertyType.Name.StartsWith("ImmutableArray", StringComparison.Ordinal))
            {
                continue;
            }

            property.SetValue(value, null);
            var args = new RedisArgs
            {
                Topology = value as RedisTopology ?? new StandaloneTopology(),
                Platform = value as RedisPlatform ?? new LocalPlatform(),
                Settings = value as RedisSettings ?? new(),
            };
            var key = WireName.OfKey(property);
            var path = value switch { RedisTopology => $"topology.{key}", RedisPlatform => $"platform.{key}", _ => key };
            var error = Assert.Single(
                value is AksSettings aks ? ArgumentRules.Validate(new AksClusterArgs { Settings = aks }) : ArgumentRules.Validate(args));
            Assert.Equal((path, "null-argument"), (error.Path, error.Code));
        }
    }

    [Fact]
    public void Lists_maps_and_nested_settings_are_validated()
    {
        var platform = new KubernetesPlatform
        {
            Tolerations = [new(), null!],
            Labels = ImmutableSortedDictionary<string, string>.Empty.Add("team", null!),
            NetworkPolicy = new() { ClientNamespaces = null! },
        };
        var settings = new RedisSettings { Persistence = new() { Mode = (PersistenceMode)9 } };
        Assert.Equal(
            [
                "persistence.mode: unknown-value",
                "platform.labels.team: null-argument",
                "platform.networkPolicy.clientNamespaces: null-argument",
                "platform.tolerations[1]: null-argument",
            ],
            ArgumentRules.Validate(new RedisArgs { Topology = new StandaloneTopology(), Platform = platform, Settings = settings })
                .Select(e => $"{e.Path}: {e.Code}").Order(StringComparer.Ordinal));
    }

    [Fact]
    public void A_null_budget_is_reported_with_its_drill() => Assert.Equal(
        ["verification.budgets.own.crash: null-argument"],
        ArgumentRules.Validate(new RedisArgs
        {
            Topology = new StandaloneTopology(),
            Platform = new LocalPlatform(),
            Settings = new()
            {
                Verification = new()
                {
                    Budgets = new()
                    {
                        Own = { [DrillKind.Graceful] = new(), [DrillKind.Crash] = null! },
                    },
                },
            },
        }).Select(e => $"{e.Path}: {e.Code}"));

    [Fact]
    public void Invalid_budgets_are_refused_as_in_a_stack_file() => Assert.Equal(
        [
            "verification.budgets.acknowledgedLost: out-of-range",
            "verification.budgets.crash.writeGap: out-of-range",
        ],
        SettingsRules.Validate(new StandaloneTopology(), new()
        {
            Verification = new()
            {
                Budgets = new()
                {
                    All = new() { AcknowledgedLost = -1 },
                    Own = { [DrillKind.Crash] = new() { WriteGap = TimeSpan.Zero } },
                },
            },
        }).Select(e => $"{e.Path}: {e.Code}"));

    [Fact]
    public async Task A_port_whose_cluster_bus_port_would_overflow_is_refused() => MessageAssert.Verify(
        "orders.Settings.Networking.Port: 60000: ... 1024 ... 55522 ... [port-overflow]",
        await Refused(() => New("orders", new LocalPlatform(), new ClusterTopology(), port: 60000)));

    [Fact]
    public async Task Two_deployments_on_one_port_are_refused_as_in_a_stack_file() => MessageAssert.Verify(
        "b.Settings.Networking.Port: 127.0.0.1:6379: ... b-node-0 ... a-node-0 ... [address-conflict]",
        await Refused(() => New("a", new LocalPlatform()), () => New("b", new LocalPlatform())));

    [Fact]
    public async Task Two_deployments_on_published_ports_of_one_host_are_refused() => MessageAssert.Verify(
        "b.Settings.Networking.Port: 127.0.0.1:6379: ... b-node-0 ... a-node-0 ... [address-conflict]",
        await Refused(() => New("a", s_docker), () => New("b", s_docker)));

    [Fact]
    public async Task A_network_that_is_taken_is_refused()
    {
        var narrow = s_docker with { HostPorts = false, Subnet = "10.1.2.0/24" };
        MessageAssert.Verify(
            "b.Platform.Subnet: 10.1.2.0/24: ... a ... [address-conflict]",
            await Refused(() => New("a", narrow), () => New("b", narrow)));
    }

    [Fact]
    public async Task A_name_that_matches_another_deployments_node_is_refused() => MessageAssert.Verify(
        "a-node-0: a-node-0: ... [name-conflict]",
        await Refused(() => New("a", new LocalPlatform()), () => New("a-node-0", new LocalPlatform(), port: 7000)));

    [Fact]
    public async Task A_repeated_name_is_refused_only_where_the_data_would_be_shared()
    {
        static ComponentResourceOptions Under(string type) => new() { Parent = new ComponentResource($"shop:index:{type}", "team") };
        var azure = new ManagedRedisPlatform { Location = "westeurope", Network = new() { Subnet = Azure.AzureSamples.Subnet } };
        foreach (var platform in new RedisPlatform[] { new LocalPlatform(), s_docker, azure })
        {
            IMocks mocks = platform == azure ? new Azure.AzureMocks(preview: false) : new RecordingMocks();
            var error = await Assert.ThrowsAsync<RunException>(() => Deployment.TestAsync(mocks, new TestOptions { IsPreview = false }, () =>
            {
                New("a", platform, new ReplicationTopology { Replicas = 1 }, options: Under("Carts"));
                New("a", platform, new ReplicationTopology { Replicas = 1 }, options: Under("Orders"));
            }));
            MessageAssert.Contains("`shop:index:Carts::team` ... `shop:index:Orders::team` ... [name-conflict]", error.Message);
        }

        await Run(() => New("a", new KubernetesPlatform(), options: Under("Carts")), () => New("a", new KubernetesPlatform { Namespace = "other" }, options: Under("Orders")));
    }

    [Fact]
    public async Task An_alias_must_be_unique_only_within_its_Kubernetes_cluster()
    {
        var platform = new KubernetesPlatform { Alias = "redis-master" };
        ComponentResourceOptions On(ProviderResource cluster) => new() { Providers = { cluster } };
        MessageAssert.Verify(
            "b.Platform.Alias: Service redis-master in namespace redis: ... a ... [address-conflict]",
            await Refused(() => New("a", platform), () => New("b", platform)));
        await Run(
            () => New("a", platform, options: On(new Pulumi.Kubernetes.Provider("east"))),
            () => New("b", platform, options: On(new Pulumi.Kubernetes.Provider("west"))));
    }

    [Fact]
    public async Task Deployments_of_separate_programs_in_one_process_do_not_conflict()
    {
        await Run(() => New("a", new LocalPlatform()), () => New("b", new LocalPlatform(), port: 7000));
        await Run(() => New("b", new LocalPlatform()));
    }

    private static Redis New(
        string name,
        RedisPlatform platform,
        RedisTopology? topology = null,
        int? port = null,
        Input<string>? password = null,
        ComponentResourceOptions? options = null) =>
        new(name, new RedisArgs
        {
            Topology = topology ?? new StandaloneTopology(),
            Platform = platform,
            Settings = new() { Networking = new() { Port = port }, Auth = new() { Password = password } },
        }, options);

    private static Task Run(params Func<Resource>[] program) => Deployment.TestAsync(
        new RecordingMocks(preview: false),
        new TestOptions { IsPreview = false },
        () =>
        {
            foreach (var make in program)
            {
                make();
            }
        });

    private static async Task<string> Refused(params Func<Resource>[] program)
    {
        var error = await Assert.ThrowsAnyAsync<Exception>(() => Run(program));
        Assert.DoesNotContain("Object reference", error.ToString());
        return error.Message;
    }
}

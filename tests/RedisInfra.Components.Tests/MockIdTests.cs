using Pulumi;
using Pulumi.Testing;
using Pulumi.Utilities;
using RedisInfra.Components.Tests.Azure;
using RedisInfra.Topology;

namespace RedisInfra.Components.Tests;

/// <summary>Many hand-written mocks return the id that they were given, which is empty for a new resource.</summary>
public sealed class MockIdTests
{
    private static readonly Dictionary<string, RedisPlatform> s_platforms = new(StringComparer.Ordinal)
    {
        ["local"] = new LocalPlatform { Directory = "/nodes" },
        ["docker"] = new DockerPlatform(),
        ["kubernetes"] = new KubernetesPlatform(),
        ["managed"] = AzureSamples.Managed,
        ["cache"] = AzureSamples.Cache,
    };

    [Theory]
    [InlineData("local")]
    [InlineData("docker")]
    [InlineData("kubernetes")]
    public async Task The_outputs_resolve_without_ids(string platform)
    {
        var expected = await Deployed.Value((await DeployAsync(platform, new RecordingMocks())).ConnectionString);
        foreach (var id in (string?[])["", null])
        {
            var redis = await DeployAsync(platform, new FixedIdMocks(id));

            Assert.Equal(expected, await Deployed.Value(redis.ConnectionString));
            Assert.True(await OutputUtilities.GetIsKnownAsync(redis.Environment));
            Assert.True(await OutputUtilities.GetIsKnownAsync(redis.Nodes));
            Assert.True(await OutputUtilities.GetIsKnownAsync(redis.Running));
        }
    }

    [Theory]
    [InlineData("managed")]
    [InlineData("cache")]
    public async Task Unknown_outputs_on_Azure_are_explained(string platform)
    {
        var original = Console.Error;
        using var errors = new StringWriter();
        Console.SetError(errors);
        try
        {
            await DeployAsync(platform, new FixedIdMocks(""), isPreview: true);
            await DeployAsync(platform, new RecordingMocks());
            Assert.DoesNotContain("[mock-without-id]", errors.ToString());

            await DeployAsync(platform, new FixedIdMocks(""));
            Assert.Contains("[mock-without-id]", errors.ToString());
        }
        finally
        {
            Console.SetError(original);
        }
    }

    [Fact]
    public async Task An_empty_id_stays_unknown_in_a_preview()
    {
        var redis = await DeployAsync("kubernetes", new FixedIdMocks(""), isPreview: true);

        Assert.False(await OutputUtilities.GetIsKnownAsync(redis.ConnectionString));
    }

    [Fact]
    public async Task A_team_user_resolves_without_ids()
    {
        RedisTeamUser? user = null;
        await Deployment.TestAsync(new FixedIdMocks(""), new TestOptions { IsPreview = false }, () =>
        {
            var redis = new Redis("orders", new()
            {
                Topology = new StandaloneTopology(),
                Platform = new KubernetesPlatform(),
                Settings = new() { Auth = new() { Teams = new SettingsMap<TeamSettings> { ["shop"] = new() { Keys = ["shop:*"] } } } },
            });
            user = new("api", new() { Access = redis.TeamAccess!, UserName = "shop" });
        });

        Assert.Contains("user=shop", await Deployed.Value(user!.ConnectionString));
    }

    private static async Task<Redis> DeployAsync(string platform, IMocks mocks, bool isPreview = false)
    {
        Redis? redis = null;
        var args = new RedisArgs { Topology = AzureSamples.Replicated, Platform = s_platforms[platform], Settings = AzureSamples.WithoutPersistence };
        await Deployment.TestAsync(mocks, new TestOptions { IsPreview = isPreview }, () => { redis = new("orders", args); });
        return redis!;
    }

    private sealed class FixedIdMocks(string? id) : IMocks
    {
        private readonly RecordingMocks _mocks = new();

        public async Task<(string? id, object state)> NewResourceAsync(MockResourceArgs args) => (id, (await _mocks.NewResourceAsync(args)).state);

        public Task<object> CallAsync(MockCallArgs args) => _mocks.CallAsync(args);
    }
}

using Pulumi;
using Pulumi.Random;
using Pulumi.Testing;

namespace RedisInfra.Components.Tests;

/// <summary>Fails if a new Pulumi SDK changes something that the folder Sdk of RedisInfra.Components relies on.</summary>
public sealed class SdkInternalsTests
{
    [Fact]
    public Task Inherited_options_can_be_read() => Deployment.TestAsync(new RecordingMocks(), new TestOptions(), () =>
    {
        var provider = new Pulumi.Random.Provider("own");
        var parent = new ComponentResource("test:index:Parent", "parent", new ComponentResourceOptions { Protect = true, Providers = { provider } });
        var child = new ComponentResource("test:index:Child", "child", new ComponentResourceOptions { Parent = parent });

        Assert.True(SdkInternals.ProtectOf(child), "The SDK has changed Resource._protect. Update SdkInternals.");
        Assert.True(
            SdkInternals.InheritedProvider(child, "random:index/randomId:RandomId") == provider,
            "The SDK has changed Resource.GetProvider. Update SdkInternals.");
    });

    [Fact]
    public Task Mocks_are_recognized_at_once() => Deployment.TestAsync(new RecordingMocks(), new TestOptions(), () =>
        Assert.False(ProgramEngine.Detect().IsLive));

    [Fact]
    public void A_private_member_that_is_gone_is_an_error() =>
        Assert.EndsWith("[sdk-changed]", Assert.Throws<RunException>(() => SdkInternals.FieldOf(typeof(Resource), "_gone")).Message);

    [Fact]
    public void The_inputs_of_resource_arguments_can_be_listed()
    {
        var inputs = InputReader.MembersOf(new RandomIdArgs { ByteLength = 1, Keepers = { ["key"] = "value" } });

        Assert.True(inputs.Keys.ToHashSet().SetEquals(["byteLength", "keepers"]), "The SDK marks inputs differently. Update InputReader.");
    }
}

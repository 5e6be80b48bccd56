using Pulumi;
using Pulumi.Command.Local;
using Pulumi.Random;

namespace RedisInfra.Offline.Tests.Behaviour;

/// <summary>A program with thousands of dependent resources.</summary>
public sealed class ScaleTests
{
    [Fact, Runs(Tier.Thorough)]
    public async Task Ten_thousand_resources_that_depend_on_each_other_all_register()
    {
        var mocks = new RecordingMocks();

        await Deployment.TestAsync(mocks, new() { IsPreview = false }, () =>
        {
            for (var i = 0; i < 1000; i++)
                _ = new Group($"group-{i}");
        });

        Assert.Equal(11_000, mocks.Resources.Count);
    }

    private sealed class Group : ComponentResource
    {
        public Group(string name)
            : base("test:index:Group", name)
        {
            var options = new CustomResourceOptions { Parent = this };
            var password = new RandomPassword($"{name}-password", new() { Length = 32 }, options);
            Command? previous = null;
            for (var i = 0; i < 9; i++)
            {
                previous = new Command(
                    $"{name}-{i}",
                    new()
                    {
                        Create = "start",
                        Environment = { { "PASSWORD", password.Result }, { "INDEX", $"{i}" } },
                        Triggers = new object[] { i },
                    },
                    CustomResourceOptions.Merge(options, new() { DependsOn = previous is null ? [] : [previous] }));
            }

            RegisterOutputs(new Dictionary<string, object?> { ["last"] = previous!.Stdout });
        }
    }
}

using Pulumi;
using Pulumi.Command.Local;
using Pulumi.Random;
using RedisInfra.Engine.Core;

namespace RedisInfra.Cli.Tests.Engine;

/// <summary>The embedded engine handles thousands of resources within a test's time limit.</summary>
[Runs(Needs.Linux)]
public sealed class ScaleTests
{
    [Fact, Runs(Tier.Thorough)]
    public async Task Thousands_of_resources_are_planned_registered_and_found_unchanged()
    {
        using var rig = new EngineRig();
        const int Deployments = 1000;
        void Program()
        {
            for (var i = 0; i < Deployments; i++)
            {
                var component = new Component($"d{i}");
                var password = new RandomPassword($"d{i}-password", new RandomPasswordArgs { Length = 32 }, new CustomResourceOptions { Parent = component });
                Command? before = null;
                for (var node = 0; node < 6; node++)
                {
                    before = new Command($"d{i}-{node}", new CommandArgs { Stdin = password.Result }, new CustomResourceOptions
                    {
                        Parent = component,
                        DependsOn = before is null ? [] : [before],
                    });
                }
            }
        }

        var up = await rig.UpAsync(Program);
        var again = await rig.UpAsync(Program);

        Assert.Equal(8 * Deployments, up.Count(OperationKind.Create));
        Assert.All(again.Done, done => Assert.Equal(OperationKind.Same, done.Kind));
    }

    private sealed class Component(string name) : ComponentResource("redisinfra:index:Redis", name);
}

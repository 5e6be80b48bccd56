namespace RedisInfra.PulumiEngine.Tests;

/// <summary>A running deployment changes its environment only if the user states it. <c>ProductionChoiceTests</c> has the rule's table.</summary>
[Runs(Needs.Isolation, Needs.OnlyCpu)]
public sealed class EnvironmentSwitchTests
{
    private static readonly string s_unstated = LocalStacks.Cache("{ kind: standalone }", "waivers: { tls: a, replicas: a, monitoring: a, backup: a }");

    [Theory, Runs(Tier.Ci, Needs.Pulumi)]
    [InlineData(EngineStack.Pulumi, "products", "production")]
    [ThoroughData(EngineStack.Embedded, "shop-prod", "development")]
    public async Task A_name_does_not_switch_a_running_stack(string engine, string name, string deployedAs)
    {
        await using var stack = await EngineStack.Init(engine, s_unstated, name);
        await stack.Deploy($"{s_unstated}\n  redisinfra:environment: {deployedAs}");

        await stack.AssertVerdicts(new GuardCase("the environment is left out", s_unstated, "environment-changed"));

        var stated = $"{s_unstated}\n  redisinfra:environment: {(deployedAs == "production" ? "development" : "production")}";
        await stack.Deploy(stated);
        await stack.Deploy(s_unstated);
        await stack.Destroy(s_unstated);
    }
}

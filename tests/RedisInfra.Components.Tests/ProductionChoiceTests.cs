using RedisInfra.Operations;
using RedisInfra.Topology;
using static RedisInfra.Operations.ProductionChoice.Source;

namespace RedisInfra.Components.Tests;

/// <summary>Which names mean production, and when a running deployment may change its environment.</summary>
public sealed class ProductionChoiceTests
{
    [Theory]
    [InlineData(true, "prod production PROD prd prod2 shop-prod eu-production shopProd EUProd prod_eu shop.prod.2 org/project/prod non-eu-prod")]
    [InlineData(false, "products producer reproduction nonprod non-prod NonProd not-production preprod pre-prod shopPreProd org/prod/dev staging")]
    public void The_words_of_the_name_decide(bool isProduction, string names) =>
        Assert.All(names.Split(' '), name => Assert.Equal(isProduction, StackName.IsProduction(name)));

    [Theory]
    [InlineData("products", "true", true)]
    [InlineData("products", "unknown", true)]
    [InlineData("products", "nothing", true)]
    [InlineData("products", "false", false)]
    [InlineData("blue", "true", true)]
    [InlineData("blue", "unknown", false)]
    [InlineData("shop-prod", "false", true)]
    [InlineData("shop-prod", "unknown", true)]
    [InlineData("shop-prod", "nothing", false)]
    [InlineData("shop-prod", "true", false)]
    [InlineData("prod", "unknown", false)]
    public void A_name_switches_no_deployment_of_a_stack_file(string stack, string remembered, bool isRefused)
    {
        var previous = Deployed(remembered);
        var byName = new ProductionChoice(StackName.IsProduction(stack), Name);

        var error = byName.RefuseSwitch(previous, stack, isComponent: false);

        Assert.Equal(isRefused ? "environment-changed" : null, error?.Code);
        Assert.Equal(isRefused, MessageAssert.Has("`redisinfra:environment: production` ... `redisinfra:environment: development`", error?.Message));
        Assert.Null((byName with { From = ProductionChoice.Source.Environment }).RefuseSwitch(previous, stack, isComponent: false));
        Assert.Null(byName.RefuseSwitch(previous: null, stack, isComponent: false));
    }

    [Theory]
    [InlineData("prod", null, "unknown", true)]
    [InlineData("prod", null, "true", false)]
    [InlineData("prod", null, "nothing", false)]
    [InlineData("blue", null, "true", true)]
    [InlineData("blue", null, "unknown", false)]
    [InlineData("products", null, "unknown", true)]
    [InlineData("blue", true, "unknown", true)]
    [InlineData("blue", true, "false", false)]
    [InlineData("prod", false, "unknown", false)]
    public void A_new_default_switches_no_component(string stack, bool? environment, string remembered, bool isRefused)
    {
        var choice = new ProductionChoice(environment ?? StackName.IsProduction(stack), environment is null ? Name : ProductionChoice.Source.Environment);

        var error = choice.RefuseSwitch(Deployed(remembered), stack, isComponent: true);

        Assert.Equal(isRefused, MessageAssert.Has("`Production = true` ... `Production = false`", error?.Message));
        Assert.Null((choice with { From = Argument }).RefuseSwitch(Deployed(remembered), stack, isComponent: true));
    }

    /// <param name="remembered">What the engine knows: <c>nothing</c>, or a deployment whose <c>IsProduction</c> is <c>unknown</c>, true or false.</param>
    private static PreviousDeployment Deployed(string remembered)
    {
        var spec = GuardRig.Plan(new SentinelTopology()).ToSpec();
        var running = new RunningDeployment
        {
            Name = spec.Name,
            Topology = spec.Topology,
            Platform = spec.Platform,
            Shape = spec.Shape,
            Nodes = [],
            IsProduction = bool.TryParse(remembered, out var was) ? was : null,
        };
        return new(new() { Id = "1", Owner = new(RecordOwner.Pulumi, "shop", "any"), Applied = spec }, Access: null)
        {
            Remembered = remembered == "nothing" ? null : running,
        };
    }
}

using RedisInfra.Cli.Changes;
using RedisInfra.Cli.Rendering;
using RedisInfra.Engine.Core;
using static RedisInfra.Engine.Core.OperationKind;

namespace RedisInfra.Cli.Tests.Rendering;

/// <summary>Which resources the plan and the progress show without <c>--show-resources</c>.</summary>
public sealed class PlanOutlineTests : IDisposable
{
    private static readonly (string, string)[] s_nodes =
        [("cache", "cache-node-0"), ("cache", "cache-node-1"), ("cache-eu", "cache-eu-node-0")];

    private readonly StringWriter _output = new() { NewLine = "\n" };

    public void Dispose() => _output.Dispose();

    [Fact]
    public void A_plan_shows_deployments_nodes_and_the_resources_that_matter()
    {
        Operation[][] plans =
        [
            [Of(Create, "RandomPassword cache-password"), Of(Create, "Command cache-node-1"), Of(Create, "Command cache-node-0")],
            [Of(Same, "Command cache-node-0"), Of(Create, "Command cache-node-1"), Of(Replace, "Command cache-form")],
            [Of(Same, "Command cache-node-0"), Of(Delete, "Command cache-node-1") with { LosesData = true }],
            [Of(Update, "Command cache-node-0"), Of(Update, "Command cache-eu-scripts"), Of(Create, "Command prometheus-server")],
            [Of(Replace, "RandomPassword cache-password"), Of(Delete, "Container cache-exporter"), Of(Replace, "Container cache-node-0")],
            [Of(Repair, "Command cache-node-0") with { Difference = "the server is not running" }],
            [
                Of(Delete, "Container cache-eu-node-0"), Of(Delete, "Network cache-eu-network"),
                Of(Delete, "Volume cache-eu-node-0-data") with { LosesData = true },
            ],
        ];
        var console = Terminal(interactive: false).Ansi();
        foreach (var plan in plans.Select(PlanOf))
        {
            PlanText.Write(console, plan, new(plan, s_nodes));
            console.Write(new Spectre.Console.Text("\n"));
        }

        Snapshot.Matches(_output.ToString(), "plans.verified.txt");
    }

    [Theory]
    [InlineData(Create, "RandomPassword cache-password", true)]
    [InlineData(Create, "Redis cache", true)]
    [InlineData(Create, "PrivateKey cache-node-0", true)]
    [InlineData(Replace, "Command cache-form", true)]
    [InlineData(Replace, "RandomPassword cache-password", false)]
    [InlineData(Replace, "Network cache-network", false)]
    [InlineData(Delete, "Container cache-exporter", false)]
    [InlineData(Repair, "Command cache-scripts", false)]
    [InlineData(Update, "Command cache-node-0", false)]
    [InlineData(Create, "Command prometheus-server", false)]
    internal void Only_routine_operations_are_hidden(OperationKind kind, string resource, bool isHidden)
    {
        var operation = Of(kind, resource);
        var outline = new PlanOutline(PlanOf([operation]), s_nodes);
        Assert.Equal(isHidden, outline.IsRoutine(operation));
        Assert.False(outline.IsRoutine(operation with { LosesData = true }));
        Assert.False(PlanOutline.AllResources.IsRoutine(operation));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_progress_names_nodes_and_failed_resources(bool isLive)
    {
        Operation[] operations = [Of(Create, "Command cache-scripts"), Of(Create, "Command cache-node-0"), Of(Create, "Command cache-form")];
        ITerminalView view = isLive ? new LiveView(Terminal(interactive: true).Ansi(), TimeProvider.System) : new PlainView(_output, TimeProvider.System);
        view.Outline = new(PlanOf(operations), s_nodes);
        foreach (var operation in operations)
        {
            view.Started(operation);
            view.Finished(operation, TimeSpan.FromSeconds(1), failed: operation == operations[^1]);
        }

        Assert.Equal("created cache-node-0 (1.0 s)\nfailed to create Command cache-form (1.0 s)\n", _output.ToString());
    }

    private static Operation Of(OperationKind kind, string resource) => new(kind, new($"test:index:{resource.Split(' ')[0]}", resource.Split(' ')[1]));

    private static Plan PlanOf(Operation[] operations) => new([.. operations], []);

    private Terminal Terminal(bool interactive) => new(_output, _output, () => null, interactive, Colour: false);
}

using RedisInfra.Operations;
using RedisInfra.Stacks;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Cli.Tests.Docs;

/// <summary>Generates the tables of the checks, the drills and the states of an application.</summary>
internal static class CheckReference
{
    // The checks that CheckList lacks, because they need more than the running deployment.
    private static readonly (string Name, Type Type)[] s_others =
    [
        (KeyLoss.Name, typeof(KeyLoss)), ("gateway", typeof(GatewayCheck)), ("external", typeof(ExternalCheck)), ("placement", typeof(PlacementCheck)),
        ("service", typeof(ServiceStateCheck)), ("complete", typeof(SkippedParts)),
    ];

    public static ReferencePage Create()
    {
        List<(string Name, Type Type)> checks = [.. CheckList.All.Select(check => (check.Name, check.GetType())), .. s_others];
        Assert.Empty(typeof(Check).Assembly.GetTypes().Where(type => type.IsSubclassOf(typeof(Check))).Except(checks.Select(check => check.Type)));
        Assert.All(checks, check => Assert.NotEmpty(XmlDocumentationReader.Remarks(check.Type)));

        var page = new ReferencePage("Checks and drills", "the XML comments of the checks, DrillKind and ApplicationState");
        page.Add("[Verify a deployment](../how-to/verification.md) shows how to run them. Azure's managed services have [fewer](../how-to/azure.md#verification).");
        page.Add("## Checks");
        page.AddTable(["Check", "Passes when"], checks.Select(check => new[] { $"`{check.Name}`", string.Join("<br><br>", XmlDocumentationReader.Remarks(check.Type)) }));
        page.Add("## Drills");
        page.Add("All drills except `restart` and `restore` need a replica. A drill whose needs are not met is reported as `notApplicable`. In a cluster,\n"
            + "a drill targets the shard that has gone longest without a failover.");
        page.AddValues<DrillKind>("Drill", WireName.Of);
        page.Add("## Applications");
        page.Add("A drill groups the connected clients by user, name and library, and gives each group one of these states.");
        page.AddValues<ApplicationState>("State", WireName.Of);
        return page;
    }
}

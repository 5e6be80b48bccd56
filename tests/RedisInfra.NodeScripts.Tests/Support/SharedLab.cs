namespace RedisInfra.NodeScripts.Tests.Support;

/// <summary>Passes a <see cref="Lab"/> from one test of a class to the next.</summary>
/// <remarks>
/// A test may kill, freeze, move or empty nodes, and change whatever <c>form</c> reverts. If it changes anything else,
/// such as the plan or an unplanned directive, it must not keep the deployment.
/// </remarks>
internal static class SharedLab
{
    /// <summary>Runs a test on a healthy deployment that has its planned roles, no keys and empty logs.</summary>
    /// <param name="plan">The deployment to start, unless the previous test has left one of that kind.</param>
    /// <param name="keep">False if the test leaves the deployment unfit for other tests.</param>
    public static Task OnAsync(this SharedDeployment shared, Lab plan, Func<Lab, Task> test, bool keep = true) =>
        shared.UseAsync(plan.Kind, plan.Up, keep: keep, test: async lab =>
        {
            if (lab != plan)
            {
                plan.Dispose();
                await ResetAsync(lab);
            }
            await test(lab);
        });

    private static async Task ResetAsync(Lab lab)
    {
        foreach (var node in lab.AllNodes)
            Revive(node);
        await lab.Form();
        foreach (var shard in lab.Shards.Where(shard => shard[0].Role is not "master"))
            await FailBackAsync(lab, shard);
        foreach (var primary in lab.Shards.Select(shard => shard[0]))
            await Eventually.Equal("OK", () => primary.Ask("FLUSHALL"), story: lab.Logs);
        await Eventually.Equal(expected: true, () => lab.Nodes.TrueForAll(IsEmptyAndMonitored), story: lab.Logs);
        foreach (var node in lab.AllNodes)
            await File.WriteAllTextAsync(node.LogFile, "");
    }

    private static void Revive(Node node)
    {
        if (node.Running)
            node.Thaw();
        if (node.Ask("PING") is not null)
            return;
        node.Kill();
        node.Start();
    }

    private static async Task FailBackAsync(Lab lab, Node[] shard)
    {
        var primary = shard.Single(node => node.Role is "master");
        var onlyPlanned = new Dictionary<string, string> { ["PROMOTABLE"] = shard[0].Address };
        var (exitCode, output) = await NodeScript.Run(lab.DeploymentHome, ["handover", primary.Address], environment: onlyPlanned);
        Assert.True(exitCode == 0, output + lab.Logs());
        await lab.Form();
    }

    private static bool IsEmptyAndMonitored(Node node) => node.Ask("DBSIZE") is "0" && node.LoopState is "armed";
}

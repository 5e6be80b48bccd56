using System.Diagnostics;

namespace RedisInfra.EndToEnd.Tests;

/// <summary>A copy, a move or a rename of a project either keeps its data or is refused with the cause.</summary>
public sealed class IdentityTests
{
    private const string Node = "cache-node-0";

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task A_copy_and_a_rename_are_refused_and_a_move_keeps_the_data()
    {
        await using var project = new TestProject(LocalStacks.Standalone, directory: "first");
        await project.Up();
        await project.RedisCli(Node, "cache", "SET", "kept", "yes");
        var server = project.ServerIds().Single();
        var (copy, moved) = ($"{project.Root}/../copy", Path.GetFullPath($"{project.Root}/../moved"));

        await Shell($"cp -a {project.Root} {copy}");
        await AssertRefused(project, $"{project.Root} ... [owned-by-other-folder]", "destroy", "--yes", "--cwd", copy);
        await AssertRefused(project, "[owned-by-other-folder]", "restart", "--cwd", copy);

        // A state from an earlier release does not name its directory.
        await Shell($"sed -i '/^  \"directory\"/d' {copy}/.redisinfra/local.json && rm {project.DeploymentPath("cache", "record.json")}");
        await AssertRefused(project, $"{project.Root} ... [owned-by-other-folder]", "destroy", "--yes", "--cwd", copy);
        await AssertRefused(project, "[owned-by-other-folder]", "up", "--cwd", copy);
        Directory.Delete($"{copy}/.redisinfra", recursive: true);
        await AssertRefused(project, $"{Node} ... {project.Root} ... [port-of-other-deployment]", "up", "--cwd", copy);

        project.WriteStack(LocalStacks.Standalone.Replace("cache:", "store:", StringComparison.Ordinal));
        await AssertRefused(project, "store ... `cache` ... [deployment-renamed]", "up", "--yes");
        project.WriteStack(LocalStacks.Standalone);

        project.PassesStackOption = false;
        File.Move($"{project.Root}/Pulumi.local.yaml", $"{project.Root}/Pulumi.dev.yaml");
        await AssertRefused(project, "Pulumi.local.yaml ... [stack-renamed]", "up", "--stack", "dev");
        File.Move($"{project.Root}/Pulumi.dev.yaml", $"{project.Root}/Pulumi.local.yaml");
        project.PassesStackOption = true;

        Directory.Move(project.Root, moved);
        Directory.CreateDirectory(project.Root); // the commands start there
        await AssertRefused(project, "[project-moved]", "destroy", "--yes", "--cwd", moved);
        await AssertRefused(project, $"`kill {server}` ... [project-moved]", "up", "--cwd", moved);
        await Shell($"kill {server}");
        await Eventually.TrueAsync(() => !project.ServerIds().Contains(server));
        await project.Succeeds("up", "--cwd", moved);

        Directory.Delete(project.Root);
        Directory.CreateSymbolicLink(project.Root, moved);
        Assert.Equal("yes", await project.RedisCli(Node, "cache", "GET", "kept"));

        // Without the check, every delete command would find its directory gone and succeed.
        Directory.Move($"{moved}/.redisinfra/nodes", $"{moved}/elsewhere");
        MessageAssert.Contains($"{moved}/elsewhere ... [nodes-moved]", (await project.Run("destroy", "--yes")).Error);
        Directory.Move($"{moved}/elsewhere", $"{moved}/.redisinfra/nodes");
        await project.Succeeds("destroy", "--yes");
        Assert.False(Directory.Exists($"{moved}/.redisinfra"));
    }

    private static async Task AssertRefused(TestProject project, string facts, params string[] command)
    {
        var run = await project.Run(command);
        Assert.True(run.ExitCode == 2, run.ToString());
        MessageAssert.Contains(facts, run.Error);
    }

    private static async Task Shell(string command)
    {
        using var shell = Process.Start("sh", ["-c", command]);
        await shell.WaitForExitAsync();
        Assert.Equal(0, shell.ExitCode);
    }
}

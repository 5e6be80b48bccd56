using RedisInfra.Packages.Tests;

namespace RedisInfra.Kubernetes.Tests;

/// <summary>A project from the packed template, with the real Pulumi CLI and the project's own launcher.</summary>
internal sealed class ShopProject(PackageWorkspace workspace, TestNamespace ns) : IDisposable
{
    private const string Name = "shop";
    private const string ProjectFile = "Pulumi.yaml";

    /// <summary>The name of the stack <c>dev</c>. It is unique, because the daemon may have a developer's own.</summary>
    public string Dev { get; } = $"dev-{Guid.NewGuid():N}"[..10];

    /// <summary>Creates the project and its stacks. Only names, images and the topology differ from the template, and the backups come later.</summary>
    public async Task CreateAsync(Variant variant)
    {
        await workspace.CreateProjectAsync(Name);
        await ns.Cluster.LoadImageAsync(variant.Image);
        File.Move(PathOf("Pulumi.dev.yaml"), PathOf($"Pulumi.{Dev}.yaml"));
        Edit(Dev, "kind: docker", $"kind: docker, image: {variant.Image}");
        await File.WriteAllTextAsync(PathOf("Pulumi.prod.yaml"), ShippedProd.WithoutBackups(await File.ReadAllTextAsync(PathOf("Pulumi.prod.yaml"))));
        Edit("prod", "namespace: redis", $"namespace: {ns.Name}, image: {variant.Image}");
        Edit("prod", "context: prod", "context: redisinfra-test");
        if (variant.Topology is { } topology)
        {
            Edit(Dev, "{ kind: sentinel, replicas: 1, sentinels: 3 }", topology);
            Edit("prod", "{ kind: sentinel, replicas: 2, sentinels: 3 }", topology);
        }

        // The last release, which deploys first, needs the setting.
        if (variant.HasPrimaryService)
            Edit("prod", "spread: required, zone", "primaryService: { enabled: true }, spread: required, zone");
        await RunAsync($"pulumi stack init {Dev} && pulumi stack init prod");

        // A release has a ReadyToRun CLI for each platform, but the feed of ./test has only the portable one.
        await RunAsync("./redisinfra --version");
        await PrecompileAsync(workspace.PathOf($"unpacked/redisinfra/{workspace.Version}/tools/{Repository.Framework}/any"));
    }

    /// <summary>Replaces a text that the stack file must contain.</summary>
    public void Edit(string stack, string from, string to)
    {
        var file = PathOf($"Pulumi.{stack}.yaml");
        var text = File.ReadAllText(file);
        Assert.Contains(from, text, StringComparison.Ordinal);
        File.WriteAllText(file, text.Replace(from, to, StringComparison.Ordinal));
    }

    /// <summary>Runs a shell command that must succeed, and returns its output.</summary>
    public async Task<string> RunAsync(string command) => ChildProcess.AssertSucceeded(await TryAsync(command), [command]);

    /// <summary>Runs a shell command that must fail and print the reason.</summary>
    public async Task AssertRefusedAsync(string command, string reason)
    {
        var run = await TryAsync(command);
        Assert.True(run.ExitCode != 0, $"`{command}` was not refused: {run}");
        run.AssertPrints(reason);
    }

    /// <summary>Runs a command with the latest release's stack program, which makes the same calls as the template's.</summary>
    public async Task RunWithReleaseAsync(string command)
    {
        var own = await File.ReadAllTextAsync(PathOf(ProjectFile));
        await UseBinaryAsync(await Release.ProgramAsync());
        await RunAsync(command);
        await File.WriteAllTextAsync(PathOf(ProjectFile), own);
    }

    /// <summary>Keeps the program that Pulumi has built. Its sources stay the same, so further builds would show nothing.</summary>
    public async Task KeepBuiltProgramAsync()
    {
        var directory = PathOf($"Infra/bin/Debug/{Repository.Framework}");
        await PrecompileAsync(directory);
        await UseBinaryAsync(Path.Combine(directory, "Infra.dll"));
    }

    public Task CommitAsync() => GitRepository.CommitAsync(PathOf(""));

    public void Dispose() => DockerDaemon.RemoveStack(Dev);

    private async Task PrecompileAsync(string directory)
    {
        Assert.True(Directory.Exists(directory), $"{directory} is missing");
        if (TestRun.HasArtifacts)
            await workspace.Succeeds("", "sh", Repository.Path("build/precompiled.sh"), directory);
    }

    private async Task UseBinaryAsync(string program)
    {
        var own = await File.ReadAllTextAsync(PathOf(ProjectFile));
        var runtime = $"runtime: {{ name: dotnet, options: {{ binary: {program} }} }}";
        await File.WriteAllTextAsync(PathOf(ProjectFile), own.Replace("runtime: dotnet", runtime, StringComparison.Ordinal));
    }

    private string PathOf(string file) => workspace.PathOf($"{Name}/{file}");

    private Task<ProcessResult> TryAsync(string command)
    {
        KeyValuePair<string, string>[] variables =
        [
            .. PulumiStack.VariablesFor(workspace.PathOf("pulumi")),
            .. ns.Cluster.Environment,
            new("PULUMI_CONFIG_PASSPHRASE", "test"),
            new("REDISINFRA_PROOF_KEY", new('k', 32)),
        ];
        var assignments = variables.Select(variable => $"{variable.Key}={variable.Value}");
        return workspace.Run(Name, "env", [.. assignments, "sh", Repository.Path("build/pulumi.sh"), "sh", "-c", command]);
    }
}

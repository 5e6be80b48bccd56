using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace RedisInfra.PulumiEngine.Tests;

/// <summary>A stack file that any engine and entry point deploys, so that one test can run under all of them.</summary>
internal sealed class EngineStack(TestProject project, PulumiStack? pulumi) : IAsyncDisposable
{
    public const string Pulumi = "pulumi";
    public const string Embedded = "embedded";

    /// <summary>Under Pulumi, a program that calls <c>OfStack</c> without <c>StackProgram</c>.</summary>
    public const string OfStack = "of-stack";

    private static readonly TimeSpan s_regexTimeout = TimeSpan.FromSeconds(10);

    public TestProject Project => project;

    public static async Task<EngineStack> Init(string engine, string file, string name = "local")
    {
        if (engine == Embedded)
            return new(new TestProject(file, name) { DestroysOnDispose = false }, pulumi: null);
        var stack = await PulumiStack.Init(file, name, engine == Pulumi ? null : SampleProgram.Assembly);
        stack.Environment["SAMPLE_SCENARIO"] = engine;
        return new(stack.Project, stack);
    }

    public void Write(string file)
    {
        if (pulumi is null)
            project.WriteStack(file);
        else
            pulumi.WriteStack(file);
    }

    public Task<ProcessResult> Preview(string file) => Run(file, ["preview"], ["preview"]);

    public Task<ProcessResult> Up(string file) => Run(file, ["up", "--yes", "--skip-preview"], ["up"]);

    /// <summary>Runs an update in which Pulumi deletes everything that it can, even after an error.</summary>
    public Task<ProcessResult> UpPastErrors(string file) => Run(file, ["up", "--yes", "--skip-preview", "--continue-on-error"], ["up"]);

    public Task<JsonNode> Outputs() => pulumi?.Outputs() ?? project.Outputs();

    public async Task Deploy(string file) => AssertSucceeded(await Up(file));

    public async Task Destroy(string file) => AssertSucceeded(await Run(file, ["destroy", "--yes", "--skip-preview"], ["destroy", "--yes"]));

    public async Task AssertNoChanges(string file) =>
        AssertSucceeded(await Run(file, ["up", "--yes", "--skip-preview", "--expect-no-changes"], ["preview", "--detailed-exitcode"]));

    /// <summary>Checks each guard's verdict and code, and reports all that differ.</summary>
    public async Task AssertVerdicts(params GuardCase[] guards)
    {
        var mismatches = new List<string>();
        foreach (var guard in guards)
        {
            // `redisinfra preview` only warns of a change that `up` will ask about.
            var run = guard.Refuses && pulumi is null ? await Up(guard.File) : await Preview(guard.File);
            var refused = run.ExitCode != 0;
            if (refused != guard.Refuses || !run.ToString().Contains($"[{guard.Code}]", StringComparison.Ordinal))
                mismatches.Add($"{guard.Change}: expected {(guard.Refuses ? "a refusal" : "a warning")} with [{guard.Code}], but got {run}");
        }

        Assert.True(mismatches.Count == 0, string.Join("\n\n", mismatches));
    }

    /// <summary>Checks what each preview says about the deployment <c>cache</c>, and reports all that differ.</summary>
    public async Task AssertImpacts(params ImpactCase[] impacts)
    {
        var mismatches = new List<string>();
        foreach (var impact in impacts)
        {
            var run = await Preview(impact.File);
            var facts = FactsIn(run.Output);
            if (run.ExitCode != 0 || !facts.SequenceEqual(impact.Facts, StringComparer.Ordinal))
                mismatches.Add($"expected\n{string.Join('\n', impact.Facts)}\nbut found\n{string.Join('\n', facts)}\nin {run}");
        }

        Assert.True(mismatches.Count == 0, string.Join("\n\n", mismatches));
    }

    /// <summary>Runs a day-two command, which finds the stack of either engine by its name.</summary>
    public Task<ProcessResult> Command(params string[] arguments) => (pulumi?.WithPulumiOnPath() ?? project).Run(arguments);

    public Task<ProcessResult> Verify(params string[] options) => Command(["verify", .. options]);

    /// <summary>Returns the options that make a command use the saved <c>targets</c> output. None for the embedded engine, which does not export it.</summary>
    public async Task<string[]> TargetsOptions()
    {
        if (pulumi is null)
            return [];
        var file = Path.Combine(project.Root, "targets.json");
        await File.WriteAllTextAsync(file, (await pulumi.Outputs())["targets"]!.ToJsonString());
        return ["--targets", file];
    }

    public ValueTask DisposeAsync() => project.DisposeAsync();

    /// <summary>Returns what a preview says about the deployment as <c>NAME: FACT</c> lines, in either engine's layout.</summary>
    private static IEnumerable<string> FactsIn(string preview)
    {
        // The CLI wraps a long fact.
        var unwrapped = Regex.Replace(preview, @"\n {6,}(?!cache:)", " ", RegexOptions.None, s_regexTimeout);
        var matches = Regex.Matches(
            unwrapped,
            @"^\s*(cache: )?(?<name>nodes|clients|data|\S+(?=.* → ))(:| ) +(?<fact>.+?)( \[nodes-removed\])?\s*$",
            RegexOptions.Multiline | RegexOptions.ExplicitCapture,
            s_regexTimeout);
        return matches.Select(match => $"{match.Groups["name"]}: {match.Groups["fact"]}");
    }

    private static void AssertSucceeded(ProcessResult run) => Assert.True(run.ExitCode == 0, run.ToString());

    private Task<ProcessResult> Run(string file, string[] underPulumi, string[] underEmbedded)
    {
        Write(file);
        return pulumi?.Run(underPulumi) ?? project.Run(underEmbedded);
    }
}

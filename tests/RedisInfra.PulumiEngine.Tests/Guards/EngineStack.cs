using System.Text.RegularExpressions;

namespace RedisInfra.PulumiEngine.Tests;

/// <summary>A stack that either engine deploys, so that one test can run under both.</summary>
internal sealed class EngineStack(Checkout checkout, PulumiStack? pulumi) : IAsyncDisposable
{
    public const string Pulumi = "pulumi";
    public const string Embedded = "embedded";

    private static readonly TimeSpan s_regexTimeout = TimeSpan.FromSeconds(10);

    public Checkout Checkout => checkout;

    public static async Task<EngineStack> Init(string engine, string file, string name = "local")
    {
        var stack = engine == Pulumi ? await PulumiStack.Init(file, name) : null;
        return new(stack?.Checkout ?? new Checkout(file, name) { DestroysOnDispose = false }, stack);
    }

    public Task<Finished> Preview(string file) => Run(file, ["preview"], ["preview"]);

    public Task<Finished> Up(string file) => Run(file, ["up", "--yes", "--skip-preview"], ["up"]);

    public async Task Deploy(string file) => AssertSucceeded(await Up(file));

    public async Task Destroy(string file) => AssertSucceeded(await Run(file, ["destroy", "--yes", "--skip-preview"], ["destroy", "--yes"]));

    public async Task AssertNoChanges(string file) =>
        AssertSucceeded(await Run(file, ["up", "--yes", "--skip-preview", "--expect-no-changes"], ["preview", "--detailed-exitcode"]));

    /// <summary>Checks each guard's verdict and code, and reports all that differ.</summary>
    public async Task AssertVerdicts(params Guard[] guards)
    {
        var wrong = new List<string>();
        foreach (var guard in guards)
        {
            // `redisinfra preview` only warns of a change that `up` will ask about.
            var run = guard.Refuses && pulumi is null ? await Up(guard.File) : await Preview(guard.File);
            if (run.ExitCode != 0 != guard.Refuses || !run.ToString().Contains($"[{guard.Code}]", StringComparison.Ordinal))
                wrong.Add($"{guard.Change}: expected {(guard.Refuses ? "a refusal" : "a warning")} with [{guard.Code}], but got {run}");
        }

        Assert.True(wrong.Count == 0, string.Join("\n\n", wrong));
    }

    /// <summary>Checks what each preview says about the deployment <c>cache</c>, and reports all that differ.</summary>
    public async Task AssertImpacts(params Impact[] impacts)
    {
        var wrong = new List<string>();
        foreach (var impact in impacts)
        {
            var run = await Preview(impact.File);
            var facts = Regex.Matches(
                Regex.Replace(run.Output, @"\n {6,}(?!cache:)", " ", RegexOptions.None, s_regexTimeout), // the CLI wraps a long fact
                @"^\s*(cache: )?(?<name>nodes|clients|data|\S+(?=.* → ))(:| ) +(?<fact>.+?)( \[nodes-removed\])?\s*$",
                RegexOptions.Multiline | RegexOptions.ExplicitCapture,
                s_regexTimeout).Select(match => $"{match.Groups["name"]}: {match.Groups["fact"]}");
            if (run.ExitCode != 0 || !facts.SequenceEqual(impact.Facts, StringComparer.Ordinal))
                wrong.Add($"expected\n{string.Join('\n', impact.Facts)}\nbut found\n{string.Join('\n', facts)}\nin {run}");
        }

        Assert.True(wrong.Count == 0, string.Join("\n\n", wrong));
    }

    /// <summary>Runs <c>redisinfra verify</c>, which finds the stack of either engine by its name.</summary>
    public Task<Finished> Verify(params string[] options) => (pulumi?.WithPulumiOnPath() ?? checkout).Run(["verify", .. options]);

    /// <summary>Returns the options that make a command use the saved <c>targets</c> output. None for the embedded engine, which does not export it.</summary>
    public async Task<string[]> TargetsOptions()
    {
        if (pulumi is null)
            return [];
        var file = Path.Combine(checkout.Root, "targets.json");
        await File.WriteAllTextAsync(file, (await pulumi.Outputs())["targets"]!.ToJsonString());
        return ["--targets", file];
    }

    public ValueTask DisposeAsync() => checkout.DisposeAsync();

    private static void AssertSucceeded(Finished run) => Assert.True(run.ExitCode == 0, run.ToString());

    private Task<Finished> Run(string file, string[] underPulumi, string[] underEmbedded)
    {
        if (pulumi is null)
        {
            checkout.WriteStack(file);
            return checkout.Run(underEmbedded);
        }

        pulumi.WriteStack(file);
        return pulumi.Run(underPulumi);
    }
}

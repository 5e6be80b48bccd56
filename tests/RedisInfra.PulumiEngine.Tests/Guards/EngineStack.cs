namespace RedisInfra.PulumiEngine.Tests;

/// <summary>A stack that either engine deploys, so that one test can run under both.</summary>
internal sealed class EngineStack(Checkout checkout, PulumiStack? pulumi) : IAsyncDisposable
{
    public const string Pulumi = "pulumi";
    public const string Embedded = "embedded";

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

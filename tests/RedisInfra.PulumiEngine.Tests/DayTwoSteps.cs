using System.Globalization;
using System.Runtime.Versioning;
using System.Text.Json.Nodes;

namespace RedisInfra.PulumiEngine.Tests;

/// <summary>Day-two commands that work alike on every node platform, against a deployment <c>cache</c> that holds the <see cref="CacheKeys"/>.</summary>
[UnsupportedOSPlatform("windows")]
internal static class DayTwoSteps
{
    /// <summary>Runs a command that must succeed, and returns its output.</summary>
    public static async Task<string> Output(this Checkout checkout, params string[] arguments)
    {
        var run = await checkout.Run(arguments);
        Assert.True(run.ExitCode == 0, run.ToString());
        return run.Output;
    }

    /// <summary>Runs a Redis command with <c>redisinfra connect</c>.</summary>
    public static async Task<string> Redis(this Checkout checkout, string command) => (await checkout.Output(["connect", "--user", "operator", .. command.Split(' ')])).Trim();

    public static async Task BackUpAndRestore(Checkout checkout)
    {
        await checkout.Succeeds("backup", "--to", "backups");
        Assert.Single(JsonNode.Parse(await checkout.Output("backups", "--from", "backups", "--json"))!["backups"]!.AsArray());
        await checkout.Redis("FLUSHALL");
        Assert.Equal("0", await checkout.Redis("DBSIZE"));

        await checkout.Succeeds("restore", "--deployment", "cache", "--from", "backups");
        Assert.Equal($"{CacheKeys.Count}", await checkout.Redis("DBSIZE"));
    }

    /// <summary>Rotates while an application that still has the previous secrets connects and writes again and again.</summary>
    public static async Task RotateUnderAWriter(Checkout checkout, params string[] options)
    {
        var application = await Application.StartAsync(checkout);
        await checkout.Succeeds(["rotate", .. options]);

        var last = await application.EndAsync();
        Assert.Empty(application.Failures);
        Assert.True(application.Written > 0);
        Assert.Equal(application.Written.ToString(CultureInfo.InvariantCulture), last);
    }
}

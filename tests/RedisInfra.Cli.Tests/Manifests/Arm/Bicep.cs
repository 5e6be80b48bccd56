using System.Diagnostics;
using System.Reflection;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace RedisInfra.Cli.Tests.Manifests;

/// <summary>Runs Microsoft's Bicep CLI offline, to type-check and evaluate ARM templates.</summary>
internal sealed partial class Bicep(Scratch scratch)
{
    /// <summary>Errors that the decompiler causes for a correct template, each with its cause.</summary>
    private static readonly (string Code, string Words)[] s_falsePositives =
    [
        ("BCP024", "identifier exceeds the limit"), // it names a resource after the whole expression that computes its name
        ("BCP028", "is declared multiple times"), // it names resources by type and name, which two extension resources may share
        ("BCP034", "expected an item of type \"module[]"), // it cannot resolve a deployment in another group; evaluation can
        ("BCP036", "The property \"scope\" expected"), // ARM takes a string there, Bicep a symbol
        ("BCP104", "The referenced module has errors"), // the module's own errors are reported separately
    ];

    private static string Program { get; } = typeof(Bicep).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>().Single(a => a.Key == "Bicep").Value!;

    /// <summary>Returns the diagnostics for properties that are unknown, mistyped or missing.</summary>
    public async Task<IReadOnlyList<string>> DiagnosticsAsync(JsonObject template)
    {
        // Turns off the style linter.
        scratch.Write("bicepconfig.json", """{ "analyzers": { "core": { "enabled": false } } }""");
        scratch.Write("template.json", template.ToJsonString());
        // Decompiling also compiles its result, and prints the diagnostics.
        var (code, log) = await RunAsync("decompile", "template.json", "--force");
        Assert.True(File.Exists(scratch["template.bicep"]), log);
        var found = log.Split('\n').Select(l => Diagnostic().Match(l)).Where(m => m.Success).ToList();
        Assert.True(code == 0 || found.Count > 0, log);
        return [.. found.Where(match => !IsFalsePositive(match)).Select(match => $"{match.Value}\n    {SourceLineOf(match)}")];
    }

    private static bool IsFalsePositive(Match diagnostic) => s_falsePositives.Any(
        known => known.Code == diagnostic.Groups["code"].Value && diagnostic.Value.Contains(known.Words, StringComparison.Ordinal));

    private static string SourceLineOf(Match diagnostic)
    {
        var number = int.Parse(diagnostic.Groups["line"].Value);
        return File.ReadLines(diagnostic.Groups["file"].Value).ElementAt(number - 1).Trim();
    }

    /// <summary>Returns the resources that the template would create, with every expression evaluated.</summary>
    public async Task<IReadOnlyList<JsonObject>> ResourcesAsync(JsonObject template)
    {
        scratch.Write("template.json", template.ToJsonString());
        scratch.Write("template.bicepparam", "using './template.json'\n" + string.Concat(
            ((JsonObject)template["parameters"]!).Select(p => $"param {p.Key} = 'left-out'\n")));
        var (code, log) = await RunAsync(
            "snapshot", "template.bicepparam", "--mode", "overwrite", "--location", "swedencentral", "--subscription-id", "22222222-0000-0000-0000-000000000000");
        Assert.True(code == 0, log);
        return [.. ((JsonArray)JsonNode.Parse(await File.ReadAllTextAsync(scratch["template.snapshot.json"]))!["predictedResources"]!).OfType<JsonObject>()];
    }

    private async Task<(int Code, string Log)> RunAsync(params string[] arguments)
    {
        using var process = Process.Start(new ProcessStartInfo(Program, arguments)
        {
            UseShellExecute = false,
            WorkingDirectory = scratch.Path,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment = { ["DOTNET_SYSTEM_GLOBALIZATION_INVARIANT"] = "1" },
        })!;
        var output = process.StandardOutput.ReadToEndAsync();
        var log = await process.StandardError.ReadToEndAsync() + await output;
        await process.WaitForExitAsync();
        return (process.ExitCode, log);
    }

    [GeneratedRegex(@"^(?<file>[^(]+)\((?<line>[0-9]+),[0-9]+\) : (Warning|Error) (?<code>BCP[0-9]+): .*$", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Diagnostic();
}

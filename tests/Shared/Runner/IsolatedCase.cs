using System.Diagnostics;
using System.Text.Json;
using Xunit.Sdk;

namespace RedisInfra.Tests.Runner;

/// <summary>
/// Runs one test case in a child process under build/isolate.sh. A whole process is needed because client libraries open their sockets
/// on pool threads, which cannot be moved into a network namespace.
/// </summary>
internal static class IsolatedCase
{
    private static readonly string s_isolate = Path.Combine(AppContext.BaseDirectory, "isolate.sh");
    private static readonly Lazy<bool> s_hasNamespaces = new(ProbeNamespaces);

    /// <summary>The child enforces the time limit. This is how much longer the parent waits for a child that cannot even do that.</summary>
    private static readonly TimeSpan s_grace = TimeSpan.FromSeconds(30);

    public static bool HasNamespaces => s_hasNamespaces.Value;

    public static async Task<IReadOnlyList<CaseResult>> RunAsync(IXunitTestCase testCase)
    {
        if (!HasNamespaces)
            return await SingleCase.RunAsync(testCase);

        var directory = Directory.CreateTempSubdirectory("case-");
        try
        {
            // Like /tmp, because some tests run commands as another user.
            if (!OperatingSystem.IsWindows())
                directory.UnixFileMode = (UnixFileMode)0b1_111_111_111;
            return await RunChildAsync(testCase, directory.FullName);
        }
        finally
        {
            // Unlike Directory.Delete, this never throws over a file that a test left unreadable.
            using var remove = Process.Start("rm", ["-rf", directory.FullName]);
            await remove.WaitForExitAsync(CancellationToken.None);
        }
    }

    /// <summary>The entry point of the child process.</summary>
    /// <param name="arguments">The directory that holds the serialized case and receives its results.</param>
    public static async Task Main(string[] arguments)
    {
        var directory = arguments[0];
        using var framework = new XunitTestFramework(new NullMessageSink());
        var executor = framework.GetExecutor(typeof(IsolatedCase).Assembly.GetName());
        var testCase = executor.Deserialize(await File.ReadAllTextAsync(CaseFile(directory), CancellationToken.None));
        var results = await SingleCase.RunAsync((IXunitTestCase)testCase);
        await File.WriteAllTextAsync(ResultsFile(directory), JsonSerializer.Serialize(results), CancellationToken.None);
        Environment.Exit(0); // a failed test may have left a thread running
    }

    private static async Task<IReadOnlyList<CaseResult>> RunChildAsync(IXunitTestCase testCase, string directory)
    {
        using var framework = new XunitTestFramework(new NullMessageSink());
        var serialized = framework.GetDiscoverer(testCase.TestMethod.TestClass.Class.Assembly).Serialize(testCase);
        await File.WriteAllTextAsync(CaseFile(directory), serialized, CancellationToken.None);

        var log = Path.Combine(directory, "case.log");
        var began = Stopwatch.GetTimestamp();
        using var child = Process.Start(new ProcessStartInfo(
            "sh", ["-c", """exec sh "$@" >"$0" 2>&1 </dev/null""", log, s_isolate, "dotnet", typeof(IsolatedCase).Assembly.Location, directory])
        {
            UseShellExecute = false,
            Environment = { ["TMPDIR"] = directory, ["REDISINFRA_TEST_ISOLATED"] = "true" },
        })!;
        try
        {
            var timeout = CaseSettings.TimeLimit + s_grace;
            await child.WaitForExitAsync(CancellationToken.None).WaitAsync(timeout, TimeProvider.System, CancellationToken.None);
        }
        catch (TimeoutException)
        {
            child.Kill();
            await child.WaitForExitAsync(CancellationToken.None);
            return [CaseResult.TimedOut(testCase.DisplayName, CaseSettings.TimeLimit)];
        }

        if (child.ExitCode == 0 && File.Exists(ResultsFile(directory)))
            return JsonSerializer.Deserialize<CaseResult[]>(await File.ReadAllTextAsync(ResultsFile(directory), CancellationToken.None))!;
        var failure = $"the test's process exited with {child.ExitCode} and no result:\n{await File.ReadAllTextAsync(log, CancellationToken.None)}";
        return [new(testCase.DisplayName, (decimal)Stopwatch.GetElapsedTime(began).TotalSeconds, Failure: failure)];
    }

    private static string CaseFile(string directory) => Path.Combine(directory, "case.txt");

    private static string ResultsFile(string directory) => Path.Combine(directory, "results.json");

    private static bool ProbeNamespaces()
    {
        using var probe = Process.Start("sh", ["-c", """sh "$0" true 2>/dev/null""", s_isolate]);
        probe.WaitForExit();
        return probe.ExitCode == 0;
    }
}

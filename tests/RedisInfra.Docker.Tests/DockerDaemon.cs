using System.ComponentModel;
using System.Diagnostics;

namespace RedisInfra.Docker.Tests;

/// <summary>Runs the docker CLI.</summary>
internal static class DockerDaemon
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(3);

    /// <summary>Runs a command that must succeed and returns its output.</summary>
    public static string Do(params string[] words) => RunOrThrow(words, input: null).Output;

    /// <summary>Returns the command's output, or null if it failed or Docker isn't installed.</summary>
    public static string? Try(params string[] words)
    {
        try
        {
            return Run("docker", words, input: null) is { ExitCode: 0 } result ? result.Output : null;
        }
        catch (Win32Exception)
        {
            return null;
        }
    }

    /// <summary>Runs a listing command for one stack's objects, and returns its lines.</summary>
    public static string[] List(string stack, params string[] command) =>
        Do([.. command, "--filter", $"label=redisinfra.stack={stack}"]).Split('\n', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Removes a stack's objects. This is much cheaper than <c>destroy</c>, which stops one node at a time.</summary>
    public static void RemoveStack(string stack)
    {
        Remove(List(stack, "ps", "--all", "--quiet"), "rm", "--force", "--volumes");
        Remove(List(stack, "network", "ls", "--quiet"), "network", "rm");
        Remove(List(stack, "volume", "ls", "--quiet"), "volume", "rm");
    }

    /// <summary>Returns what a container wrote to both stdout and stderr.</summary>
    public static string Logs(string container)
    {
        var logs = RunOrThrow(["logs", container], input: null);
        return logs.Output + logs.Error;
    }

    /// <summary>Sends each line to redis-cli in a node's container, as the operator, and returns the replies.</summary>
    public static string[] Redis(string container, string node, IEnumerable<string> lines, int port = 6379)
    {
        var script = string.Join(
            "; ",
            $"cd /redisinfra/nodes/{node}/secrets",
            "! grep -q TLS= ../conf/node.env || set -- --tls --cacert ca.crt --cert tls.crt --key tls.key",
            "REDISCLI_AUTH=$(cat operator) exec $(command -v redis-cli || command -v valkey-cli) \"$@\" -c --user operator --no-auth-warning"
                + $" -h $(hostname -i | cut -d ' ' -f 1) -p {port}");
        var output = RunOrThrow(["exec", "-i", container, "sh", "-c", script], string.Join('\n', lines) + "\n").Output;
        return [.. output.Trim().Split('\n').Where(line => !line.StartsWith("-> Redirected", StringComparison.Ordinal))];
    }

    /// <summary>Runs a program to its end, and kills it if it takes too long.</summary>
    public static ProcessResult Run(string program, string[] words, string? input)
    {
        using var process = Process.Start(new ProcessStartInfo(program, words)
        {
            UseShellExecute = false,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        var (output, error) = (process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
        process.StandardInput.Write(input);
        process.StandardInput.Close();
        if (!process.WaitForExit(s_timeout))
        {
            process.Kill();
            throw new TimeoutException($"{program} {string.Join(' ', words)} did not finish within {s_timeout}");
        }

        return new(process.ExitCode, output.GetAwaiter().GetResult(), error.GetAwaiter().GetResult());
    }

    private static void Remove(string[] objects, params string[] command)
    {
        if (objects.Length > 0)
            Do([.. command, .. objects]);
    }

    private static ProcessResult RunOrThrow(string[] words, string? input) => Run("docker", words, input) switch
    {
        { ExitCode: 0 } result => result,
        var failed => throw new InvalidOperationException($"docker {string.Join(' ', words)}: {failed.Error}"),
    };
}

using RedisInfra.Engine.Handlers;

namespace RedisInfra.Cli.Proving;

/// <summary>What of the repository is in use: proofs are of a commit.</summary>
internal static class Commit
{
    /// <param name="directory">The project's.</param>
    /// <param name="file">The stack file, which has to be part of it.</param>
    /// <param name="time">For the commands that ask.</param>
    /// <exception cref="CliException">The project isn't in a repository, or its files aren't those of a commit.</exception>
    public static async Task<string> ReadAsync(string directory, string file, TimeProvider time)
    {
        var commit = await GitAsync("rev-parse", "--verify", "HEAD");
        var changed = await GitAsync("status", "--porcelain", "--untracked-files=no");
        await GitAsync("ls-files", "--error-unmatch", "--", file);
        return changed.Length == 0
            ? commit
            : throw CliException.Usage("uncommitted-changes", $"a proof is tied to a commit, but these files have uncommitted changes. Commit or restore them:{Environment.NewLine}{changed}");

        async Task<string> GitAsync(params string[] words)
        {
            var result = await new Shell(time).RunAsync(new(words[^1]) { Interpreter = ["git", .. words[..^1]], Directory = directory });
            return result.ExitCode == 0
                ? result.Output.TrimEnd()
                : throw CliException.Usage("git-failed", $"a proof is tied to a commit, but `git {string.Join(' ', words)}` failed in {directory}: {result.Error.Trim()}");
        }
    }
}

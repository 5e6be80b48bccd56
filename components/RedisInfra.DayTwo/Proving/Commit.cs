using System.IO.Enumeration;
using System.Text.Json.Nodes;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>Finds the Git commit that a proof is tied to.</summary>
internal static class Commit
{
    /// <summary>The keys that the Pulumi CLI adds to a stack file that does not say how its secrets are encrypted.</summary>
    private static readonly string[] s_encryptionKeys = ["encryptionsalt", "secretsprovider", "encryptedkey"];

    /// <param name="directory">The project's directory.</param>
    /// <param name="file">The stack file, which must be part of the commit.</param>
    /// <exception cref="CommandException">The project is not in a repository, or it has uncommitted changes.</exception>
    public static async Task<string> ReadAsync(string directory, string file)
    {
        var commit = await GitAsync("rev-parse", "--verify", "HEAD");
        await GitAsync("ls-files", "--error-unmatch", "--", file);
        var root = Path.Combine(directory, await GitAsync("rev-parse", "--show-cdup"));
        var status = await GitAsync("status", "--porcelain", "--untracked-files=no", "--no-renames", "-z");
        var changes = new List<string>();
        foreach (var entry in status.Split('\0', StringSplitOptions.RemoveEmptyEntries))
        {
            if (!await IsPulumisOwnEditAsync(entry))
                changes.Add(entry);
        }

        if (changes.Count == 0)
            return commit;
        const string Heading = "a proof is tied to a commit, but these files have uncommitted changes. Commit or restore them:";
        throw CommandException.Usage("uncommitted-changes", string.Join(Environment.NewLine, changes.Prepend(Heading)));

        // A status entry is two status letters, a space and the path.
        async Task<bool> IsPulumisOwnEditAsync(string statusEntry)
        {
            var path = statusEntry[3..];
            var isModified = statusEntry.StartsWith(" M", StringComparison.Ordinal);
            if (!isModified || !FileSystemName.MatchesSimpleExpression("Pulumi.*.y*ml", Path.GetFileName(path)))
                return false;
            var committed = YamlFile.Parse(await GitAsync("show", $"HEAD:{path}"), path);
            return AddsOnlyEncryptionKeys(committed, YamlFile.Read(Path.Combine(root, path)));
        }

        async Task<string> GitAsync(params string[] words)
        {
            // This process may have exported the stack's decrypted configuration.
            var request = new ProcessRequest(["git", .. words]) { Directory = directory }.WithVariable("PULUMI_CONFIG", value: null);
            var result = await ProcessRunner.CaptureAsync(request);
            return result.ExitCode == 0
                ? result.Output.TrimEnd()
                : throw CommandException.Usage("git-failed", $"a proof is tied to a commit, but `git {string.Join(' ', words)}` failed in {directory}: {result.Error.Trim()}");
        }
    }

    // `pulumi up` makes this edit in every fresh clone of such a stack file. It changes no setting.
    private static bool AddsOnlyEncryptionKeys(JsonObject committed, JsonObject current)
    {
        foreach (var key in s_encryptionKeys.Where(key => !committed.ContainsKey(key)))
            current.Remove(key);
        return JsonNode.DeepEquals(committed, current);
    }
}

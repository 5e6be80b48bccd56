namespace RedisInfra.Cli.Tests.Contract;

/// <summary>
/// The snapshots trust their files. These tests compare the files with git history, so that deleting a line does not hide a removal.
/// </summary>
public sealed class ReleasedLinesTests
{
    private const string Corrections = "tests/RedisInfra.Cli.Tests/Contract/corrections.tsv";

    private static readonly string[] s_files = [ContractSnapshot.Directory];

    private static readonly string[] s_patchOptions = ["--unified=0", "--no-renames", "--no-color", "--no-prefix", "--no-ext-diff"];

    [Fact]
    public void Every_line_that_was_ever_on_main_is_still_listed()
    {
        Requires.That(Release.IsInHistory, "this clone does not have the released commit: run `git fetch --unshallow`");
        var emptyTree = Release.Git("hash-object", "-t", "tree", "/dev/null").Trim();
        var released = Added(Release.Git(["diff", .. s_patchOptions, emptyTree, Release.First, "--", .. s_files])).ToList();
        var since = Added(Release.Git(["log", "--patch", "--first-parent", "-m", "--format=", .. s_patchOptions, $"{Release.First}..{NewestCommitOnMain()}", "--", .. s_files]));
        Assert.NotEmpty(since);

        var corrected = Corrected().ToList();
        var missing = released.Union(since).Except(Listed())
            .Where(entry => !corrected.Exists(row => row.List == entry.List && entry.Line.Contains(row.Line, StringComparison.Ordinal)))
            .Select(entry => $"{entry.List}: {entry.Line}").ToList();
        Assert.True(missing.Count == 0, $"These lines were released and are no longer listed. Restore them (docs/reference/compatibility.md):\n  {string.Join("\n  ", missing)}");
    }

    /// <summary>Leaves out the commits of a branch, which are not released yet.</summary>
    private static string NewestCommitOnMain()
    {
        var main = Lines(Release.Git("for-each-ref", "--format=%(refname)", "refs/heads/main", "refs/remotes/origin/main"));
        return main.Length == 0 ? "HEAD" : Release.Git(["merge-base", "HEAD", .. main]).Trim();
    }

    private static IEnumerable<(string List, string Line)> Added(string patch)
    {
        var file = "";
        foreach (var line in Lines(patch))
        {
            if (line.StartsWith("+++ ", StringComparison.Ordinal))
                file = line[4..];
            else if (line is ['+', _, ..])
                yield return Entry(file, line[1..]);
        }
    }

    private static IEnumerable<(string List, string Line)> Listed() =>
        from file in Lines(Release.Git(["ls-files", "--cached", "--others", "--exclude-standard", "--", .. s_files]))
        where File.Exists(Repository.Path(file))
        from line in Lines(Repository.Read(file))
        select Entry(file, line);

    private static IEnumerable<(string List, string Line)> Corrected()
    {
        foreach (var row in Lines(Repository.Read(Corrections)).Skip(1))
        {
            if (row.Split('\t') is not [var list, var line, { Length: > 0 }])
                throw new FormatException($"{Corrections}: a row needs a list, a line and a reason, separated by tabs: {row}");
            yield return (list, line);
        }
    }

    private static (string List, string Line) Entry(string file, string line) => (Path.GetFileName(file), line);

    private static string[] Lines(string text) => text.Split('\n', StringSplitOptions.RemoveEmptyEntries);
}

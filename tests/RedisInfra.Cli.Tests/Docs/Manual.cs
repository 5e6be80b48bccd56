using System.Text.RegularExpressions;

namespace RedisInfra.Cli.Tests.Docs;

/// <summary>Finds the documentation's pages, their code samples, and the product's source files.</summary>
internal static partial class Manual
{
    /// <summary>The pages under docs/ and at the root, as paths from the root.</summary>
    public static IEnumerable<string> Pages => Relative(Directory.GetFiles(Repository.Path(""), "*.md")).Concat(FilesIn("*.md", "docs"));

    /// <summary>The source files whose text can reach a user.</summary>
    public static IEnumerable<string> ProductFiles =>
        FilesIn("*", "cli", "components", "stacks").Where(file => Path.GetExtension(file) is ".cs" or ".sh" or ".lua" or ".cjs");

    /// <summary>Returns the matching files below the folders, without build output.</summary>
    public static IEnumerable<string> FilesIn(string pattern, params string[] folders) =>
        Relative(folders.SelectMany(folder => Directory.GetFiles(Repository.Path(folder), pattern, SearchOption.AllDirectories)))
            .Where(file => !file.Split('/').Any(name => name is "bin" or "obj"));

    /// <summary>Returns a page's code blocks in one language, without the indentation of a list item.</summary>
    public static IEnumerable<string> Samples(string page, string language) => SamplesIn(Repository.Read(page), language);

    public static IEnumerable<string> SamplesIn(string text, string language) =>
        from block in CodeBlock().Matches(text)
        where block.Groups["language"].Value == language
        let indent = block.Groups["indent"].Length
        select string.Join('\n', block.Groups["code"].Value.Split('\n').Select(line => line[Math.Min(indent, line.Length)..]));

    public static string WithoutSamples(string text) => CodeBlock().Replace(text, "");

    private static IEnumerable<string> Relative(IEnumerable<string> paths) =>
        paths.Select(path => Path.GetRelativePath(Repository.Path(""), path).Replace('\\', '/')).Order(StringComparer.Ordinal);

    [GeneratedRegex("^(?<indent> *)```(?<language>[a-z]*)\n(?<code>.*?)^ *```", RegexOptions.Multiline | RegexOptions.Singleline | RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex CodeBlock();
}

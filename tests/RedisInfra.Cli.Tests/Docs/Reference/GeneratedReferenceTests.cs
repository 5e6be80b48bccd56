namespace RedisInfra.Cli.Tests.Docs;

/// <summary>The generated pages match the code. <c>ACCEPT=1</c> rewrites them.</summary>
public sealed class GeneratedReferenceTests
{
    private static readonly Dictionary<string, Func<ReferencePage>> s_pages = new(StringComparer.Ordinal)
    {
        ["runbooks.md"] = AlertReference.Create,
        ["reference/checks.md"] = CheckReference.Create,
        ["reference/json.md"] = JsonReference.Create,
        ["reference/azure-rules.md"] = CodeReference.OfAzureRules,
        ["reference/cli.md"] = CliReference.Create,
        ["reference/client-libraries.md"] = LibraryReference.Create,
        ["reference/codes.md"] = CodeReference.OfMessages,
        ["reference/csharp-api.md"] = ApiReference.Create,
        ["reference/settings.md"] = SettingsReference.Create,
    };

    public static TheoryData<string> Pages { get; } = [.. s_pages.Keys];

    [Theory]
    [MemberData(nameof(Pages))]
    public void A_generated_page_is_up_to_date(string name)
    {
        var path = Repository.Path($"docs/{name}");
        var expected = s_pages[name]().ToString();

        if (Environment.GetEnvironmentVariable("ACCEPT") == "1")
            File.WriteAllText(path, expected);
        Assert.True(File.ReadAllText(path) == expected, $"docs/{name} is out of date. Run this test with ACCEPT=1, and review the diff");
    }
}

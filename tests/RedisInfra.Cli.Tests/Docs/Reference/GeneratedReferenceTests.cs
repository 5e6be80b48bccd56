namespace RedisInfra.Cli.Tests.Docs;

/// <summary>The generated pages in docs/reference match the code. <c>ACCEPT=1</c> rewrites them.</summary>
public sealed class GeneratedReferenceTests
{
    private static readonly Dictionary<string, Func<ReferencePage>> s_pages = new(StringComparer.Ordinal)
    {
        ["alerts.md"] = AlertReference.Create,
        ["azure-rules.md"] = CodeReference.OfAzureRules,
        ["cli.md"] = CliReference.Create,
        ["client-libraries.md"] = LibraryReference.Create,
        ["codes.md"] = CodeReference.OfMessages,
        ["csharp-api.md"] = ApiReference.Create,
        ["settings.md"] = SettingsReference.Create,
    };

    public static TheoryData<string> Pages { get; } = [.. s_pages.Keys];

    [Theory]
    [MemberData(nameof(Pages))]
    public void A_generated_page_is_up_to_date(string name)
    {
        var path = Repository.Path($"docs/reference/{name}");
        var expected = s_pages[name]().ToString();

        if (Environment.GetEnvironmentVariable("ACCEPT") == "1")
            File.WriteAllText(path, expected);
        Assert.True(File.ReadAllText(path) == expected, $"docs/reference/{name} is out of date. Run this test with ACCEPT=1, and review the diff");
    }
}

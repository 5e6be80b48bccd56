using RedisInfra.Cli.Explaining;

namespace RedisInfra.Cli.Tests.Docs;

/// <summary>Generates the pages that explain the codes in messages.</summary>
internal static class CodeReference
{
    public static ReferencePage OfMessages()
    {
        var page = new ReferencePage("Error codes", "cli/RedisInfra.Cli/Explaining/codes.txt");
        page.Add("Errors, warnings and log lines end with a code in brackets, such as `[stack-locked]`. The wording of a message may change, but its code does not.\n"
            + "`redisinfra explain stack-locked` prints the same explanation as this page. Numbers such as `(A12)` are [rules for Azure](azure-rules.md).");
        page.Add("\"Run the update\" means `pulumi up` or `redisinfra up`, whichever deployed the stack.");
        return WithTables(page, "Code", CodeExplanation.OfMessages);
    }

    public static ReferencePage OfAzureRules()
    {
        var page = new ReferencePage("Rules for Azure", "cli/RedisInfra.Cli/Explaining/azure-rules.txt");
        page.Add("Each error or warning about [Azure's managed services](../how-to/azure.md) or [AKS](../how-to/aks.md) names its rule. "
            + "`redisinfra explain A12` prints one.\nThe managed services also refuse `auth.password` and `backup`.");
        return WithTables(page, "Rule", CodeExplanation.OfAzureRules);
    }

    private static ReferencePage WithTables(ReferencePage page, string column, IEnumerable<CodeExplanation> explanations)
    {
        foreach (var subject in explanations.GroupBy(explanation => explanation.Subject, StringComparer.Ordinal))
        {
            page.Add($"## {subject.Key}");
            page.AddTable([column, "Meaning"], subject.Select(each => new[] { string.Join(", ", each.Codes.Select(code => $"`{code}`")), each.Text }));
        }

        return page;
    }
}

using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Explaining;

/// <summary>What the stable codes of some messages mean, and what to do about them.</summary>
/// <param name="Subject">The heading under which the reference lists the codes.</param>
internal sealed record CodeExplanation(string Subject, ImmutableArray<string> Codes, string Text)
{
    /// <summary>The codes in brackets, such as <c>[stack-locked]</c>.</summary>
    public static ImmutableArray<CodeExplanation> OfMessages { get; } = Read("codes.txt");

    /// <summary>The numbers of the rules for Azure, such as <c>(A12)</c>.</summary>
    public static ImmutableArray<CodeExplanation> OfAzureRules { get; } = Read("azure-rules.txt");

    /// <summary>Finds a code, with or without the brackets that messages put around it. Returns null if there is no such code.</summary>
    public static CodeExplanation? Find(string code) =>
        OfMessages.Concat(OfAzureRules).FirstOrDefault(explanation => explanation.Codes.Contains(code.Trim('[', ']', '(', ')'), StringComparer.OrdinalIgnoreCase));

    // A line is `# SUBJECT`, or `CODE, CODE: TEXT`.
    private static ImmutableArray<CodeExplanation> Read(string file)
    {
        var explanations = ImmutableArray.CreateBuilder<CodeExplanation>();
        var subject = "";
        foreach (var line in EmbeddedText.Read(typeof(CodeExplanation).Assembly, file).Split('\n', StringSplitOptions.RemoveEmptyEntries))
        {
            if (line.StartsWith("# ", StringComparison.Ordinal))
            {
                subject = line[2..];
                continue;
            }

            var parts = line.Split(": ", count: 2);
            explanations.Add(new(subject, [.. parts[0].Split(", ")], parts[1]));
        }

        return explanations.ToImmutable();
    }
}

using System.Text.RegularExpressions;

namespace RedisInfra.Topology;

/// <summary>
/// Recognizes a text that stands for a secret instead of being one. Anyone who can read the stack file or the pipeline could guess it. A pattern must
/// match the whole text or several characters in a row, so that a random password with the same punctuation passes.
/// </summary>
internal static partial class SecretPlaceholder
{
    public const string Code = "secret-placeholder";

    private const RegexOptions Options =
        RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.IgnorePatternWhitespace;

    private const int Timeout = 1000;
    private const string Capitals = "(?-i:[A-Z_][A-Z0-9_]*)";
    private const string Name = @"[a-z_][\w.\-\x20]*";
    private const string Noun = "(password|passwd|passphrase|pass|pwd|secret|key|token)";

    // A name such as redis_password or RedisPassword. Without digits, which `$ecret123` has.
    private const string SecretName = $"[a-z_.:-]*{Noun}[a-z_.:-]*";

    /// <summary>Returns what the text is instead of a secret, as a predicate that quotes none of it. Null if it may be a secret.</summary>
    public static string? Describe(string text) => text.Trim() switch
    {
        var trimmed when Variable().IsMatch(trimmed) => "is a variable or a template that nothing has expanded",
        var trimmed when Reference().IsMatch(trimmed) => "is a reference to a secret that nothing has resolved",
        var trimmed when Unresolved().IsMatch(trimmed) => "is the text that a program prints for a hidden, missing or unresolved value",
        var trimmed when Sample().IsMatch(trimmed) => "is a sample value that was meant to be replaced",
        _ => null,
    };

    [GeneratedRegex(
        $$$"""
        ^( \$\{.+\} | \$\(.+\) | \$\[{{{Name}}}\] | `[a-z]+\x20.+` | \{\{.+\}\} | \{%.+%\} | <%.+%> | \#\{.+\}\#? | \(\({{{Name}}}\)\)
         | \${{{Capitals}}} | \${{{SecretName}}} | \$env:\w+ | %{{{Name}}}% | %\({{{Name}}}\)s | \{{{{SecretName}}}\}
         | __{{{Capitals}}}__ | @@?{{{Capitals}}}@@? | (?-i:([A-Z]+_)+(PASSWORD|PASSPHRASE|PASS|PWD|SECRET|KEY)) )\z
        | \$\{(?-i:[A-Z][A-Z0-9_]{4,})\} | \$\((?-i:[A-Z][A-Z0-9_]{4,})\) | \$\{{{{SecretName}}}\} | \$\{\{\x20*(secrets|env|vars)\.
        """,
        Options,
        Timeout)]
    private static partial Regex Variable();

    [GeneratedRegex(
        """
        ^( (vault|secretref|keyvaultref|secretsmanager|secure): | (op|sm|ssm|gcpsm|awssm|akv|azurekeyvault|doppler|env|file|secret|ref\+\w+)://
         | env:(?-i:[A-Z_][A-Z0-9_]*)\z | file:/ | /(var/)?run/secrets/ | @Microsoft\.KeyVault\( | https://[\w-]+\.vault\.[\w.]+/secrets/
         | arn:aws[\w-]*:(secretsmanager|ssm): | projects/[\w-]+/secrets/ | ENC\[\w+, | \$ANSIBLE_VAULT; | v1:[\w+/]{16}:[\w+/]{22,}=*\z )
        """,
        Options,
        Timeout)]
    private static partial Regex Reference();

    [GeneratedRegex(
        """
        ^( \[(secret|unknown|redacted|masked|hidden|object\x20\w+)\] | \(sensitive(\x20value)?\) | redacted | \*{3,} | null | undefined | none | nil )\z
        | Calling\x20(\[ToString\]|\[toJSON\]|__str__)\x20on\x20an | Pulumi\.(Output|Input)`1 | ^System\.[\w.]+(`\d\[.+\]|SecureString)\z
        """,
        Options,
        Timeout)]
    private static partial Regex Unresolved();

    [GeneratedRegex(
        $$"""
        ^( <[a-z_][\w.:/\#\-\x20]*> | \[{{SecretName}}\] | x{3,} | \.{3} | todo | tbd | fixme | placeholder
         | (please[-_.]?)?(change|replace)[-_.]?(me|it|this)([-_.]?(please|now|later|{{Noun}}|in[-_.]?prod(uction)?))?\d{0,4}!?
         | (your|insert|enter)[-_.]?([a-z]+[-_.]?)?{{Noun}}([-_.]?here)? | {{Noun}}[-_.]?(goes[-_.]?)?here )\z
        """,
        Options,
        Timeout)]
    private static partial Regex Sample();
}

using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Engine.Manifests;
using RedisInfra.Verification;

namespace RedisInfra.Cli.Rendering;

/// <summary>Formats the deployments' connection variables as shell exports, an env file or Kubernetes Secrets.</summary>
internal static class OutputsFormat
{
    public const string Json = "json";

    private const string Shell = "env";
    private const string EnvFile = "dotenv";
    private const string Secret = "k8s-secret";

    public static ImmutableArray<string> All { get; } = [Shell, EnvFile, Json, Secret];

    /// <param name="format">Any format except JSON.</param>
    public static string Write(string format, JsonObject outputs)
    {
        var deployments = ((JsonObject)outputs["deployments"]!)
            .Select(d => (Name: d.Key, Variables: d.Value!["environment"] as JsonObject ?? []))
            .ToList();
        if (format == Secret)
            return string.Join("---\n", deployments.Select(d => YamlText.Of(SecretOf(d.Name, d.Variables))));

        var lines = new List<string>();
        foreach (var (deployment, variables) in deployments)
        {
            // With several deployments, each variable is prefixed with its deployment's name.
            var prefix = deployments.Count == 1 ? "" : $"{deployment.ToUpperInvariant().Replace('-', '_')}_";
            foreach (var (name, value) in variables)
                lines.Add(Assignment(format, prefix + name, value!.ToString()));
        }

        return string.Concat(lines);
    }

    // Single quotes preserve every character, including newlines, in shells and in env files.
    private static string Assignment(string format, string name, string value)
    {
        if (format == Shell)
            return $"export {name}={ShellWord.Of(value)}\n";
        return value.All(IsPlain) ? $"{name}={value}\n" : $"{name}={ShellWord.Of(value)}\n";
    }

    private static JsonObject SecretOf(string deployment, JsonObject variables) => new()
    {
        ["apiVersion"] = "v1",
        ["kind"] = "Secret",
        ["metadata"] = new JsonObject { ["name"] = ConnectionSecretLayout.NameOf(deployment, variables["REDIS_USERNAME"]?.ToString()) },
        ["type"] = "Opaque",
        ["stringData"] = variables.DeepClone(),
    };

    private static bool IsPlain(char c) => char.IsAsciiLetterOrDigit(c) || c is '.' or ':' or '/' or '@' or '_' or '-' or ',' or '=' or '?' or '%' or '+';
}

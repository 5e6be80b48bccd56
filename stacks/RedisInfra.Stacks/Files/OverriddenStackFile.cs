using System.Text.Json.Nodes;

namespace RedisInfra.Stacks;

/// <summary>Builds a copy of a stack file with the <c>-c</c> overrides applied, for one run of the Pulumi CLI. Secrets stay encrypted.</summary>
internal static class OverriddenStackFile
{
    /// <summary>Returns the copy as JSON, which Pulumi reads as YAML.</summary>
    /// <param name="config">The configuration that results from the overrides.</param>
    /// <exception cref="CommandException">An override holds a secret, which Pulumi would keep unencrypted in the stack's history.</exception>
    public static string Text(ProjectFile project, string stack, IReadOnlyList<ConfigOverride> overrides, StackConfig config)
    {
        var secrets = config.Deployments.SelectMany(d => d.Written.Values)
            .Append(new(config.Verification.Settings?.Probe ?? "", "redisinfra:verification.probe", IsSecret: true, IsText: true))
            .Where(setting => setting.IsSecret && setting.Value.Length > 0);
        bool IsInOverride(WrittenSetting secret) => overrides.Any(each => each.Value.Contains(secret.Value, StringComparison.Ordinal));

        if (secrets.FirstOrDefault(IsInOverride) is { } exposed)
        {
            throw CommandException.Usage(
                "needs-secret-option", $"-c {exposed.Place}: is a secret, and Pulumi would keep it unencrypted in the stack's history. Set it with `pulumi config set --secret --path`");
        }

        var yaml = YamlFile.Read(project.StackFile(stack));
        yaml["config"] = StackFile.Merge(project, yaml["config"] as JsonObject ?? [], overrides, (_, value) => value?.DeepClone());
        return yaml.ToJsonString(new() { Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping });
    }
}

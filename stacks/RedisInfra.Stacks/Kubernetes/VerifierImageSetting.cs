using System.Text.Json.Nodes;

namespace RedisInfra.Stacks;

/// <summary>Finds where a stack file needs <c>platform.verificationImage</c>. It does not validate the file, because a schedule without the image is an error.</summary>
internal static class VerifierImageSetting
{
    private const string Name = "verificationImage";

    /// <summary>Returns no edits for a stack without deployments, whose program creates the components itself.</summary>
    /// <exception cref="CommandException">The stack file is missing, or none of its deployments is on Kubernetes.</exception>
    public static List<SettingEdit> EditsFor(ProjectFile project, string stack, string image)
    {
        var path = project.StackFile(stack);
        var values = File.Exists(path) ? StackFile.Of(project, path, YamlFile.Read(path), [], decrypt: null).Values : throw StackFile.Missing(project, stack);
        JsonObject Read(string key) => values.TryGetValue(StackConfig.KeyPrefix + key, out var json) && json.StartsWith('{') ? JsonNode.Parse(json)!.AsObject() : [];
        SettingEdit Edit(params string[] owner) => new([.. owner, "platform", Name], YamlFlow.Text(image));

        var deployments = Read("deployments");
        if (deployments.Count == 0)
            return [];
        var defaultKind = KindShorthand.PlatformSetting(Read("defaults"), "kind");
        var onKubernetes = deployments.Where(d => (KindShorthand.PlatformSetting(d.Value, "kind") ?? defaultKind) == DeploymentSpec.Kubernetes).ToList();
        if (onKubernetes.Count == 0)
            throw CommandException.Usage("unsupported-on-platform", $"stack '{stack}' has no deployment on Kubernetes, so it needs no image. Choose another stack with --stack");
        if (defaultKind != DeploymentSpec.Kubernetes || onKubernetes.Count < deployments.Count)
            return [.. onKubernetes.Select(d => Edit("deployments", d.Key))];
        return [Edit("defaults"), .. onKubernetes.Where(d => KindShorthand.PlatformSetting(d.Value, Name) is not null).Select(d => Edit("deployments", d.Key))];
    }
}

using k8s.KubeConfigModels;
using RedisInfra.Topology;
using RedisInfra.Verification;
using YamlDotNet.Core;
using YamlDotNet.Serialization;
using YamlDotNet.Serialization.NamingConventions;

namespace RedisInfra.Operations;

/// <summary>
/// Selects a context from kubeconfigs by kubectl's rules. The library's own selection ignores the case of names, resolves all relative paths against
/// the first file, and falls back to other clusters.
/// </summary>
internal static class KubeconfigReader
{
    private const char ByteOrderMark = '\uFEFF';

    /// <exception cref="CommandException">The text is not a kubeconfig.</exception>
    public static K8SConfiguration Parse(string text, string origin = "the kubeconfig")
    {
        try
        {
            // The library neither limits aliases nor finds the line of a syntax error.
            YamlFile.Load(text, origin, YamlRules.Foreign);
            return Deserialize(text.TrimStart(ByteOrderMark)) ?? new();
        }
        catch (CommandException e)
        {
            throw Invalid(e.Message);
        }
        catch (YamlException e)
        {
            // The parser's message may quote a token or a key.
            throw Invalid($"{origin} is not a valid kubeconfig (line {e.Start.Line}). Check it with `kubectl config view`");
        }
    }

    /// <summary>Reads the files in a list such as <c>$KUBECONFIG</c>. Missing files are skipped, unless all are missing.</summary>
    /// <exception cref="CommandException">No file exists, or one cannot be read.</exception>
    public static List<K8SConfiguration> ReadFiles(string paths)
    {
        var files = paths.Split(Path.PathSeparator)
            .Select(UserPath.ExpandHome)
            .Where(File.Exists)
            .ToList();
        if (files.Count == 0)
            throw Invalid($"the kubeconfig {paths} does not exist. Name an existing file");
        return files.ConvertAll(ReadFile);
    }

    /// <summary>Returns a kubeconfig that holds only the context, its cluster and its user. The first file that defines a name wins.</summary>
    /// <param name="contextName">Null for the current context.</param>
    /// <param name="clusterName">Replaces the context's cluster.</param>
    /// <exception cref="CommandException">A name is not defined.</exception>
    public static K8SConfiguration Select(IReadOnlyList<K8SConfiguration> files, string? contextName, string? clusterName)
    {
        var contexts = files.SelectMany(file => file.Contexts ?? []).ToList();
        var choices = contexts.Count == 0 ? "It has no contexts" : $"Choose one of: {string.Join(", ", contexts.Select(c => c.Name))}";
        contextName ??= files.Select(file => file.CurrentContext).FirstOrDefault(name => !string.IsNullOrEmpty(name))
            ?? throw Invalid($"the kubeconfig has no current context. {choices}");
        var context = contexts.Find(c => c.Name == contextName) ?? throw Invalid($"the kubeconfig has no context `{contextName}`. {choices}");
        var details = context.ContextDetails ??= new();
        details.Cluster = clusterName ?? details.Cluster;
        var cluster = files.SelectMany(file => file.Clusters ?? []).FirstOrDefault(c => c.Name == details.Cluster)
            ?? throw Invalid($"the kubeconfig's context `{contextName}` names the cluster `{details.Cluster}`, which is not defined. Add it under `clusters`");
        var user = files.SelectMany(file => file.Users ?? []).FirstOrDefault(u => u.Name == details.User);
        if (user?.UserCredentials?.ExternalExecution is { } plugin)
        {
            // The library would find only NAME.exe, but the Google Cloud and Azure CLIs are batch files.
            if (OperatingSystem.IsWindows() && plugin.Command is { } command && ProgramPath.Find(command) is { } program)
                plugin.Command = program;
            // The library joins a plugin's arguments with spaces, and .NET splits them again by the rules of a Windows command line.
            plugin.Arguments = plugin.Arguments?.Select(WindowsArgument.Quote).ToList();
        }

        return new() { CurrentContext = contextName, Contexts = [context], Clusters = [cluster], Users = user is null ? [] : [user] };
    }

    public static CommandException Invalid(string message) => CommandException.Failed(ClusterErrors.InvalidKubeconfig, message);

    // The library's loader has these options too, but it first inspects every type of the Kubernetes API, which is slow.
    private static K8SConfiguration? Deserialize(string text) => new DeserializerBuilder()
        .WithNamingConvention(CamelCaseNamingConvention.Instance)
        .WithAttemptingUnquotedStringTypeDeserialization()
        .IgnoreUnmatchedProperties()
        .Build()
        .Deserialize<K8SConfiguration?>(new MergingParser(new Parser(new StringReader(text))));

    private static K8SConfiguration ReadFile(string path)
    {
        K8SConfiguration config;
        try
        {
            config = Parse(SmallFile.ReadText(path, SmallFile.MaxDocumentBytes), path);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw Invalid($"cannot read the kubeconfig {path}: {e.Message}");
        }

        var directory = Path.GetDirectoryName(Path.GetFullPath(path))!;
        string? Absolute(string? file) => string.IsNullOrEmpty(file) ? file : Path.GetFullPath(file, directory);
        foreach (var server in (config.Clusters ?? []).Select(cluster => cluster.ClusterEndpoint).Where(server => server is not null))
            server.CertificateAuthority = Absolute(server.CertificateAuthority);
        foreach (var user in (config.Users ?? []).Select(user => user.UserCredentials).Where(user => user is not null))
        {
            user.ClientCertificate = Absolute(user.ClientCertificate);
            user.ClientKey = Absolute(user.ClientKey);
            if (user.ExternalExecution is { Command: { } command } plugin && Path.GetFileName(command) != command)
                plugin.Command = Absolute(command);
        }

        return config;
    }
}

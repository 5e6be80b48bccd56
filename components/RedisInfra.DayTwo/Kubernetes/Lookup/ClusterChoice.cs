namespace RedisInfra.DayTwo;

/// <summary>The cluster in which a command looks for a stack's deployments.</summary>
/// <param name="IsNamed">Whether the user or the stack selected it. Otherwise it is only a kubeconfig's current context, which may be any cluster.</param>
internal sealed record ClusterChoice(KubernetesCluster Cluster, bool IsNamed)
{
    public const string NoKubeconfig = "no-kubeconfig";

    /// <summary>Applies the order of precedence: the command's options, the stack, <c>KUBECONFIG</c>, and <c>~/.kube/config</c>.</summary>
    /// <param name="options">A file's path and a context.</param>
    /// <param name="stack">A kubeconfig's text and a context.</param>
    /// <exception cref="CommandException">There is no kubeconfig, or it cannot be read.</exception>
    public static ClusterChoice Of((string? Path, string? Context) options, (string? Text, string? Context) stack, Func<string, string?> environment)
    {
        if (options.Path is null && stack.Text is { Length: > 0 } text)
            return new(KubernetesCluster.FromProvider(text, options.Context ?? stack.Context), IsNamed: true);

        var files = options.Path ?? DefaultFiles(environment) ?? throw CommandException.Failed(
            NoKubeconfig,
            "no kubeconfig was found. Pass --kubeconfig FILE, or set KUBECONFIG");
        var contexts = KubeconfigReader.ReadFiles(files).SelectMany(file => file.Contexts ?? []).Select(context => context.Name).ToList();
        // A kubeconfig that was issued for a ServiceAccount may have another name for the stack's context.
        var named = options.Context ?? contexts.Find(name => name == stack.Context);
        var isOnlyContextOfGivenFile = options.Path is not null && stack.Context is null && contexts.Count == 1;
        return new(KubernetesCluster.FromFile(files, named), IsNamed: named is not null || isOnlyContextOfGivenFile);
    }

    private static string? DefaultFiles(Func<string, string?> environment)
    {
        var files = "";
        if (environment("KUBECONFIG") is { Length: > 0 } list)
            files = list;
        else if (HomesOf(environment).Select(home => Path.Combine(home, ".kube", "config")).FirstOrDefault(File.Exists) is { } file)
            files = file;
        return files.Split(Path.PathSeparator).Any(File.Exists) ? files : null;
    }

    /// <summary>Lists the directories in which kubectl looks for <c>.kube</c>, in its order.</summary>
    private static IEnumerable<string> HomesOf(Func<string, string?> environment)
    {
        string?[] homes = OperatingSystem.IsWindows()
            ? [environment("HOME"), environment("HOMEDRIVE") + environment("HOMEPATH"), environment("USERPROFILE")]
            : [environment("HOME")];
        return homes.OfType<string>().Where(home => home.Length > 0);
    }
}

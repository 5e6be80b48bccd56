using RedisInfra.Topology;

namespace RedisInfra.Components.Local;

/// <summary>Where a deployment's files lie on this machine, and the commands that name them.</summary>
internal sealed record LocalLayout(string Root, string Deployment)
{
    /// <summary>The script that runs a node.</summary>
    public const string Entry = "local.sh";

    /// <summary>The script that cuts a node off from the others.</summary>
    public const string Partition = "partition.sh";

    /// <summary>What the scripts of processes share.</summary>
    public const string Process = "process.sh";

    /// <summary>The directory from which the deployment forms.</summary>
    public const string Form = "form";

    /// <summary>The exporter's directory.</summary>
    public const string Exporter = "exporter";

    /// <summary>The directory of the scripts.</summary>
    public const string Bin = "bin";

    private readonly string _quoted = ShellWord.WithinQuotes(Path.Combine(Root, Deployment));

    /// <summary>Where each node has a directory.</summary>
    public string Nodes { get; } = Path.Combine(Root, Deployment);

    public string Home(string node) => Path.Combine(Nodes, node);

    /// <summary>A command that runs a verb of a script on a node's directory.</summary>
    public string Script(string verb, string node, string script = Entry) =>
        $"sh '{_quoted}/{Bin}/{script}' {verb} '{_quoted}/{ShellWord.WithinQuotes(node)}'";

    /// <summary>A command that runs a verb of the node scripts on a node's directory.</summary>
    public string Node(string verb, string node) =>
        $"NODE_HOME='{_quoted}/{ShellWord.WithinQuotes(node)}' sh '{_quoted}/{Bin}/{NodeScripts.Entry}' {verb}";

    /// <summary>Where a script is, as a word for sh.</summary>
    public string PathOf(string script) => $"'{_quoted}/{Bin}/{script}'";
}

using System.Diagnostics;
using System.Text.Json.Nodes;
using RedisInfra.WarmStart;

namespace RedisInfra.EndToEnd.Tests;

/// <summary>A temporary project directory with a stack file, in which the CLI runs as it does for a user.</summary>
internal sealed class TestProject : IAsyncDisposable
{
    private const string ProjectFile = "name: redisinfra\nruntime: dotnet\nmain: stacks/RedisInfra.Stacks\n";

    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("redisinfra-e2e-");

    private readonly string _stackName;

    /// <param name="stack">The stack file.</param>
    /// <param name="name">The stack's name.</param>
    /// <param name="directory">The project's subdirectory within the test's temporary directory.</param>
    public TestProject(string stack, string name = "local", string directory = "")
    {
        _stackName = name;
        Root = Directory.CreateDirectory(Path.Combine(_directory.FullName, directory)).FullName;
        File.WriteAllText(Path.Combine(Root, "Pulumi.yaml"), ProjectFile);
        WriteStack(stack);
        Variables["GITHUB_ACTIONS"] = null; // the CLI formats its output differently there
        Variables["PULUMI_BACKEND_URL"] = $"file://{_directory.FullName}"; // an installed Pulumi CLI must not contact the developer's backend
        foreach (var (variable, value) in WithoutPublicCas)
            Variables[variable] = value;
    }

    /// <summary>The tests' servers have private CAs, but .NET would parse all public ones before its first TLS handshake.</summary>
    public static IEnumerable<KeyValuePair<string, string>> WithoutPublicCas { get; } =
        [new("SSL_CERT_FILE", "/dev/null"), new("SSL_CERT_DIR", "/dev/null")];

    /// <summary>The ReadyToRun build that CI names, which starts faster. Otherwise the build beside the tests, which is never stale.</summary>
    public static string DefaultCli { get; } =
        Environment.GetEnvironmentVariable("REDISINFRA_TEST_CLI") ?? Path.Combine(AppContext.BaseDirectory, "redisinfra.dll");

    public string Root { get; }

    /// <summary>The path of the redisinfra.dll that runs.</summary>
    public string Cli { get; set; } = DefaultCli;

    /// <summary>A command prefix that starts the CLI, for example as another user or with a limit. Default: none.</summary>
    public string[] CommandPrefix { get; set; } = [];

    /// <summary>The environment variables to change for the following commands. Null removes one.</summary>
    public Dictionary<string, string?> Variables { get; } = new(StringComparer.Ordinal);

    /// <summary>Whether commands get <c>--stack</c>. Default: true.</summary>
    public bool PassesStackOption { get; set; } = true;

    /// <summary>True for a test in which no command may run in a process of the <see cref="WarmPool"/>.</summary>
    public bool AlwaysStartsProcess { get; init; }

    /// <summary>False for a test that removes its containers in a quicker way.</summary>
    public bool DestroysOnDispose { get; init; } = true;

    /// <summary>Returns a path in a deployment's directory. A node's name gives that node's directory.</summary>
    public string DeploymentPath(string deployment, string path) => Path.Combine(Root, ".redisinfra", "nodes", _stackName, deployment, path);

    public string StateFile => Path.Combine(Root, ".redisinfra", $"{_stackName}.json");

    private string[] StackOption => PassesStackOption ? ["--stack", _stackName] : [];

    public void WriteStack(string stack) => File.WriteAllText(Path.Combine(Root, $"Pulumi.{_stackName}.yaml"), stack);

    /// <summary>Starts a command in a new process, which the test can signal or kill.</summary>
    public Process Start(params string[] arguments) => Process.Start(CommandFor(["dotnet"], arguments))!;

    public async Task<ProcessResult> Run(params string[] arguments)
    {
        var needsNewProcess = AlwaysStartsProcess || Cli != DefaultCli;
        using var process = needsNewProcess ? Start(arguments) : StartWarm(arguments);
        var output = process.StandardOutput.ReadToEndAsync();
        var error = process.StandardError.ReadToEndAsync();
        process.StandardInput.Close();
        await process.WaitForExitAsync();
        return new ProcessResult(process.ExitCode, await output, await error);
    }

    public async Task<JsonNode> Outputs() => JsonNode.Parse((await Run("outputs", "--json", "--show-secrets")).Output)!;

    /// <summary>Sends a command to a node with redis-cli, as the operator, and returns the reply.</summary>
    public async Task<string> RedisCli(string node, string deployment, params string[] command)
    {
        var home = DeploymentPath(deployment, node);
        var variables = await File.ReadAllLinesAsync(Path.Combine(home, "conf", "node.env"));
        var port = variables.Single(line => line.StartsWith("PORT=", StringComparison.Ordinal)).Split('\'')[1];
        string InSecrets(string file) => Path.Combine(home, "secrets", file);
        string[] tls = variables.Contains("TLS='yes'")
            ? ["--tls", "--cacert", InSecrets("ca.crt"), "--cert", InSecrets("tls.crt"), "--key", InSecrets("tls.key")]
            : [];
        var secret = InSecrets("operator");
        string[] user = File.Exists(secret) ? ["--user", "operator", "--no-auth-warning"] : [];
        var start = new ProcessStartInfo("redis-cli", ["-p", port, .. tls, .. user, .. command])
        {
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        if (user.Length > 0)
            start.Environment["REDISCLI_AUTH"] = (await File.ReadAllTextAsync(secret)).Trim();
        using var process = Process.Start(start)!;
        var output = await process.StandardOutput.ReadToEndAsync();
        await process.WaitForExitAsync();
        return output.Trim();
    }

    /// <summary>Returns the processes whose command line contains this directory, by process id.</summary>
    public IReadOnlyDictionary<int, string> Processes() => ProcessesNaming(Root);

    /// <summary>Returns the processes whose command line contains a text, by process id.</summary>
    public static IReadOnlyDictionary<int, string> ProcessesNaming(string text)
    {
        var commandLines = new Dictionary<int, string>();
        foreach (var entry in Directory.EnumerateDirectories("/proc"))
        {
            if (!int.TryParse(Path.GetFileName(entry), out var pid))
                continue;
            var commandLine = ReadProc(pid, "cmdline");
            if (commandLine.Contains(text, StringComparison.Ordinal))
                commandLines.Add(pid, commandLine.Replace('\0', ' '));
        }

        return commandLines;
    }

    /// <summary>Returns the command lines of this project's Redis servers.</summary>
    public IEnumerable<string> Servers() => ServerProcesses().Select(p => p.Value);

    /// <summary>Returns the process ids of this project's Redis servers.</summary>
    public IReadOnlyList<int> ServerIds() => [.. ServerProcesses().Select(p => p.Key).Order()];

    /// <summary>Returns the process ids of the data nodes only, because sentinels must restart to load a new certificate.</summary>
    public IReadOnlyList<int> DataServerIds() =>
        [.. ServerProcesses().Where(p => !p.Value.Contains("[sentinel]", StringComparison.Ordinal)).Select(p => p.Key).Order()];

    /// <summary>Returns the ids of the processes that run a verb of node.sh, with their subshells.</summary>
    public IReadOnlyList<int> ScriptIds(string verb) => [.. Processes().Where(p => p.Value.Contains($"node.sh {verb} ", StringComparison.Ordinal)).Select(p => p.Key)];

    private Process StartWarm(string[] arguments)
    {
        var command = CommandFor(WarmPool.Dotnet, arguments);
        command.Environment[WarmPool.Variable.Key] = WarmPool.Variable.Value;
        return Process.Start(command)!;
    }

    private ProcessStartInfo CommandFor(string[] dotnet, string[] arguments)
    {
        string[] words = [.. CommandPrefix, .. dotnet, Cli, .. arguments, .. StackOption];
        var start = new ProcessStartInfo(words[0], words[1..])
        {
            WorkingDirectory = Root,
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            RedirectStandardInput = true,
        };
        foreach (var (name, value) in Variables)
            start.Environment[name] = value;
        return start;
    }

    // A child that a server forks to save its data has the server's title at first.
    private List<KeyValuePair<int, string>> ServerProcesses()
    {
        var titled = Processes().Where(p => p.Value.Contains("redis-server 127.0.0.1:", StringComparison.Ordinal)).ToList();
        return titled.FindAll(p => ReadProc(p.Key, "status") is { Length: > 0 } status
            && !titled.Exists(parent => status.Contains($"\nPPid:\t{parent.Key}\n", StringComparison.Ordinal)));
    }

    /// <summary>Reads a file in a process's /proc directory.</summary>
    public static string ReadProc(int pid, string file)
    {
        try
        {
            return File.ReadAllText($"/proc/{pid}/{file}");
        }
        catch (IOException)
        {
            return ""; // the process has exited
        }
    }

    public async ValueTask DisposeAsync()
    {
        // An isolated case's processes, firewall rules and files are removed with its namespaces. Other cases must clean up, and may have containers too.
        var isolated = Environment.GetEnvironmentVariable("REDISINFRA_TEST_ISOLATED") is not null;
        if (!isolated && DestroysOnDispose)
            await Run("destroy", "--yes", "--delete-data");
        foreach (var pid in Processes().Keys)
        {
            try
            {
                Process.GetProcessById(pid).Kill();
            }
            catch (ArgumentException)
            {
                // The process has exited.
            }
        }

        if (!isolated)
            _directory.Delete(recursive: true);
    }
}

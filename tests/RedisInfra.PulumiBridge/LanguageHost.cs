using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using RedisInfra.PulumiBridge.Rpc;

namespace RedisInfra.PulumiBridge;

/// <summary>Builds and runs a .NET program with the commands and environment of the official <c>pulumi-language-dotnet</c>.</summary>
internal sealed class LanguageHost(Plugin plugin, JsonRelay relay, string relayUrl) : LanguageRuntime.LanguageRuntimeBase
{
    private const int ErrorWasLogged = 32;

    public override Task<PluginInfo> GetPluginInfo(Empty request, ServerCallContext context) => Task.FromResult(new PluginInfo { Version = plugin.Version });

    /// <summary>Builds the program. Names no plugins, because the engine loads each provider when a resource needs it.</summary>
    public override async Task<Empty> GetRequiredPlugins(GetRequiredPluginsRequest request, ServerCallContext context)
    {
        if (BinaryOf(request.Info) is not null)
            return new();

        // A reused MSBuild node would keep the output open after the build.
        using var build = Process.Start(new ProcessStartInfo("dotnet", ["build", "-nologo", "-nodeReuse:false", ProjectOf(request.Info)])
        {
            WorkingDirectory = request.Info.ProgramDirectory,
            UseShellExecute = false,
            RedirectStandardOutput = true,
        })!;
        var output = await build.StandardOutput.ReadToEndAsync(context.CancellationToken);
        await build.WaitForExitAsync(context.CancellationToken);
        return build.ExitCode == 0 ? new() : throw new RpcException(new(StatusCode.Unknown, $"dotnet build failed:\n{output}"));
    }

    public override async Task<RunResponse> Run(RunRequest request, ServerCallContext context)
    {
        relay.Connect(request.MonitorAddress);
        string[] words = BinaryOf(request.Info) switch
        {
            null => ["dotnet", "run", "--no-build", "--project", ProjectOf(request.Info)],
            var binary when binary.EndsWith(".dll", StringComparison.Ordinal) => ["dotnet", binary],
            var binary => [Path.Combine(request.Info.ProgramDirectory, binary)],
        };
        var start = new ProcessStartInfo(words[0], words[1..])
        {
            WorkingDirectory = request.Info.ProgramDirectory,
            UseShellExecute = false,
            RedirectStandardInput = true,
        };
        foreach (var (name, value) in VariablesOf(request).Where(variable => variable.Value.Length > 0))
            start.Environment[$"PULUMI_{name}"] = value;

        using var program = Process.Start(start)!;
        program.StandardInput.Close();
        await using var kill = context.CancellationToken.Register(program.Kill);
        await program.WaitForExitAsync(CancellationToken.None);
        return program.ExitCode switch
        {
            0 => new(),
            ErrorWasLogged => new() { Bail = true },
            var code => new() { Error = $"Program exited with non-zero exit code: {code}" },
        };
    }

    private static string? BinaryOf(ProgramInfo info) => info.Options?.Fields.GetValueOrDefault("binary")?.StringValue;

    private static string ProjectOf(ProgramInfo info) => Path.GetFullPath(info.EntryPoint, info.ProgramDirectory);

    private static JsonObject ConfigOf(RunRequest request) =>
        new(request.Config.Select(setting => KeyValuePair.Create<string, JsonNode?>(setting.Key, setting.Value)));

    private Dictionary<string, string> VariablesOf(RunRequest request) => new()
    {
        ["MONITOR"] = request.MonitorAddress,
        ["ENGINE"] = plugin.EngineAddress,
        ["ORGANIZATION"] = request.Organization,
        ["PROJECT"] = request.Project,
        ["ROOT_DIRECTORY"] = request.Info.RootDirectory,
        ["STACK"] = request.Stack,
        ["PWD"] = request.Pwd,
        ["DRY_RUN"] = request.DryRun ? "true" : "false",
        ["QUERY_MODE"] = "false",
        ["PARALLEL"] = request.Parallel.ToString(CultureInfo.InvariantCulture),
        ["CONFIG"] = ConfigOf(request).ToJsonString(),
        ["CONFIG_SECRET_KEYS"] = new JsonArray([.. request.ConfigSecretKeys]).ToJsonString(),
        ["BRIDGE_URL"] = relayUrl, // Only the stand-ins read it.
    };
}

using System.CommandLine;
using RedisInfra.Engine;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra render</c>: writes a stack as Kubernetes manifests, ARM templates or systemd units.</summary>
internal static class RenderCommand
{
    public static Command Create(Services services)
    {
        var common = new CommonOptions();
        var output = new Option<string>("--out", "-o") { Description = "The directory to write to", HelpName = "DIR", Required = true };
        var secrets = new Option<bool>("--with-secrets") { Description = "Also write secrets, to files that only you can read" };
        var cluster = new ClusterOptions();
        var command = new Command("render", "Write the stack as Kubernetes manifests, ARM templates or systemd units. Nothing is deployed") { output, secrets };
        cluster.AddTo(command);
        common.AddTo(command);
        command.SetAction(async (parsed, stop) =>
        {
            var session = common.Open(parsed, services);
            var render = new RenderUpdate(session, session.CreateView(json: false), services.PathOf(parsed.GetValue(output)!));
            foreach (var line in await render.RunAsync(parsed.GetValue(secrets), cluster.Read(parsed, services), stop))
                services.Terminal.Out.WriteLine(line);
            return ExitCodes.Done;
        });
        return command;
    }
}

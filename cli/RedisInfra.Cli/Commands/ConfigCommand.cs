using System.CommandLine;
using RedisInfra.Cli.Project;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra config</c>: settings of a stack file, as the Pulumi CLI sets them, without it.</summary>
internal static class ConfigCommand
{
    public static Command Create(Services services) =>
        new("config", "Read and change settings of a stack file; its comments and its order stay") { Set(services), Get(services), Remove(services) };

    private static Command Set(Services services)
    {
        var (common, key) = (new CommonOptions(), Key());
        var value = new Argument<string?>("VALUE") { Description = "As YAML has it: 256Mi, true, [graceful, crash]", Arity = ArgumentArity.ZeroOrOne };
        var secret = new Option<bool>("--secret") { Description = "Encrypt the value, which is asked for or read from standard input" };
        var command = new Command("set", "Set a setting, where the stack can have it") { key, value, secret };
        command.Validators.Add(result =>
        {
            if (result.GetValue(secret) && result.GetValue(value) is not null)
                result.AddError("--secret: others see what stands on a command line: leave VALUE out, it is asked for, or read from standard input [secret-in-arguments]");
            else if (!result.GetValue(secret) && result.GetValue(value) is null)
                result.AddError("VALUE is missing, or --secret [missing-value]");
        });
        common.AddPlaceTo(command);
        command.SetAction(parsed =>
        {
            var editor = common.Open(parsed, services).Editor();
            var setting = ConfigKey.Parse(parsed.GetValue(key)!);
            if (parsed.GetValue(secret))
                editor.SetSecret(setting, services.Terminal.ReadSecret($"{setting}: "));
            else
                editor.Set(setting, parsed.GetValue(value)!);
            services.Terminal.Out.WriteLine($"{editor.FileName}: {setting} is {(parsed.GetValue(secret) ? "set, encrypted" : $"{parsed.GetValue(value)} now")}");
            return ExitCodes.Done;
        });
        return command;
    }

    private static Command Get(Services services)
    {
        var (common, key) = (new CommonOptions(), Key());
        var secrets = new Option<bool>("--show-secrets") { Description = "Print what is encrypted instead of [secret]" };
        var command = new Command("get", "Print what the file says, structured settings as JSON") { key, secrets };
        common.AddPlaceTo(command);
        command.SetAction(parsed =>
        {
            var editor = common.Open(parsed, services).Editor();
            services.Terminal.Out.WriteLine(editor.Get(ConfigKey.Parse(parsed.GetValue(key)!), parsed.GetValue(secrets)));
            return ExitCodes.Done;
        });
        return command;
    }

    private static Command Remove(Services services)
    {
        var (common, key) = (new CommonOptions(), Key());
        var command = new Command("rm", "Take a setting out, so that its default holds") { key };
        common.AddPlaceTo(command);
        command.SetAction(parsed =>
        {
            var editor = common.Open(parsed, services).Editor();
            var setting = ConfigKey.Parse(parsed.GetValue(key)!);
            editor.Remove(setting);
            services.Terminal.Out.WriteLine($"{editor.FileName}: {setting} isn't there any more");
            return ExitCodes.Done;
        });
        return command;
    }

    private static Argument<string> Key() => new("KEY") { Description = "Where it stands, as defaults.memory.limit or deployments.cache.auth.password" };
}

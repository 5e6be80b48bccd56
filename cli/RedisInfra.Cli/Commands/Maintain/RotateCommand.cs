using System.CommandLine;
using RedisInfra.Engine;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra rotate</c>: increments a rotation counter in the stack file, and applies it. Later updates read the same counter.</summary>
internal static class RotateCommand
{
    public static Command Create(Services services)
    {
        var common = new DayTwoOptions { NeedsStackName = true };
        var deployment = new Option<string?>("--deployment") { Description = "Rotate only this deployment's secrets", HelpName = "NAME" };
        var user = new Option<string?>("--user") { Description = "Rotate only the password of this user from auth.users", HelpName = "NAME" };
        var certificates = new Option<bool>("--certificates") { Description = "Rotate the CA and all certificates instead of passwords" };
        var grace = DurationOption.Create("--grace", "Wait this long, then revoke the previous passwords and close their users' connections. By default they work for auth.overlapDays", "10m");
        var command = new Command("rotate", "Rotate generated passwords or certificates while servers and clients keep working") { deployment, user, certificates, grace };
        command.Validators.Add(result =>
        {
            if (result.GetValue(certificates) && (result.GetValue(user) is not null || result.GetValue(grace) is not null))
                result.AddError("--certificates: all users share the certificates, and the previous CA is trusted until the next rotation. Remove --user and --grace");
        });
        common.AddTo(command);
        command.SetAction(async (parsed, stop) =>
        {
            var (session, finder) = await common.OpenAsync(parsed, services, stop);
            var rotation = new Rotation(parsed.GetValue(deployment), parsed.GetValue(user), parsed.GetValue(certificates));
            var outcome = await RotationRun.RunAsync(session, finder, rotation, parsed.GetValue(grace), stop);
            return outcome == RotationOutcome.Failed ? ExitCodes.Failed : ExitCodes.Done;
        });
        return command;
    }
}

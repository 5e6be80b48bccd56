using System.Collections.Immutable;
using System.CommandLine;
using RedisInfra.Cli.Project;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra rotate</c>: raises a number in the stack file, which every later <c>up</c> knows too, and puts it in force.</summary>
internal static class RotateCommand
{
    public static Command Create(Services services)
    {
        var common = new CommonOptions();
        var deployment = new Option<string?>("--deployment") { Description = "Rotate only this deployment's secrets", HelpName = "NAME" };
        var user = new Option<string?>("--user") { Description = "Rotate only the password of this user from auth.users", HelpName = "NAME" };
        var certificates = new Option<bool>("--certificates") { Description = "Rotate the CA and all certificates instead of passwords" };
        var grace = DurationOption.Create("--grace", "Wait this long, then revoke the previous passwords. By default they work until the next rotation", "10m");
        var command = new Command("rotate", "Rotate generated passwords or certificates while servers and clients keep working") { deployment, user, certificates, grace };
        command.Validators.Add(result =>
        {
            if (result.GetValue(certificates) && (result.GetValue(user) is not null || result.GetValue(grace) is not null))
                result.AddError("--certificates: all users share the certificates, and the previous CA is trusted until the next rotation. Remove --user and --grace");
        });
        common.AddTo(command);
        command.SetAction(async (parsed, stop) => await RunAsync(
            common.Open(parsed, services),
            new(parsed.GetValue(deployment), parsed.GetValue(user), parsed.GetValue(certificates)),
            parsed.GetValue(grace),
            stop));
        return command;
    }

    private static async Task<int> RunAsync(Session session, Rotation rotation, TimeSpan? grace, CancellationToken stop)
    {
        var edits = rotation.Edits(session.ReadConfiguration().Config);
        session.ReadDeployed();
        // Nodes know the next passwords, and none after those: whoever missed one rotation would be left behind by another.
        await session.RefuseHalfDoneAsync(", possibly from an earlier rotation");
        var code = await PutInForceAsync(session, edits, stop);
        if (code != ExitCodes.Done || rotation.Certificates)
            return code;

        var output = session.Services.Terminal.Out;
        output.WriteLine($"Get the new passwords for your applications with `redisinfra outputs --stack {session.Stack} --show-secrets`");
        if (grace is not { } time)
        {
            output.WriteLine("The previous passwords work until the next rotation");
            return code;
        }

        output.WriteLine($"The previous passwords work for another {Duration.Format(time)}");
        var (_, config) = session.ReadConfiguration();
        var (rotated, ends) = (rotation.Counted(config), Text(rotation.Ends(config)));
        try
        {
            await Task.Delay(time, session.Services.Time, stop);
            if (rotation.Counted(session.ReadConfiguration().Config) != rotated)
                throw CliException.Failed("concurrent-rotation", "the passwords were rotated again during the grace period");
            await session.RefuseHalfDoneAsync(" because it was edited during the grace period");
        }
        catch (Exception)
        {
            session.Error($"the previous passwords still work. To revoke them, set {ends} in Pulumi.{session.Stack}.yaml and run `up`");
            throw;
        }

        return await PutInForceAsync(session, rotation.Ends(session.ReadConfiguration().Config), stop);
    }

    private static string Text(IEnumerable<(ImmutableArray<string> Path, string Value)> edits) =>
        string.Join(", ", edits.Select(e => $"`{string.Join('.', e.Path)}: {e.Value}`"));

    private static Task<int> PutInForceAsync(Session session, ImmutableArray<(ImmutableArray<string> Path, string Value)> edits, CancellationToken stop)
    {
        StackFile.Edit(session.Project, session.Stack, edits.Select(e => (e.Path.Insert(0, "deployments"), e.Value)));
        foreach (var (path, value) in edits)
            session.Services.Terminal.Out.WriteLine($"Pulumi.{session.Stack}.yaml: {string.Join('.', path)} is now {value}");
        return UpCommand.RunAsync(session, new() { Yes = true, SkipDrills = true }, stop);
    }
}

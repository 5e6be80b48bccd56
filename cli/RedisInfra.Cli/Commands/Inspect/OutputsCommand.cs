using System.CommandLine;
using System.Text.Json.Nodes;
using RedisInfra.Cli.Rendering;
using RedisInfra.Engine;
using RedisInfra.Engine.State;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra outputs</c>: prints each deployment's connection details.</summary>
internal static class OutputsCommand
{
    public static Command Create(Services services)
    {
        var common = new DayTwoOptions { NeedsNodes = false };
        var json = new Option<bool>("--json") { Description = "Same as --format json (docs/reference/formats.md)" };
        var format = new Option<string?>("--format") { Description = "Print as shell variables, an env file, JSON or Kubernetes Secrets", HelpName = string.Join('|', OutputsFormat.All) };
        format.AcceptOnlyFromAmong([.. OutputsFormat.All]);
        var deployment = new Option<string?>("--deployment") { Description = "Show only this deployment", HelpName = "NAME" };
        var secrets = new Option<bool>("--show-secrets")
        {
            Description = "Print passwords instead of [secret]. Those of auth.existingSecret are read from the cluster",
        };
        var user = new Option<string?>("--user") { Description = "Show the login of this user from auth.users, and no other", HelpName = "NAME" };
        var external = new Option<bool>("--external") { Description = "Show the addresses for applications outside Kubernetes, and no others" };
        var library = new Option<string?>("--library")
        {
            Description = $"Print code that connects with a client library and survives failovers: {string.Join(", ", ClientLibrary.Names)}",
            HelpName = "NAME",
        };
        library.AcceptOnlyFromAmong([.. ClientLibrary.Names]);
        var command = new Command("outputs", "Show each deployment's connection details") { json, format, deployment, user, external, library, secrets };
        common.AddTo(command);
        command.SetAction(async (parsed, stop) =>
        {
            var chosenFormat = parsed.GetValue(json) ? OutputsFormat.Json : parsed.GetValue(format);
            var chosenLibrary = parsed.GetValue(library) is { } name ? ClientLibrary.Find(name) : null;
            if (chosenLibrary is not null && chosenFormat is not null)
                throw CommandException.Usage("conflicting-options", $"--library prints code, and cannot print it as {chosenFormat}. Run the command once for each");

            var (session, stack) = await common.FindAsync(parsed, services, stop);
            var selection = new Selection(parsed.GetValue(deployment), parsed.GetValue(user), parsed.GetValue(external));
            if (chosenLibrary is not null)
                return PrintCode(session, stack, chosenLibrary, selection);
            if (parsed.GetValue(secrets))
                stack = await ReadExistingSecretsAsync(stack, new(session, common.ReadCluster(parsed, services)), selection.Deployment, stop);
            return await RunAsync(session, stack, chosenFormat, selection, parsed.GetValue(secrets), stop);
        });
        return command;
    }

    /// <summary>Replaces each chosen deployment whose passwords only the cluster has by the cluster's description.</summary>
    private static async Task<DeployedStack> ReadExistingSecretsAsync(DeployedStack stack, ClusterSource cluster, string? deployment, CancellationToken stop)
    {
        var incomplete = stack.Deployments.RemoveAll(each => !SecretPasswordOutputs.AreMissing(each) || (deployment is not null && each.Name != deployment));
        var live = await cluster.ConnectAsync(stack with { Deployments = incomplete }, stop);
        if (incomplete.FirstOrDefault(each => live.Unreachable.ContainsKey(each.Name)) is { Name: var name })
        {
            throw CommandException.Failed(
                $"--show-secrets: the passwords of {name} are in the Secret of `auth.existingSecret`, which could not be read: "
                + live.Unreachable[name].Message);
        }

        return stack with { Deployments = [.. stack.Deployments.Select(known => live.Deployments.FirstOrDefault(each => each.Name == known.Name) ?? known)] };
    }

    private static int PrintCode(Session session, DeployedStack stack, ClientLibrary library, Selection selection)
    {
        var deployments = stack.Choose(selection.Deployment);
        var user = selection.User ?? AclUsers.Application;
        if (deployments is not [var deployment])
        {
            var names = string.Join(", ", deployments.Select(each => each.Name));
            throw CommandException.Usage("missing-option", $"--library prints the code for one deployment. Add --deployment with one of: {names}");
        }

        UserOutputs.RequireUser(deployment.Name, deployment.Users?.Keys ?? [], user);
        if (selection.IsExternal)
            ExternalOutputs.Require(deployment.Name, deployment.External is not null);
        if (SettingsOf(session, stack, deployment, user) is { } settings && library.FindFramework(settings, ConnectionTraits.Of(deployment)) is { } framework)
        {
            session.Note($"user {user} has the preset `{framework.Name}`, so this is the code for {framework.Title}. "
                + $"The code for plain {library.Name} would break its workers");
            library = framework;
        }

        session.Services.Terminal.Out.Write(LibraryText.Code(library, deployment, user, selection.IsExternal));
        return ExitCodes.Done;
    }

    // The cluster has only a preset's rules, and not its name.
    private static UserSettings? SettingsOf(Session session, DeployedStack stack, RunningDeployment deployment, string user) =>
        stack.Source == StackSource.Cluster
            ? session.ReadSettings().Config.Deployments.First(planned => planned.Name == deployment.Name).Settings.Auth.Users.GetValueOrDefault(user)
            : deployment.Users?.GetValueOrDefault(user)?.Settings;

    private static async Task<int> RunAsync(
        Session session, DeployedStack stack, string? format, Selection selection, bool showSecrets, CancellationToken stop)
    {
        var deployment = selection.Deployment;
        var needsEnvironment = format is not (null or OutputsFormat.Json);
        var hasOnlyTargets = stack.Source != StackSource.Cluster && stack.Outputs["deployments"] is not JsonObject;
        if (needsEnvironment && hasOnlyTargets)
            throw CommandException.Usage("conflicting-options", $"--format {format}: needs the stack output `deployments`, because `targets` holds no environment variables. Use --stack without --targets, or --format json");

        var outputs = stack.Source == StackSource.Cluster
            ? await FromClusterAsync(session, stack, deployment, needsEnvironment, stop)
            : await OutputsOfAsync(session, stack, stop);
        var chosen = stack.Deployments.Where(each => deployment is null || each.Name == deployment);
        var onlyUser = selection.User ?? (needsEnvironment ? AclUsers.Application : null);
        var shown = selection.Narrow(showSecrets ? SecretPasswordOutputs.Of(outputs.Plain, chosen, onlyUser) : outputs.Masked);
        var output = session.Services.Terminal.Out;
        if (format is null)
        {
            OutputsText.WriteAll(output, shown);
        }
        else if (format == OutputsFormat.Json)
        {
            output.WriteLine(RunJson.Text(OutputsText.Json(session.Stack, shown, stack.Failures)));
        }
        else
        {
            // Programs read these formats, and would take a mask for the password.
            var text = OutputsFormat.Write(format, shown);
            var hasMasks = !showSecrets && text != OutputsFormat.Write(format, selection.Narrow(outputs.Plain));
            if (hasMasks)
                throw CommandException.Usage("needs-show-secrets", $"--format {format}: the output contains passwords. Add --show-secrets, and check who can read the destination");
            output.Write(text);
        }

        return ExitCodes.Done;
    }

    private static async Task<StackOutputs> FromClusterAsync(Session session, DeployedStack stack, string? deployment, bool needsEnvironment, CancellationToken stop)
    {
        stack = stack with { Deployments = [.. stack.Choose(deployment)] };
        if (await ClusterOutputs.ReadAsync(session, stack, stop) is { } outputs)
            return outputs;
        const string Cause = "the stack file has unapplied changes to how clients connect";
        if (needsEnvironment)
            throw CommandException.Failed("changes-not-applied", $"{Cause}. Run `{stack.UpCommand}` first, or use --format json");
        session.Warn($"{Cause}, so only the outputs that the cluster holds are shown [changes-not-applied]");
        return TargetOutputs.Of(stack.Deployments);
    }

    private static async Task<StackOutputs> OutputsOfAsync(Session session, DeployedStack stack, CancellationToken stop)
    {
        if (stack.Source == StackSource.Embedded)
            return session.FoundState.Outputs;
        if (stack.Outputs["deployments"] is not JsonObject deployments)
            return TargetOutputs.Of(stack.Deployments);

        var masked = await session.Pulumi!.OutputsAsync(session.Stack, showSecrets: false, stop);
        // The program marks the nodes as secret only to shorten Pulumi's summary.
        foreach (var (name, outputs) in masked["deployments"] as JsonObject ?? [])
        {
            if (outputs is JsonObject map && deployments[name]?["nodes"] is { } nodes)
                map["nodes"] = nodes.DeepClone();
        }

        return new(stack.Outputs, masked);
    }

    private static JsonObject Only(JsonObject outputs, string? deployment)
    {
        if (deployment is null)
            return outputs;
        var all = (JsonObject)outputs["deployments"]!;
        return all[deployment] is { } one
            ? new() { ["deployments"] = new JsonObject { [deployment] = one.DeepClone() } }
            : throw DeployedStack.UnknownDeployment(deployment, all.Select(d => d.Key));
    }

    private sealed record Selection(string? Deployment, string? User, bool IsExternal)
    {
        public JsonObject Narrow(JsonObject all)
        {
            var chosen = Only(all, Deployment);
            chosen = IsExternal ? ExternalOutputs.Of(chosen) : chosen;
            return User is null ? chosen : UserOutputs.Of(chosen, User);
        }
    }
}

using System.CommandLine;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra compare</c>: compares a deployment's data with another Redis. It takes no lock, so it can run beside an import.</summary>
internal static class CompareCommand
{
    public static Option<bool> CreateLargeKeysOption() =>
        new("--large-keys") { Description = "Read a large key whole if it cannot be compared in parts, which can block the source for seconds" };

    public static Command Create(Services services)
    {
        var common = new DayTwoOptions();
        var source = new SourceOptions();
        var deployment = new Option<string>("--deployment") { Description = "The deployment to compare", HelpName = "NAME", Required = true };
        var from = new Option<string>("--from") { Description = "The source's URL or connection string, as for import", HelpName = "URL", Required = true };
        var largeKeys = CreateLargeKeysOption();
        var leaveOut = new LeaveOutOption();
        var clients = new Option<bool>("--clients") { Description = "Compare no keys, but name the source's clients that would fail on the deployment, as import does first" };
        var inCluster = InClusterImport.CreateOption();
        var command = new Command("compare", "Compare a deployment's keys, values and expiry times with another Redis") { deployment, from, largeKeys, clients, leaveOut.Option, inCluster };
        source.AddTo(command);
        common.AddTo(command);
        command.SetAction(async (parsed, stop) =>
        {
            var url = ImportUrl.ParseServer(parsed.GetRequiredValue(from), services.WorkingDirectory);
            var server = source.Apply(url, parsed, services);
            if (parsed.GetValue(clients))
                SourceOptions.Refuse(parsed, [largeKeys], "can't be used with --clients, which compares no keys. Remove one of them");
            var request = new ImportRequest
            {
                Source = server,
                LargeKeys = parsed.GetValue(largeKeys),
                Clients = parsed.GetValue(clients),
                LeavesOut = leaveOut.Read(parsed, largeKeys),
            };
            var (session, stack) = await common.FindAsync(parsed, services, stop);
            var target = await session.ChooseForAsync(DayTwoOperation.Import, stack, parsed.GetRequiredValue(deployment), stop);
            if (parsed.GetValue(inCluster))
                return await new InClusterImport(session, stack, target, request).CompareAsync(stop);
            var view = session.CreateView(json: false);
            await new DeploymentImport(target, request, services.Time) { View = view, Print = view.Print, Warn = session.Warn }.CompareAsync(stop);
            return ExitCodes.Done;
        });
        return command;
    }
}

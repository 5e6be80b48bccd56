using System.CommandLine;
using RedisInfra.Engine;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra import</c>: copies keys into a deployment from another server or an RDB file.</summary>
internal static class ImportCommand
{
    public static Command Create(Services services)
    {
        var common = new DayTwoOptions();
        var keyLoad = new KeyLoadOptions();
        var from = ImportFromOption.Create();
        var source = new SourceOptions();
        var follow = new FollowOptions();
        var inCluster = InClusterImport.CreateOption(". The import goes on if this command ends, and the same command attaches to it again");
        var command = new Command("import", "Copy keys into a deployment from another Redis server or an RDB file")
        {
            keyLoad.Deployment, from, keyLoad.Overwrite, keyLoad.Convert, keyLoad.LeaveOut.Option, keyLoad.Yes, inCluster,
        };
        source.AddTo(command);
        Array.ForEach(follow.All, command.Add);
        common.AddTo(command);
        command.SetAction(async (parsed, stop) =>
        {
            var (files, server) = ImportFiles.Resolve(parsed.GetRequiredValue(from), services.WorkingDirectory, services.PathOf);
            if (server is null)
                SourceOptions.Refuse(parsed, [.. source.All, .. follow.All, inCluster], "can't be used with a file. Remove it, or pass a server's URL to --from");
            else
                server = source.Apply(server, parsed, services);
            var cutOver = follow.ReadCutOver(parsed, services);
            var request = new ImportRequest
            {
                Source = server,
                Overwrite = parsed.GetValue(keyLoad.Overwrite),
                Convert = parsed.GetValue(keyLoad.Convert),
                Compare = parsed.GetValue(follow.Compare),
                LargeKeys = parsed.GetValue(follow.LargeKeys),
                LeavesOut = keyLoad.LeaveOut.Read(parsed, follow.LargeKeys),
                CutsOver = cutOver is not null,
                NextStep = follow.DescribeNextStep(parsed),
            };
            // A command that attaches to an import may find the file, because the user created it meanwhile.
            if (!parsed.GetValue(inCluster))
                follow.RefuseExistingCutOverFile(parsed, services);

            var (session, stack) = await common.FindAsync(parsed, services, stop);
            var target = await session.ChooseForAsync(DayTwoOperation.Import, stack, parsed.GetRequiredValue(keyLoad.Deployment), stop);

            bool MayStartJob()
            {
                follow.RefuseExistingCutOverFile(parsed, services);
                return keyLoad.Confirm(parsed, session);
            }

            if (parsed.GetValue(inCluster))
                return await new InClusterImport(session, stack, target, request).ImportAsync(MayStartJob, cutOver, stop);
            if (!keyLoad.Confirm(parsed, session))
                return ExitCodes.Failed;
            await using var held = await stack.LockDeploymentAsync(target, stop);
            var view = session.CreateView(json: false);
            var import = new DeploymentImport(target, request, services.Time)
            {
                View = view,
                Print = view.Print,
                Warn = session.Warn,
                IsCutOverRequested = cutOver,
            };
            if (server is null)
                await import.FromFilesAsync(files, held.Stop);
            else
                await import.FromServerAsync(held.Stop);
            await new LossRecovery(session, target, view.Print).AfterImportAsync(request, held.Stop);
            return ExitCodes.Done;
        });
        return command;
    }
}

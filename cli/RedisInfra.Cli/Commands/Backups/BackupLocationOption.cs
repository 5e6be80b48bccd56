using System.CommandLine;

namespace RedisInfra.Cli.Commands;

/// <summary>Creates the options that say where backups are.</summary>
internal static class BackupLocationOption
{
    public static Option<string?> Option(string name, string description) => new(name)
    {
        Description = $"{description}: a directory, s3://BUCKET/path, or the https:// URL of an Azure Blob container. Defaults to `backup.to` in the stack file",
        HelpName = "PLACE",
    };

    /// <summary>Adds <c>--in-cluster</c>, which excludes the option that names a location.</summary>
    public static Option<bool> AddInCluster(Command command, Option<string?> location)
    {
        var inCluster = new Option<bool>("--in-cluster") { Description = "Run in a Job that is made from the backup CronJob, with its storage and identity" };
        command.Options.Add(inCluster);
        command.Validators.Add(result =>
        {
            if (result.GetValue(inCluster) && result.GetResult(location) is not null)
                result.AddError($"--in-cluster: uses the CronJob's location. Remove {location.Name} [conflicting-options]");
        });
        return inCluster;
    }
}

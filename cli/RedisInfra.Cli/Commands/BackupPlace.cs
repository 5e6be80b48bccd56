using System.CommandLine;
using RedisInfra.Backups;
using RedisInfra.Components;
using RedisInfra.Stacks;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Commands;

/// <summary>Where backups are: as the command line says, or the stack file.</summary>
internal static class BackupPlace
{
    public static Option<string?> Option(string name, string description) => new(name)
    {
        Description = $"{description}: a directory, s3://BUCKET/path, or the https:// URL of an Azure Blob container. Defaults to `backup.to` in the stack file",
        HelpName = "PLACE",
    };

    /// <summary>What the command line names, or null.</summary>
    public static BackupTarget? Of(Session session, string? place) =>
        place is null ? null : BackupStores.Parse(place).In(session.Services.WorkingDirectory);

    /// <summary>What a deployment says in the stack file, as whoever runs this command reaches it; or null.</summary>
    public static BackupTarget? Of(Session session, StackConfig? config, string deployment) => config?.Deployments.FirstOrDefault(d => d.Name == deployment) switch
    {
        // Its credentials are a Secret's name, and its volume only pods reach.
        { Platform: KubernetesPlatform, Settings.Backup.To: { Pvc: null } to } => to with { Credentials = null },
        { Platform: KubernetesPlatform } => null,
        var known => known?.Settings.Backup.To?.In(session.Project.Directory),
    };

    public static CliException Missing(string deployment, string option) => CliException.Usage(
        "no-backup-target",
        $"{deployment}: no backup location is set. Set `backup: {{ to: {{ directory: backups }} }}` for it or under redisinfra:defaults, or pass {option} backups");
}

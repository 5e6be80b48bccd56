using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using RedisInfra.Components;
using RedisInfra.Stacks;

namespace RedisInfra.Engine;

/// <summary>Finds the registry of <c>aks.backups</c> for <c>redisinfra image</c>.</summary>
internal static class AksRegistry
{
    /// <summary>Returns the repository, and the edit that writes the default name into the stack file, where the other commands find it.</summary>
    /// <exception cref="CommandException">The stack has no registry, or has not been deployed with one.</exception>
    public static async Task<(string Repository, ImmutableArray<SettingEdit> Edits)> FindAsync(StackSession session, CancellationToken stop)
    {
        var settings = ReadSettings(session);
        if (!settings.Enabled)
        {
            throw CommandException.Usage(
                "no-registry", $"stack '{session.Stack}' has no registry. Pass --repository REGISTRY/redis-verifier, or set `{AksBackupDefaults.Path}.enabled`");
        }

        ImmutableArray<SettingEdit> edits = [];
        if (new BackupAddresses(settings) is not { Url: not null, Repository: not null })
        {
            settings = settings with { Name = await ReadOutputAsync(session, "name", stop) };
            edits = [new(["cluster", "aks", "backups", "name"], YamlFlow.Text(settings.Name))];
        }

        // An existing registry's host does not follow from its name.
        var addresses = new BackupAddresses(settings);
        return (addresses.ExistingRegistry is null ? addresses.Repository! : await ReadOutputAsync(session, "repository", stop), edits);
    }

    // The rest of the file is not validated, because a schedule without the image is an error.
    private static AksBackups ReadSettings(StackSession session)
    {
        const string Key = $"{StackConfig.KeyPrefix}cluster";
        var path = session.Project.StackFile(session.Stack);
        if (!File.Exists(path))
            throw StackFile.Missing(session.Project, session.Stack);
        if (session.ReadWithoutSecrets(YamlFile.Read(path)).Values.GetValueOrDefault(Key) is not ['{', ..] json)
            return new();

        var binder = new SettingsBinder();
        var settings = binder.Bind(new AksBackups(), new SettingNode([(Key, JsonElement.Parse(json))])["aks"]["backups"]);
        StackConfig.ThrowIfAny(binder.Errors);
        return settings;
    }

    private static async Task<string> ReadOutputAsync(StackSession session, string field, CancellationToken stop)
    {
        var pulumi = session.Pulumi
            ?? throw CommandException.Failed(MissingPulumi.Code, $"the stack's outputs name its registry, but {MissingPulumi.Text}");
        var outputs = await pulumi.OutputsAsync(session.Stack, showSecrets: false, stop);
        return (outputs[AksBackupDefaults.OutputName] as JsonObject)?[field]?.ToString() ?? throw CommandException.Failed(
            "no-registry", $"stack '{session.Stack}' has not created its registry yet. Run `pulumi up --stack {session.Stack}` first");
    }
}

using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Components;

/// <summary>Keeps a component's name, stack and folder in Pulumi's state, for a program that has no stack outputs to compare with.</summary>
internal sealed class ComponentIdentity(Redis redis) : StoredOutputs("redisinfra:index:Identity", redis, "identity")
{
    private readonly RecordOwner _owner = PulumiUpdate.Owner;

    /// <summary>Refuses an update after a rename, or in another folder. Otherwise stores the identity for the next update.</summary>
    /// <param name="otherErrors">Further errors, which a rename or a copy would explain, and which are therefore checked afterwards.</param>
    /// <exception cref="RunException">A guard refuses the update.</exception>
    public async Task GuardAsync(PlannedDeployment next, PreviousDeployment? previous, IEnumerable<SettingError> otherErrors)
    {
        var stored = await ReadStoredAsync("cannot read the previous name and folder, so a rename or a copy would not be noticed");
        if (stored is not null)
            DeploymentRules.ThrowIfErrors(next.Name, stored.IsEmpty ? RenameRules.ValidateProject(previous, _owner) : Compare(stored, next));
        DeploymentRules.ThrowIfErrors(next.Name, otherErrors);
        if (stored is not null)
            Store(next);
    }

    private void Store(PlannedDeployment next)
    {
        // Any other place is the same from every checkout, and storing the folder would show a change in each of them.
        var directory = next.Access is { } access && access.IsInside(PulumiCli.ProjectDirectory()) ? access : null;
        RegisterOutputs(new Dictionary<string, object?>(StringComparer.Ordinal)
        {
            ["name"] = next.Name,
            ["stack"] = _owner.Stack,
            ["platform"] = next.Platform,
            ["dataName"] = next.DataName,
            ["directory"] = directory is null ? null : RealPath.Of(directory.Location),
            ["folder"] = directory is null ? null : RealPath.Of(PulumiCli.ProjectDirectory()),
        });
    }

    private IEnumerable<SettingError> Compare(ImmutableDictionary<string, object> stored, PlannedDeployment next)
    {
        string? Text(string name) => stored.GetValueOrDefault(name) as string;

        var origin = new DeploymentOrigin(Text("name") ?? next.Name, Text("stack"), Text("platform") ?? "", Text("dataName"));
        var moved = Text("directory") is { } directory ? FolderChange.Find(directory, Text("folder"), PulumiCli.ProjectDirectory())?.RefuseUpdate(next, _owner) : null;
        return moved is null ? RenameRules.Validate(origin, next, _owner) : [moved];
    }
}

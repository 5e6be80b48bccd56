using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>
/// A local deployment whose directory depends on the project's folder, seen from another folder. The engine's state holds absolute paths, so every stored
/// command would act on the directory in the first folder.
/// </summary>
/// <param name="Stored">The deployment's directory in the engine's state.</param>
/// <param name="Here">The same directory, relative to the current folder.</param>
internal sealed record FolderChange(string Stored, string Here)
{
    public const string OtherFolder = "owned-by-other-folder";

    private const string DirectorySetting = "platform.directory";

    /// <summary>Compares a deployment in the stack's outputs with the current folder. Returns null if it is not local, or if its directory is the same from here.</summary>
    /// <param name="settings">The stack file's values at the last update. Null for a component in a user's program.</param>
    public static FolderChange? Find(RunningDeployment running, IReadOnlyDictionary<string, string>? settings, string folder)
    {
        if (PlatformAccess.Of(running) is not LocalAccess { Location: var stored } access)
            return null;
        if (settings is null)
        {
            // After a move, the old folder has no project file left to find.
            return stored.Split($"/{LocalAccess.DefaultDirectory}/") is [var above, _]
                ? Find(stored, ProjectAbove(stored) ?? (Directory.Exists(stored) ? null : above), folder)
                : null;
        }

        var written = settings.GetValueOrDefault(DirectorySetting, LocalAccess.DefaultDirectory);
        var directory = Path.GetFullPath(UserPath.ExpandHomeOfData(written, folder), folder);
        return Between(stored, Path.Combine(directory, access.Stack, running.Name));
    }

    /// <summary>Compares a directory with the current folder. Returns null unless it is inside the folder from which it was deployed.</summary>
    public static FolderChange? Find(string stored, string? deployedFrom, string folder) =>
        deployedFrom is not null && new LocalAccess(stored).IsInside(deployedFrom)
            ? Between(stored, Path.Combine(folder, Path.GetRelativePath(RealPath.Of(deployedFrom), RealPath.Of(stored))))
            : null;

    /// <summary>Returns why an update must not run here. Null if it names the stored directory, or if the folder was moved and its servers are stopped.</summary>
    /// <param name="next">Null if the update removes the deployment.</param>
    public SettingError? RefuseUpdate(PlannedDeployment? next, RecordOwner owner)
    {
        bool Plans(string directory) => next?.Access is LocalAccess planned && RealPath.AreSame(planned.Location, directory);

        return Plans(Stored) || (Plans(Here) && WasMoved && ProcessesHere().Count == 0) ? null : Refuse(owner);
    }

    /// <summary>Returns why a command that uses the stored paths must not run here.</summary>
    public SettingError Refuse(RecordOwner owner)
    {
        var (there, here) = Folders();
        var command = owner.Engine == RecordOwner.Pulumi ? "pulumi" : "redisinfra";
        if (WasMoved)
        {
            var stop = ProcessesHere() is { Count: > 0 } ids ? $"stop its servers with `kill {string.Join(' ', ids)}` and " : "";
            return Error(
                "project-moved",
                $"the project was moved from {there} to {here}, and the stack's state still has the old paths. Move it back, or {stop}"
                + $"run `{command} up --stack {owner.Stack}` here with the same deployments, which starts them with their data");
        }

        var deployed = $"stack '{owner.Stack}' was deployed from {there}, not from this folder";
        if (Directory.Exists(Stored))
            return Error(OtherFolder, $"{deployed}, and its nodes are in {Stored}. Run the command there. {SeparateDeployment(owner)}");
        var forget = owner.Engine == RecordOwner.Pulumi
            ? $"run `REDISINFRA_DELETES_DATA=true pulumi destroy --stack {owner.Stack}`"
            : $"delete the files {StateFolder.Name}/{owner.Stack}.*";
        return Error(
            OtherFolder,
            $"{deployed}, and this machine has no {Stored}. Run the command where the nodes are, or move them to {Here}. If they are gone for good, {forget}");
    }

    /// <summary>Tells the user how to get a second deployment in this folder.</summary>
    public static string SeparateDeployment(RecordOwner owner) => owner.Engine == RecordOwner.Pulumi
        ? "For a separate deployment in this folder, create another stack with `pulumi stack init` and give it other ports"
        : $"For a separate deployment in this folder, delete its copies of {StateFolder.Name}/{owner.Stack}.* and {LocalAccess.DefaultDirectory}/{owner.Stack}, "
            + $"copy Pulumi.{owner.Stack}.yaml to another stack name, and give that stack other ports";

    private bool WasMoved => !Directory.Exists(Stored) && Directory.Exists(Here);

    private static FolderChange? Between(string stored, string here) => RealPath.AreSame(stored, here) ? null : new(stored, here);

    private static string? ProjectAbove(string path) => Path.GetDirectoryName(path) switch
    {
        null => null,
        var parent => File.Exists(Path.Combine(parent, "Pulumi.yaml")) ? parent : ProjectAbove(parent),
    };

    // The whole stack's processes, because its Prometheus has the old paths too.
    private List<int> ProcessesHere()
    {
        var stack = $"{RealPath.Of(Path.GetDirectoryName(Here)!)}/";
        return [.. LocalProcess.All().Where(process => process.Home.StartsWith(stack, StringComparison.Ordinal)).Select(process => process.Id)];
    }

    /// <summary>Returns the project's folder before and now: the two directories without the stack's part of their paths.</summary>
    private (string There, string Here) Folders()
    {
        var (there, here) = (Stored, Here);
        while (Path.GetFileName(there) == Path.GetFileName(here) && !File.Exists(Path.Combine(here, "Pulumi.yaml")))
            (there, here) = (Path.GetDirectoryName(there)!, Path.GetDirectoryName(here)!);
        return (there, here);
    }

    private static SettingError Error(string code, string message) => new("", Found: null, message) { Code = code };
}

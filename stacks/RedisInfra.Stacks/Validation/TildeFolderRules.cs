using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>
/// Finds nodes and backups in a folder named <c>~</c> in the project. Commands keep using that folder, and the next update is refused, because the
/// data is not where the stack file seems to say.
/// </summary>
internal static class TildeFolderRules
{
    public const string Code = "tilde-folder";

    /// <param name="deployment">The deployment's settings as they are written.</param>
    public static IEnumerable<SettingError> Validate(SettingNode deployment, string rootDirectory)
    {
        (string Path, SettingNode Node, string Move)[] directories =
        [
            ("platform.directory", deployment["platform"]["directory"], "back up, destroy, delete that folder, deploy and restore"),
            ("backup.to.directory", deployment["backup"]["to"]["directory"], "move that folder there"),
        ];
        return from directory in directories
               where directory.Node.IsSet
               let written = SettingsBinder.Text(directory.Node.Value)
               where UserPath.IsInTildeFolder(written, rootDirectory)
               let message = $"means {UserPath.ExpandHome(written)}, but an earlier release used {Path.Combine(rootDirectory, written)}. "
                   + $"To stay there, write `./{written}`. To use the home folder, {directory.Move}"
               select new SettingError(directory.Path, written, message) { Code = Code };
    }
}

namespace RedisInfra.Components;

/// <summary>
/// Environment variables and labels that tell the embedded engine how to probe a resource and whether it holds data. The Pulumi Command provider
/// passes the variables to the command and otherwise ignores them.
/// </summary>
internal static class EngineHints
{
    /// <summary>
    /// A shell command that exits with 0 if the Command's result is intact. Otherwise the engine runs the Command again and reports the probe's output.
    /// A Docker container may have this variable too, and is then created again.
    /// </summary>
    public const string Probe = "REDISINFRA_PROBE";

    /// <summary>Set to <c>true</c> if deleting or replacing the resource loses data.</summary>
    public const string HoldsData = "REDISINFRA_HOLDS_DATA";

    /// <summary>Set to <c>true</c> by the engine when a run deletes data, so that commands can skip saving the data first.</summary>
    public const string DeletesData = "REDISINFRA_DELETES_DATA";

    /// <summary>The label, set to <c>true</c>, of a Docker volume that is kept when its resource is deleted, unless the run deletes data.</summary>
    public const string DataLabel = "redisinfra.data";

    /// <summary>
    /// The Docker container label that holds the project's name, because two projects can use the same stack and deployment names. Only the container
    /// that uploads the files, which is created first, has this label. Adding a label to the nodes would replace them.
    /// </summary>
    public const string ProjectLabel = "redisinfra.project";

    /// <summary>The <c>redisinfra.role</c> of a Docker container whose network namespace other containers share.</summary>
    public const string NetworkHolderRole = "loopback";

    /// <summary>The label of those other containers, with that container's name. They cannot outlive it, so the engine removes them first.</summary>
    public const string NetworkOfLabel = "redisinfra.network-of";
}

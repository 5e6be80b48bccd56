namespace RedisInfra.Verification;

/// <summary>What a drill has seen of an <see cref="ApplicationPart"/> since the fault. The times are timestamps.</summary>
internal sealed class PartProgress(ApplicationPart part)
{
    public ApplicationPart Part => part;

    /// <summary>When the part first worked on a node that serves it.</summary>
    public long? BackAt { get; set; }

    /// <summary>Whether it did so on a replica, with a connection from before the fault.</summary>
    public bool KeptConnection { get; set; }

    /// <summary>Whether it did so on the old primary, which had been replaced and has its role back.</summary>
    public bool NeededSwitchBack { get; set; }

    /// <summary>When the part last tried to work, on any node.</summary>
    public long? AliveAt { get; set; }
}

using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>The guards that a platform adds to those of the <see cref="Preflight"/>. Paths are relative to the deployment. This base adds none.</summary>
internal record PlatformChangeRules
{
    /// <summary>Whether a node's own resource carries its passwords and certificates, so that it is updated when they change.</summary>
    public virtual bool NodesCarrySecrets => false;

    /// <summary>Whether a node that needs a restart keeps running until the user restarts it.</summary>
    public virtual bool DefersRestarts => false;

    /// <summary>Whether the platform stops all nodes together in this update, although they could reach each other throughout.</summary>
    public virtual bool StopsAllNodes => false;

    /// <summary>The name for a group of nodes that restart one at a time, if a platform's groups restart side by side.</summary>
    public virtual string? RestartGroup => null;

    /// <summary>Returns why the deployment cannot move to another place on this platform. Null if it can, with consent to start empty.</summary>
    public virtual SettingError? RefuseMove(PlatformAccess? from, PlatformAccess? to) => null;

    /// <summary>Returns the platform's errors and advice. May set <see cref="DeploymentUpdate.OfPlatform"/>.</summary>
    /// <param name="counted">The key counts that the preflight has just taken, if any.</param>
    public virtual Task<PreflightResult> CheckAsync(PreflightRequest request, DeploymentUpdate update, KeyCensus? counted) => Task.FromResult(new PreflightResult());

    /// <summary>Returns the planned certificate and its CAs, without the key, if the platform stores them and they can be read.</summary>
    public virtual Task<RunningCertificates?> ReadCertificatesAsync(DeploymentUpdate update) => Task.FromResult<RunningCertificates?>(null);

    /// <summary>Returns rules that only warn of a missing prerequisite, for an update whose other resources may install it.</summary>
    public virtual PlatformChangeRules WithOptionalPrerequisites() => this;

    /// <summary>Returns notes on a change that is allowed.</summary>
    public virtual IEnumerable<SettingAdvice> Advise(DeploymentSpec previous, DeploymentSpec next) => [];

    /// <summary>Returns the reminder for a fixed word of consent that is in effect. Null if the word means nothing here.</summary>
    public virtual SettingAdvice? AdviseOnConsent(string consent) => null;
}

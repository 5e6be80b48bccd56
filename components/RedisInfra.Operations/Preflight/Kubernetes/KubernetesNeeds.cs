using System.Collections.Immutable;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>The volumes and custom resource kinds that a planned deployment needs from a Kubernetes cluster, and the guards on them.</summary>
internal sealed record KubernetesNeeds(MemorySize Size, MemorySize SentinelSize) : PlatformChangeRules
{
    private static readonly SettingAdvice s_notCounted = new(
        "",
        "the keys are not counted, so the preflight cannot check that the data fits the new settings. It needs the rights to port-forward to the pods and to read "
        + "the deployment's StatefulSets and Secrets (docs/how-to/kubernetes.md#permissions) [keys-not-counted]",
        IsWarning: true);

    public string? StorageClass { get; init; }

    public string? ExistingClaim { get; init; }

    /// <summary>Whether data nodes have an <c>emptyDir</c> instead of a claim.</summary>
    public bool IsEphemeral { get; init; }

    public bool HasEphemeralSentinels { get; init; }

    /// <summary>The number of removed shards that the settings keep running, whatever the preflight finds.</summary>
    public int DrainingShards { get; init; }

    public bool IsProtected { get; init; } = true;

    /// <summary>Whether pods keep their settings until the user deletes them.</summary>
    public bool RestartsOnDelete { get; init; }

    public bool RequiresZoneSpread { get; init; }

    public Func<NodeKind, int> HistoryLimitOf { get; init; } = _ => StatefulSetFacts.DefaultHistoryLimit;

    public ImmutableArray<CustomKind> CustomKinds { get; init; } = [];

    /// <summary>Null without a gateway for external clients.</summary>
    public GatewayNeeds? Gateway { get; init; }

    /// <summary>Null unless the certificate comes from a Secret or from cert-manager.</summary>
    public CertificateNeeds? Certificate { get; init; }

    public ApplicationNeeds Applications { get; init; } = new();

    /// <summary>Null unless the deployment is rendered.</summary>
    public EarlierRendering? Earlier { get; init; }

    public override bool DefersRestarts => RestartsOnDelete;

    public override string? RestartGroup => "StatefulSet";

    public static string SizeSettingOf(NodeKind kind) => kind == NodeKind.Data ? "platform.storage.size" : "platform.storage.sentinelSize";

    public MemorySize SizeOf(NodeKind kind) => kind == NodeKind.Data ? Size : SentinelSize;

    public bool HasEmptyDir(NodeKind kind) => kind == NodeKind.Data ? IsEphemeral : HasEphemeralSentinels;

    public override async Task<PreflightResult> CheckAsync(PreflightRequest request, DeploymentUpdate update, KeyCensus? counted)
    {
        var access = update.Access as KubernetesAccess;
        var result = Earlier is null
            ? await new KubernetesPreflight(request, update, this).RunAsync(access, counted)
            : await new RenderedPreflight(request, update, this, Earlier).RunAsync(access, counted);
        if (Gateway is not null)
            result = PreflightResult.Combine([result, await Gateway.CheckAsync(access)]);
        if (Certificate is not null)
            result = PreflightResult.Combine([result, await Certificate.CheckAsync(access, update)]);
        result = PreflightResult.Combine([result, await Applications.CheckAsync(access, request, update, isRendered: Earlier is not null)]);
        var lacksCounts = counted is null && update is { StartsEmpty: false, Previous: { IsMissing: false, IsReadOnly: false, Access: KubernetesAccess } };
        return lacksCounts ? result with { Advice = [s_notCounted, .. result.Advice] } : result;
    }

    public override async Task<RunningCertificates?> ReadCertificatesAsync(DeploymentUpdate update) =>
        Certificate is not null && update.Access is KubernetesAccess access ? await Certificate.ReadAsync(access) : null;

    public override IEnumerable<SettingAdvice> Advise(DeploymentSpec previous, DeploymentSpec next)
    {
        if (!RestartsOnDelete || ChangeAdvice.FindSettingRequiringFullRestart(previous, next) is not { } path)
            yield break;
        yield return new(
            path,
            "this change cannot wait for a later restart, because neither the update nor the new outputs work with the running pods. "
            + "Set `platform.updateStrategy: rollingUpdate` for this update, or delete the pods while it runs [restart-cannot-wait]",
            IsWarning: true);
    }

    public override SettingAdvice? AdviseOnConsent(string consent) => consent switch
    {
        Confirmation.Unprotect when !IsProtected => new(
            "platform.protect",
            "after this update, Pulumi may delete the StatefulSets. If the deployment stays, remove this setting and its confirmation [unprotected]",
            IsWarning: true),
        Confirmation.Unguarded => new(
            "", "updates run even if the guards cannot read the cluster. Remove this confirmation after the update [unguarded]", IsWarning: true),
        Confirmation.TakeOver => new(
            "", "updates adopt the deployment's objects if Pulumi's state lacks them. Remove this confirmation after the update [taking-over]", IsWarning: true),
        Confirmation.TakeBackFields => new(
            "", "updates overwrite fields that other tools own. Remove this confirmation unless you always want that [taking-fields-back]", IsWarning: true),
        _ => null,
    };

    public override KubernetesNeeds WithOptionalPrerequisites() => this with { CustomKinds = [.. CustomKinds.Select(kind => kind with { MayBeInstalledFirst = true })] };
}

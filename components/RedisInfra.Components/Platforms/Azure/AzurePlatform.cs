using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Pulumi;
using RedisInfra.Components.Azure;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Components;

/// <summary>A managed Redis service on Azure. The planned topology is translated into a SKU and its options.</summary>
public abstract record AzurePlatform : ServicePlatform
{
    /// <summary>The region, such as <c>swedencentral</c>.</summary>
    /// <example>swedencentral</example>
    [Reference(IsGuarded = true)]
    public SettingsText Location { get; init; } = "";

    /// <summary>An existing resource group. Default: a new group for the deployment.</summary>
    /// <example>shop</example>
    [Reference(IsGuarded = true)]
    public SettingsText? ResourceGroup { get; init; }

    /// <summary>The service's globally unique name. Default: the deployment's name, followed by a hash that differs per stack.</summary>
    /// <remarks>
    /// <para>The hash covers the stack, resource group, region and deployment, but not the project or subscription. Another project can get the same default, so set a name before the first update.</para>
    /// </remarks>
    /// <example>shop-redis</example>
    public string? Name { get; init; }

    /// <summary>An explicit SKU. Default: the smallest that fits the deployment.</summary>
    /// <example>Balanced_B10</example>
    public string? Sku { get; init; }

    /// <summary>Extra tags for all resources. Tags for the deployment, topology and stack are always set.</summary>
    /// <example>{ "team": "shop" }</example>
    [Reference]
    public SettingsTextMap Tags { get; init; } = [];

    /// <summary>Network access to the service. Public access is off by default.</summary>
    public AzureNetwork Network { get; init; } = new();

    /// <summary>Access keys and Entra identities.</summary>
    public AzureAccess Access { get; init; } = new();

    /// <summary>Resource ids of user-assigned identities to attach to the service.</summary>
    [Reference]
    public SettingsTextList Identities { get; init; } = [];

    /// <summary>Where logs and metrics are sent. Default: nowhere.</summary>
    public AzureDiagnostics Diagnostics { get; init; } = new();

    /// <summary>Resource ids of up to five action groups that the alerts of <c>monitoring.enabled</c> notify.</summary>
    [Reference]
    public SettingsTextList ActionGroups { get; init; } = [];

    /// <summary>Whether a management lock prevents deletion of the service and of its parts, such as Entra assignments. Default: off.</summary>
    public bool Lock { get; init; }

    /// <summary>
    /// Whether Pulumi refuses to delete or replace resources that hold data (Pulumi's <c>protect</c> option). On by default.
    /// Before you destroy the stack, turn it off and run an update.
    /// </summary>
    public bool Protect { get; init; } = true;

    /// <summary>The clock of a platform that is read from a stack file. Tests replace it, because the retirement rules depend on the date.</summary>
    internal static TimeProvider DefaultClock { get; set; } = TimeProvider.System;

    /// <summary>The clock for the retirement rules, and for waiting on the service.</summary>
    internal TimeProvider Clock { get; init; } = DefaultClock;

    /// <summary>Selects the provider through which the update sequence reads Azure. Null until that is known.</summary>
    private InvokeOptions? Queries { get; init; }

    internal override IEnumerable<HostNeed> Needs =>
    [
        HostNeed.Pulumi,
        HostNeed.Program(
            "signing in: az login",
            InstallAdvice.For(brew: "azure-cli", winget: "Microsoft.AzureCLI", otherwise: "https://learn.microsoft.com/cli/azure/install-azure-cli"),
            "az") with { Optional = true },
    ];

    internal override bool NeedsPulumi => true;

    internal override bool HasProtectSetting => true;

    internal override bool HasAccessKeys => true;

    public override bool GivesPassword(RedisSettings settings) => settings.Auth.Enabled && Access.Keys;

    /// <summary>
    /// Returns the service name, the Key Vault secret and the private DNS zone that the deployment needs for itself. A virtual network or resource group
    /// can have only one zone of a given name, so deployments in the same network or group must share a zone.
    /// </summary>
    internal override IEnumerable<Claim> Claims(RedisPlan plan)
    {
        if (Name is { } name)
        {
            yield return new Claim("platform.name", $"the {Kind} {name}", $"{plan.Deployment}'s service");
        }

        if (Access.KeyVault is { Secret: { } secret } vault)
        {
            yield return new Claim(
                "platform.access.keyVault.secret",
                $"the secret {secret} in the vault {vault.Name}".ToLowerInvariant(),
                $"{plan.Deployment}'s access key");
        }

        if (Network is { Subnet: { } subnet, DnsZone: null }
            && subnet.Value.LastIndexOf("/subnets/", StringComparison.OrdinalIgnoreCase) is > 0 and var end)
        {
            if (ResourceGroup is { } group)
            {
                yield return new Claim(
                    "platform.network.dnsZone",
                    $"the private DNS zone of {Kind} in the resource group {group.Value.ToLowerInvariant()}",
                    $"{plan.Deployment}'s private endpoint");
            }

            yield return new Claim(
                "platform.network.dnsZone",
                $"the private DNS zone of {Kind} in {subnet.Value[..end].ToLowerInvariant()}",
                $"{plan.Deployment}'s private endpoint");
        }
    }

    public override IEnumerable<SettingError> Validate(RedisTopology topology, RedisSettings settings) =>
        PlanOf("deployment", topology, settings).Errors();

    public override IEnumerable<SettingAdvice> Advise(RedisTopology topology, RedisSettings settings)
    {
        const string Ignored =
            "false is ignored, because the service accepts only TLS. Enable TLS in the clients, and remove this setting [tls-always-on]";
        var advice = PlanOf("deployment", topology, settings).Advice();
        return settings.Tls.IsTurnedOff && PlainTextSetting is null ? advice.Append(new("tls.enabled", Ignored, IsWarning: true)) : advice;
    }

    public override RedisPlan Plan(string name, RedisArgs args) =>
        PlanOf(name, args.Topology, args.Settings).Complete(base.Plan(name, args));

    internal override bool StatesSize => Sku is not null;

    internal override PlannedDeployment Describe(ResolvedDeployment deployment)
    {
        var (topology, settings, plan) = (deployment.Topology, deployment.Settings, deployment.Plan);
        var service = PlanOf(plan.Deployment, topology, settings);
        return base.Describe(deployment) with
        {
            DataName = service.ServiceName,
            ServiceSize = $"{service.SkuName}, {service.SkuReason}",
            Rules = Queries is null ? new PlatformChangeRules() : new AzureChangeRules(service, Queries),
        };
    }

    internal override Task<RedisPlatform> LocateAsync(PlatformRequest request, ComponentResourceOptions? options) =>
        Task.FromResult<RedisPlatform>(this with { Queries = new() { Parent = request.Parent } });

    internal override RedisPlatform WithDefaultProvider() => this with { Queries = new() };

    internal abstract IServiceReader ReaderOf(AzurePlan plan, InvokeOptions queries);

    /// <summary>Creates the deployment's plan without validating it. The service's rules do that.</summary>
    internal abstract AzurePlan PlanOf(string deployment, RedisTopology topology, RedisSettings settings);

    internal override StarterSettings Starter => new()
    {
        Comment = "Replace with your region and subnet.",
        Settings =
        [
            "location: swedencentral",
            "network: { subnet: /subscriptions/00000000-0000-0000-0000-000000000000/resourceGroups/network/providers/Microsoft.Network/virtualNetworks/hub/subnets/redis }",
        ],
        IsManaged = true,
        HasGlobalName = true,
    };
}

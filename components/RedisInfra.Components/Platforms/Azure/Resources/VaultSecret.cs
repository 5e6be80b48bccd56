using System.Collections.Immutable;
using System.Globalization;
using Pulumi;
using Pulumi.AzureNative.KeyVault;
using Pulumi.AzureNative.KeyVault.Inputs;
using Pulumi.Utilities;
using RedisInfra.Topology;

namespace RedisInfra.Components.Azure;

/// <summary>Writes a service's active key to Key Vault, with the only API version that Azure serves after 2027-02-27.</summary>
/// <remarks>
/// The provider's type for that version reads, updates and deletes with it, but creates with the retired version. So an ARM deployment
/// writes a new secret. A secret that the provider has created stays a resource, because Pulumi would otherwise delete it.
/// </remarks>
internal sealed class VaultSecret(PlatformRequest request, AzurePlan plan, KeyVaultExport vault)
{
    private const string ApiVersion = "2026-02-01";
    private const string Module = "azure-native:keyvault/v20260201";

    /// <summary>Names the active key, which a rendered template then fetches. A deployment adds a space and the time of creation.</summary>
    private const string KeyTag = "redisinfra-key";

    private ImmutableDictionary<string, object>? _existingTags;

    // Only the package's own classes add the version that selects its plugin.
    private static string PluginVersion => typeof(Secret).Assembly.GetName().Version!.ToString(3);

    private string Name => vault.Secret ?? $"{plan.ServiceName}-access-key";

    /// <summary>Null unless the secret exists, and a deployment has written it.</summary>
    private string? Created => TagOf(KeyTag)?.Split(' ') is [_, var time] ? time : null;

    /// <summary>Looks for the secret in Azure, and waits for the answer.</summary>
    /// <exception cref="RunException">Azure cannot be read, or another deployment writes this secret.</exception>
    public void Read()
    {
        if (!request.Engine.IsLive || Placeholder.IsIn(vault.Name) || Placeholder.IsIn(vault.ResourceGroup))
            return;
        _existingTags = OutputGuard.Wait(FindTagsAsync());
        var (stack, deployment) = (TagOf(AzureTags.StackTag), TagOf(AzureTags.DeploymentTag));
        if (Created is not null && (stack != Deployment.Instance.StackName || deployment != plan.Deployment))
        {
            throw new RunException(
                $"{plan.Deployment}.platform.access.keyVault.secret: {Name}: it holds the key of {deployment} in the stack {stack}; "
                + $"choose another name. After a rename, correct the secret's tags {AzureTags.StackTag} and {AzureTags.DeploymentTag} "
                + "[secret-taken]");
        }
    }

    public void Register(Output<string> key)
    {
        var tags = AzureTags.Of(plan);
        var active = WireName.Of(plan.Platform.Access.ActiveKey);
        var options = request.Child();
        if (request.Engine.IsLive && (_existingTags is null || Created is not null))
        {
            // A missing secret gets a new time, so that the deployment has a change and runs again.
            tags[KeyTag] = (Created is { } created ? Output.Create(created) : Now()).Apply(time => $"{active} {time}");
            var properties = key.Apply(value => new Dictionary<string, object> { ["value"] = value });
            var write = new ArmWrite("Microsoft.KeyVault/vaults/secrets", ApiVersion, Output.Create($"{vault.Name}/{Name}"), properties);
            (write with { Tags = tags }).Register($"{request.Name}-key", vault.ResourceGroup, options);
            return;
        }

        tags[KeyTag] = active;
        var args = new SecretArgs
        {
            VaultName = vault.Name,
            ResourceGroupName = vault.ResourceGroup,
            SecretName = Name,
            Properties = new SecretPropertiesArgs { Value = key },
            Tags = tags,
        };
        if (!request.Engine.IsLive)
        {
            // Mocks and `render` only describe the secret.
            _ = new Secret($"{request.Name}-key", args, options);
            return;
        }

        // If the secret is not in the stack's state, the provider refuses to overwrite it.
        options.Version = PluginVersion;
        options.Aliases.Add(new Alias { Type = "azure-native:keyvault:Secret" });
        _ = new CustomResource($"{Module}:Secret", $"{request.Name}-key", args, options);
    }

    // A saved plan would not accept the update's later time.
    private static Output<string> Now() => Deployment.Instance.IsDryRun
        ? OutputUtilities.CreateUnknown("")
        : Output.Create(TimeProvider.System.GetUtcNow().UtcDateTime.ToString("O", CultureInfo.InvariantCulture));

    private string? TagOf(string name) => _existingTags?.GetValueOrDefault(name) as string;

    private async Task<ImmutableDictionary<string, object>?> FindTagsAsync()
    {
        var address = new Dictionary<string, object?>
        {
            ["resourceGroupName"] = vault.ResourceGroup.Value,
            ["vaultName"] = vault.Name.Value,
            ["secretName"] = Name,
        };
        var options = new InvokeOptions { Parent = request.Parent, Provider = request.Provider, Version = PluginVersion };
        var secret = await AzureChanges.FindAsync($"the secret {Name}", () =>
            Deployment.Instance.InvokeAsync<ImmutableDictionary<string, object>>(
                $"{Module}:getSecret", new DictionaryInvokeArgs(address.ToImmutableDictionary()), options));
        return secret is null ? null : secret.GetValueOrDefault("tags") as ImmutableDictionary<string, object> ?? [];
    }
}

using Pulumi;
using RedisInfra.Components.Azure;

namespace RedisInfra.Components;

/// <summary>What Azure reports of a registry that the stack does not create. It is declared here like <see cref="ContainerRegistry"/>.</summary>
[OutputType]
internal sealed class ExistingRegistry
{
    private const string Function = "azure-native:containerregistry:getRegistry";

    [OutputConstructor]
    private ExistingRegistry(string? loginServer) => Host = string.IsNullOrEmpty(loginServer) ? null : loginServer;

    /// <summary>The registry's host, which can have a hash after its name.</summary>
    public string? Host { get; }

    /// <summary>Returns null, with a warning, if the registry cannot be read.</summary>
    public static async Task<ExistingRegistry?> FindAsync(ResourceId id, string subscription, Resource parent)
    {
        // The provider would look for the name in its own subscription.
        if (!id.Subscription.Equals(subscription, StringComparison.OrdinalIgnoreCase))
            return Unreadable(id, "it is in another subscription", parent);
        try
        {
            var query = new Query { ResourceGroupName = id.Group, RegistryName = id.Name };
            var found = await AzureChanges.FindAsync(
                id.Name, () => Deployment.Instance.InvokeAsync<ExistingRegistry>(Function, query, new InvokeOptions { Parent = parent }));
            return found ?? Unreadable(id, "it was not found", parent);
        }
        catch (RunException e)
        {
            return Unreadable(id, e.InnerException?.Message.Split('\n')[0], parent);
        }
    }

    private static ExistingRegistry? Unreadable(ResourceId id, string? cause, Resource parent)
    {
        Log.Warn($"{parent.GetResourceName()}.backups.registry: cannot read the registry {id.Name}: {cause}. If its host name has a hash, "
            + "pass that host to `redisinfra image --repository` [registry-unreadable]");
        return null;
    }

    private sealed class Query : InvokeArgs
    {
        [Input("resourceGroupName", required: true)]
        public required string ResourceGroupName { get; init; }

        [Input("registryName", required: true)]
        public required string RegistryName { get; init; }
    }
}

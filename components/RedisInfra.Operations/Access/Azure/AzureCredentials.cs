using Azure.Core;
using Azure.Identity;

namespace RedisInfra.Operations;

/// <summary>How RedisInfra signs in to Azure: to Blob Storage, to a managed Redis service and to a container registry.</summary>
internal static class AzureCredentials
{
    /// <summary>The Azure SDK's variable with which a user selects the sources of tokens.</summary>
    private const string Selection = "AZURE_TOKEN_CREDENTIALS";

    // The SDK's default of 13 s is too short for the Azure CLI on a busy machine.
    private static readonly TimeSpan s_cliTimeout = TimeSpan.FromMinutes(1);

    /// <summary>
    /// Uses the <c>AZURE_*</c> variables of a service principal or workload identity, and otherwise the Azure CLI. It does not ask the
    /// machine's metadata service, because on a build agent that would pick the agent's identity instead of the pipeline's.
    /// </summary>
    public static TokenCredential OfCaller() => new ChainedTokenCredential(
        new EnvironmentCredential(),
        new WorkloadIdentityCredential(),
        new AzureCliCredential(new AzureCliCredentialOptions { ProcessTimeout = s_cliTimeout }));

    /// <summary>Falls back to the SDK's other sources, because a backup from cron may have only the machine's managed identity.</summary>
    /// <remarks>
    /// Only Blob Storage uses this. Elsewhere, a build agent's identity would stand in for a missing login, and a selection
    /// that was made for backups would turn off the Azure CLI's login for the checks.
    /// </remarks>
    public static TokenCredential OfCallerOrMachine() =>
        Combine(OfCaller(), new DefaultAzureCredential(), Environment.GetEnvironmentVariable(Selection));

    /// <param name="selection">The sources that the user has selected, to which <paramref name="ofSdk"/> limits itself.</param>
    public static TokenCredential Combine(TokenCredential ofCaller, TokenCredential ofSdk, string? selection) =>
        string.IsNullOrEmpty(selection) ? new ChainedTokenCredential(ofCaller, ofSdk) : ofSdk;
}

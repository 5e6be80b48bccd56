using System.Text.Json.Nodes;

namespace RedisInfra.DayTwo;

/// <summary>Brings rotated passwords and certificates into the connection Secrets of a rendered deployment.</summary>
/// <param name="manifests">The rendered connection Secrets.</param>
internal sealed class ConnectionSecretRollout(KubernetesAccess access, IReadOnlyList<JsonObject> manifests)
{
    private static readonly string[] s_addressKeys = ["REDIS_HOST", "REDIS_PORT", "REDIS_TLS", "REDIS_ADDRS", "SENTINEL_ADDRS"];

    private readonly LiveObjects _objects = new(access);

    /// <summary>Checks that the Secrets can be written, and that this would change only their credentials.</summary>
    /// <param name="upCommand">The command that applies the stack file.</param>
    /// <exception cref="CommandException">A right is missing, or a Secret differs from the stack file in another way.</exception>
    public async Task CheckAsync(string upCommand, CancellationToken stop)
    {
        foreach (var manifest in manifests)
        {
            var objects = _objects.Beside(manifest);
            var live = await objects.FindAsync(manifest, stop);
            if (live is null || ConnectionSecretLayout.MarkIn(live) != ConnectionSecretLayout.MarkIn(manifest) || AddressesIn(live) != AddressesIn(manifest))
            {
                throw CommandException.Failed(
                    "changes-not-applied",
                    $"{access.Name}: {LiveObjects.Describe(manifest)} in namespace {LiveObjects.NamespaceOf(manifest)} is missing, or differs from the stack file: run `{upCommand}` first");
            }

            await objects.DryRunAsync(manifest, stop);
        }
    }

    /// <summary>Writes the Secrets. The nodes must accept their values already.</summary>
    public async Task ApplyAsync()
    {
        foreach (var manifest in manifests)
            await _objects.Beside(manifest).PatchAsync(manifest, CancellationToken.None);
    }

    private static string AddressesIn(JsonObject secret) => string.Join(' ', s_addressKeys.Select(SecretContent.Of(secret).GetValueOrDefault));
}

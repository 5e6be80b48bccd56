using System.Text.Json.Nodes;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>Checks that a deployment may deliver a connection Secret. The provider would find out only after the nodes have changed.</summary>
/// <param name="previousNamespace">The deployment's namespace in the last update, if there was one.</param>
internal sealed class ConnectionSecretGuard(KubernetesAccess access, string? previousNamespace)
{
    /// <summary>Whether the write is tried as a dry run.</summary>
    public bool TriesWrites { get; init; }

    /// <summary>Whether a missing right is an error. A pipeline's preview may have fewer rights than its update.</summary>
    public bool NeedsRights { get; init; }

    /// <param name="setting">The path of the setting that names the Secret's namespace.</param>
    public async Task<PreflightResult> CheckAsync(string setting, JsonObject manifest)
    {
        var (ns, name) = (LiveObjects.NamespaceOf(manifest), LiveObjects.NameOf(manifest));
        PreflightResult Refusal(string message, string code) => new() { Errors = [new(setting, ns, message) { Code = code }] };

        var objects = new LiveObjects(access).Beside(manifest);
        try
        {
            var live = await objects.FindAsync(manifest, CancellationToken.None);
            if (live is not null && !IsOwn(live))
                return Refusal($"already has a Secret {name}, {DescribeOwner(live, ns)}", "object-exists");
            if (TriesWrites)
                await (live is null ? objects.DryRunCreateAsync(manifest) : objects.DryRunAsync(manifest, CancellationToken.None));
            return new();
        }
        catch (CommandException e) when (e.Code == ClusterErrors.NotFound)
        {
            // This update may create the deployment's own namespace.
            return ns == access.Namespace
                ? new()
                : Refusal($"does not exist, so the Secret {name} cannot be delivered. Run `kubectl create namespace {ns}`, or correct the name", "namespace-missing");
        }
        catch (CommandException e) when (NeedsRights && e.Code is ClusterErrors.Forbidden or ClusterErrors.Refused)
        {
            return Refusal($"cannot get the Secret {name}, because {e.Message}. See docs/how-to/kubernetes.md#permissions", e.Code);
        }
        catch (CommandException e)
        {
            return new() { Advice = [new(setting, $"the guards cannot check the Secret {name} in namespace {ns}: {e.Message} [guards-not-run]", IsWarning: true)] };
        }
    }

    private static string DescribeOwner(JsonObject live, string ns)
    {
        if (ConnectionSecretLayout.MarkIn(live)?.Split('/') is [var home, var deployment])
            return $"which belongs to the deployment {deployment} in namespace {home}. Rename this user, or remove the namespace from that deployment's user";
        if (LiveObjects.LabelOf(live, "managed-by") == KubernetesLabels.ManagedByValue)
            return "which another deployment or a call of `AddConnectionSecret` created. Rename this user, or remove that call in an earlier update";
        return $"which this deployment did not create. If you applied it from the outputs, run `kubectl delete secret {LiveObjects.NameOf(live)} -n {ns}` "
            + "right before the update. Running pods keep their variables. Otherwise rename this user";
    }

    private bool IsOwn(JsonObject live) => ConnectionSecretLayout.MarkIn(live) is { } mark
        && (mark == ConnectionSecretLayout.MarkOf(access.Namespace, access.Name) || mark == ConnectionSecretLayout.MarkOf(previousNamespace ?? access.Namespace, access.Name));
}

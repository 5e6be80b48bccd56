using Pulumi;
using Pulumi.AzureNative.ManagedIdentity;
using Pulumi.Kubernetes.Types.Inputs.Meta.V1;
using ServiceAccount = Pulumi.Kubernetes.Core.V1.ServiceAccount;

namespace RedisInfra.Components;

/// <summary>A ServiceAccount whose pods sign in as the backup identity of an <see cref="AksCluster"/>.</summary>
public sealed class AksBackupAccount : ComponentResource
{
    /// <summary>Registers a ServiceAccount of this name, and its federated credential. Pass the cluster's Kubernetes provider in the options.</summary>
    /// <exception cref="InvalidOperationException"><see cref="AksSettings.Backups"/> is not enabled.</exception>
    public AksBackupAccount(string name, AksBackupAccountArgs args, ComponentResourceOptions? options = null)
        : base("redisinfra:index:AksBackupAccount", name, args ?? throw new ArgumentNullException(nameof(args)), options)
    {
        var cluster = args.Cluster;
        var identity = cluster.Backups.Apply(backups => backups.Identity);
        var subject = Output.Format($"system:serviceaccount:{args.Namespace}:{name}");
        var issuer = cluster.WorkloadIssuerUrl;
        var children = new ChildRequest(name, this);

        // Azure rejects concurrent writes to the federated credentials of one identity.
        var federation = new FederatedIdentityCredential($"{name}-federation", new()
        {
            ResourceGroupName = identity.Apply(own => own.Group),
            ResourceName = identity.Apply(own => own.Name),
            FederatedIdentityCredentialResourceName = Output.Format($"{issuer} {subject}").Apply(trusted => $"redis-{Digest.Of(trusted)}"),
            Issuer = issuer,
            Subject = subject,
            Audiences = { "api://AzureADTokenExchange" },
        }, children.Child(cluster.LastFederation is { } previous ? [previous] : []));
        cluster.LastFederation = federation;

        var account = new ServiceAccount($"{name}-account", new()
        {
            Metadata = new ObjectMetaArgs
            {
                Name = name,
                Namespace = args.Namespace,
                Annotations = { ["azure.workload.identity/client-id"] = identity.Apply(own => own.ClientId) },
            },
            AutomountServiceAccountToken = false,
        }, new() { Parent = this, DependsOn = cluster.Backups.Apply(backups => backups.RolesOfPods.Add(federation)) });

        // The URN is known in a preview, and makes whatever uses the name wait for the account.
        Name = account.Urn.Apply(_ => name);
        RegisterOutputs();
    }

    /// <summary>The ServiceAccount's name, for <see cref="KubernetesPlatform.BackupServiceAccount"/>.</summary>
    [Output("name")]
    public Output<string> Name { get; private set; }
}

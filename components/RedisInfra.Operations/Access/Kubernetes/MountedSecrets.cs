using k8s;
using k8s.Models;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>Reads the passwords and certificates that a deployment's pods mount.</summary>
internal static class MountedSecrets
{
    /// <summary>The error code for a Secret or a key that does not exist.</summary>
    public const string Missing = "secret-missing";

    private static readonly string[] s_volumes = ["passwords", UsersVolume.Name];

    /// <summary>
    /// Returns the passwords and certificates by file name: <c>default</c>, <c>operator</c>, <c>tls.crt</c> and so on, and <see cref="SecretLayout.PasswordKeyOf"/> for
    /// each application's user. The pod template names the Secrets, so this also finds existing Secrets and those of cert-manager.
    /// </summary>
    public static async Task<Dictionary<string, string>> ReadAsync(KubernetesAccess access)
    {
        var sets = await access.Objects.ListStatefulSetsAsync(CancellationToken.None);

        // Fall back to a pod's spec, because the StatefulSet is missing while it is being recreated.
        var pod = sets.FirstOrDefault()?.Spec.Template.Spec ?? (await access.Pods.ListAsync()).FirstOrDefault()?.Spec;
        var sources = (pod?.Volumes ?? [])
            .Where(volume => s_volumes.Contains(volume.Name, StringComparer.Ordinal))
            .SelectMany(volume => volume.Projected?.Sources ?? []);
        var projectionsBySecret = sources
            .Select(source => source.Secret)
            .OfType<V1SecretProjection>()
            .GroupBy(projection => projection.Name, StringComparer.Ordinal);
        var secrets = await Task.WhenAll(projectionsBySecret.Select(async projections =>
        {
            var mountedKeys = projections.SelectMany(projection => projection.Items ?? []).ToList();
            return (Items: mountedKeys, Data: await access.Objects.ReadSecretAsync(projections.Key));
        }));
        var files = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var (items, data) in secrets)
        {
            var holdsUsers = items.Exists(item => item.Path == AclUsers.Application);
            foreach (var (key, value) in data ?? new Dictionary<string, string>(StringComparer.Ordinal))
            {
                // One key may be mounted under several names, such as a PEM file that holds both the certificate and its private key.
                foreach (var item in items.Where(item => item.Key == key))
                    files[item.Path] = value;
                if (holdsUsers && key.StartsWith(SecretLayout.PasswordKeyOf(""), StringComparison.Ordinal))
                    files.TryAdd(key, value);
            }
        }

        return files;
    }

    /// <summary>Adds the passwords and certificates that a description lacks because only the cluster's Secrets hold them.</summary>
    public static async Task<RunningDeployment> CompleteAsync(KubernetesAccess access, RunningDeployment running, bool usesAuth)
    {
        var lacksUserPassword = running.Users?.Values.Any(user => user.Password is null) == true;
        var lacksPasswords = usesAuth && (running.Password is null || running.OperatorPassword is null || lacksUserPassword);
        var lacksCertificates = running is { HasTlsPort: true, Certificates: null };
        if (!lacksPasswords && !lacksCertificates)
            return running;

        var files = await ReadAsync(access);
        if (usesAuth && running.Password is null)
            running = running.WithPasswordFile(AclUsers.Application, Required(AclUsers.Application));
        foreach (var (name, user) in running.Users?.AsEnumerable() ?? [])
        {
            if (user.Password is null && files.TryGetValue(SecretLayout.PasswordKeyOf(name), out var content))
                running = running.WithPasswordFile(name, content);
        }

        return running with
        {
            Password = usesAuth ? running.Password : null,
            OperatorPassword = usesAuth ? running.OperatorPassword ?? Required(AclUsers.Operator).Trim() : null,
            Certificates = running.HasTlsPort ? running.Certificates ?? MountedCertificates() : null,
        };

        RunningCertificates MountedCertificates() =>
            new() { Authority = Required("ca.crt"), Certificate = Required("tls.crt"), Key = Required("tls.key") };

        string Required(string file) => files.GetValueOrDefault(file) ?? throw CommandException.Failed(
            Missing,
            $"the Secrets of {access.Name} in namespace {access.Namespace} lack `{file}`, so its pods cannot start. Create the Secret that `kubectl describe pod` names");
    }
}

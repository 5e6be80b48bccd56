using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>A deployment's passwords and certificates. A password is generated if the user gave none.</summary>
internal sealed class Credentials
{
    private readonly Output<ImmutableArray<string>>? _monitor;

    private readonly Output<ImmutableSortedDictionary<string, CertifiedKey>> _certificates;

    /// <param name="request">The deployment.</param>
    /// <param name="hosts">The DNS names and IP addresses of each owner of a certificate. Empty without TLS.</param>
    public Credentials(PlatformRequest request, IReadOnlyDictionary<string, ImmutableArray<string>> hosts)
    {
        var auth = request.Settings.Auth;
        var passwords = new GeneratedPasswords(request);
        var users = new List<(string Name, Output<ImmutableArray<string>> Accepted)>();
        if (auth.Enabled)
        {
            users.Add((AclUsers.Operator, passwords.Of(AclUsers.Operator, "operator-password", auth.Rotation)));
            users.Add((AclUsers.Replication, passwords.Of(AclUsers.Replication, "replication-password", auth.Rotation)));
            if (request.Settings.Monitoring.Enabled)
            {
                _monitor = passwords.Of(AclUsers.Monitor, "monitor-password", auth.Rotation);
                users.Add((AclUsers.Monitor, _monitor));
            }

            if (auth.ExistingSecret is null)
            {
                users.Add((AclUsers.Application, Supplied(request, AclUsers.Application)
                    ?? passwords.Of(AclUsers.Application, "password", auth.Rotation)));
                foreach (var (name, user) in auth.Users)
                {
                    var given = Supplied(request, name);

                    // The resource name has a dot, which no deployment's name can have, so it cannot collide with another deployment's password.
                    var resource = $"user.{AclUsers.FileNameOf(name)}-password";
                    users.Add((name, given ?? passwords.Of(name, resource, auth.Rotation + user.Rotation, user.AcceptFormer)));
                }
            }
        }

        var review = (request.Parent as Redis)?.Review;
        var existing = Output.Create(review?.FindSecretsAsync() ?? Task.FromResult(request.Secrets));
        var generated = Output.All(users.Select(u => (Input<ImmutableArray<string>>)u.Accepted));
        var logins = Output.CreateSecret(Output.Tuple(generated, existing).Apply(t => OutputGuard.RunAsync(() =>
            Task.FromResult(new LoginPlan(request, t.Item2).Resolve(users.Select(user => user.Name).Zip(t.Item1))))).Apply(resolved => resolved));
        Accepted = logins.Apply(resolved => resolved.Accepted);
        _certificates = Certificates.Of(request, hosts, existing);
        Secrets = Output.Tuple(logins, _certificates).Apply(t => new NodeSecrets(t.Item1.Accepted, t.Item2, auth) { External = t.Item1.External });
    }

    /// <summary>For each user (<see cref="AclUsers"/>), the current password and then the others that nodes accept. Empty with auth off. Secret.</summary>
    public Output<ImmutableSortedDictionary<string, ImmutableArray<string>>> Accepted { get; }

    /// <summary>The accepted passwords together with the certificates. Secret.</summary>
    public Output<NodeSecrets> Secrets { get; }

    /// <summary>When the earliest certificate expires, or null without certificates. Not secret.</summary>
    public Output<DateTimeOffset?> CertificatesEnd =>
        Output.Unsecret(_certificates.Apply(c => c.Values.Min(key => RunningCertificates.EndOf($"{key.Certificate}\n{key.Authority}"))));

    /// <summary>Returns a hash that changes with a node's certificate. Not secret.</summary>
    public Output<string> FingerprintOfCertificate(string node) => Output.Unsecret(_certificates.Apply(c => Fingerprint([c[node]])));

    /// <summary>A hash that changes with any certificate. Not secret.</summary>
    public Output<string> FingerprintOfCertificates => Output.Unsecret(_certificates.Apply(c => Fingerprint(c.Values)));

    private static string Fingerprint(IEnumerable<CertifiedKey> keys) =>
        Digest.Of(string.Concat(keys.Select(key => key.Authority + key.Certificate)));

    /// <summary>Returns a hash that changes with any password or with the text, and does not reveal the passwords. Not secret.</summary>
    public Output<string> Fingerprint(string text) => Output.Unsecret(Accepted.Apply(accepted =>
    {
        var key = accepted.TryGetValue(AclUsers.Operator, out var own) ? own[0] : "";
        var passwords = string.Concat(accepted.Select(user => $"{user.Key} {string.Join(' ', user.Value)}\n"));
        return Fingerprint(key, passwords + text);
    }));

    /// <summary>Returns a hash of the exporter's password and the text. It is known in a preview even if an application's password is not. Not secret.</summary>
    public Output<string> FingerprintOfMonitor(string text) => _monitor is null
        ? Output.Create(Fingerprint("", text))
        : Output.Unsecret(_monitor.Apply(accepted => Fingerprint(accepted[0], text)));

    // The HMAC key is a generated password, because a plain hash would allow guessing a password that the user chose.
    private static string Fingerprint(string key, string text) =>
        Placeholder.OrHash(text, known => Convert.ToHexStringLower(HMACSHA256.HashData(Encoding.UTF8.GetBytes(key), Encoding.UTF8.GetBytes(known)))[..16]);

    private static Output<ImmutableArray<string>>? Supplied(PlatformRequest request, string user) =>
        request.Deployment.Passwords.GetValueOrDefault(user) is { } given
            ? given.ToOutput().Apply(supplied => OutputGuard.RunAsync(() =>
            {
                if (given.PlainText is null)
                    ValidateOutput(request, GivenPassword.PathOf(user), supplied.Current);
                return Task.FromResult(supplied.ToAccepted());
            }))
            : null;

    private static void ValidateOutput(PlatformRequest request, string path, string password)
    {
        var names = new ArgumentNames(request.Name, request.Args);
        names.ThrowIfErrors(DeploymentRules.Password(path, password));
        if (request.Deployment.Production.IsProduction)
            names.ThrowIfErrors(ProductionRules.ValidatePassword(path, password, request.Settings));
        foreach (var warning in ProductionRules.AdviseOnPassword($"{request.Name}.{path}", password, request.Settings))
            AdviceLog.Write(names.Spell(warning));
    }
}

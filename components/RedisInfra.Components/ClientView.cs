using System.Collections.Immutable;
using System.Globalization;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>Builds the URI, connection string and environment variables for applications. Only values that can contain a credential are secret.</summary>
/// <param name="authority">The PEM certificate of the nodes' CA. Null if the CA is publicly trusted, or is not known to the program.</param>
internal sealed class ClientView(
    Output<ClientTarget> target, bool hasPassword, bool hasSentinels, string? user, Output<string?> password, Output<string>? authority)
{
    /// <summary>Whether clients must know several data nodes, because any of them can fail or be promoted and there are no sentinels to ask.</summary>
    public bool ListsNodes { get; init; }

    /// <summary>Whether the target has a <see cref="ClientTarget.Seed"/>.</summary>
    public bool HasSeed { get; init; }

    /// <summary>The client certificate and its key, if the nodes require one.</summary>
    public (Output<string> Certificate, Output<string> Key)? Identity { get; init; }

    /// <summary>The target for applications outside Kubernetes. Null if the deployment is not exposed to them.</summary>
    public Output<ClientTarget>? ExternalTarget { get; init; }

    /// <summary>The CA that those applications need. Null if they trust it already.</summary>
    public Output<string>? ExternalAuthority { get; init; }

    public ExternalConnection? External => ExternalTarget is null
        ? null
        : new(new(ExternalTarget, hasPassword, hasSentinels, user, password, ExternalAuthority) { ListsNodes = ListsNodes, Identity = Identity });

    public Output<ImmutableDictionary<string, ImmutableArray<string>>> Endpoints => target.Apply(t => t.Endpoints.ToImmutableDictionary(
        e => e.Key, e => e.Value.Select(a => a.ToString()).ToImmutableArray(), StringComparer.Ordinal));

    public Output<string> Uri => WithPassword((t, p) => ClientConnection.WithLogin($"{(t.Tls ? "rediss" : "redis")}://{t.Entry}", user, p));

    public Output<string> ConnectionString =>
        WithPassword((t, p) => ClientConnection.StringOf(t.Addresses, t.SentinelMaster, user, p, t.Tls, t.FailsOver));

    public ImmutableSortedDictionary<string, Output<string>> Variables
    {
        get
        {
            var variables = ImmutableSortedDictionary.CreateBuilder<string, Output<string>>(StringComparer.Ordinal);
            variables["REDIS_URL"] = Uri;
            variables["REDIS_HOST"] = target.Apply(t => t.Entry.Host);
            variables["REDIS_TLS"] = target.Apply(t => t.Tls ? "true" : "false");
            if (authority is not null)
            {
                variables["REDIS_CA"] = authority;
            }

            variables["REDIS_PORT"] = target.Apply(t => t.Entry.Port.ToString(CultureInfo.InvariantCulture));
            if (hasPassword)
            {
                variables["REDIS_PASSWORD"] = WithPassword((_, p) => p!);
            }

            if (user is not null)
            {
                variables["REDIS_USERNAME"] = Output.Create(user);
            }

            if (Identity is { } identity)
            {
                (variables["REDIS_CLIENT_CERT"], variables["REDIS_CLIENT_KEY"]) = identity;
            }

            if (ListsNodes)
            {
                variables["REDIS_ADDRS"] = target.Apply(t => string.Join(',', t.Addresses));
            }

            if (HasSeed)
                variables["REDIS_SEED"] = target.Apply(t => $"{t.Seed}");

            if (hasSentinels)
            {
                variables["SENTINEL_ADDRS"] = target.Apply(t => string.Join(',', t.Addresses));
                variables["SENTINEL_MASTER_NAME"] = target.Apply(t => t.SentinelMaster!);
            }

            // Libraries log in to the sentinels separately. Without a name they would try the default user, which has another password.
            if (hasSentinels && user is not null)
            {
                variables["SENTINEL_USERNAME"] = Output.Create(user);
                if (hasPassword)
                    variables["SENTINEL_PASSWORD"] = variables["REDIS_PASSWORD"];
            }

            return variables.ToImmutable();
        }
    }

    /// <summary>Builds the view for a team's user.</summary>
    public static ClientView Of(TeamAccess access, string user, Output<string?> password)
    {
        static Output<T>? Optional<T>(T? value)
            where T : class => value is null ? null : Output.Create(value);

        var hasSentinels = access.Target.SentinelMaster is not null;
        return new(Output.Create(access.Target), hasPassword: true, hasSentinels, user, password, Optional(access.Authority))
        {
            ListsNodes = access.ListsNodes,
            HasSeed = access.Target.Seed is not null,
            ExternalTarget = Optional(access.ExternalTarget),
            ExternalAuthority = Optional(access.ExternalAuthority),
        };
    }

    /// <summary>Returns the variables as one output.</summary>
    public static Output<ImmutableDictionary<string, string>> Join(IReadOnlyDictionary<string, Output<string>> variables) =>
        Output.All(variables.Values.Select(v => (Input<string>)v)).Apply(
            values => variables.Keys.Zip(values).ToImmutableDictionary(v => v.First, v => v.Second, StringComparer.Ordinal));

    private Output<string> WithPassword(Func<ClientTarget, string?, string> render) =>
        Output.CreateSecret(Output.Tuple(target, password).Apply(t => render(t.Item1, t.Item2)));
}

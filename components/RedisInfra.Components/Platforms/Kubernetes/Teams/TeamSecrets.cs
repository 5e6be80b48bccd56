using System.Globalization;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>
/// The Secrets in which teams declare their users. The owner creates one for each team, because RBAC can limit the right to patch a
/// Secret to its name, but not the right to create one.
/// </summary>
internal static class TeamSecrets
{
    public const string Variable = "TEAMS";
    public const string VolumePrefix = "team-";

    private const string Path = "/etc/redis-node-teams";

    public static string NameOf(string deployment, string team) => $"{deployment}-team-{team}";

    /// <summary>
    /// Returns the keys that pods mount, one for each user. Other keys are not mounted, because thousands of them would fill the
    /// volume, and the pod could not start.
    /// </summary>
    public static IEnumerable<string> EntriesOf(TeamSettings team) =>
        Enumerable.Range(1, team.MaxUsers).Select(number => string.Create(CultureInfo.InvariantCulture, $"user-{number}"));

    public static IEnumerable<VolumeArgs> Volumes(string deployment, AuthSettings auth) => auth.Teams.Select(team => new VolumeArgs
    {
        Name = VolumePrefix + team.Key,
        Secret = new SecretVolumeSourceArgs
        {
            SecretName = NameOf(deployment, team.Key),
            DefaultMode = Pods.ReadableByGroup,
            Optional = true,
            Items = [.. EntriesOf(team.Value).Select(entry => new KeyToPathArgs { Key = entry, Path = entry })],
        },
    });

    public static IEnumerable<VolumeMountArgs> Mounts(AuthSettings auth) =>
        auth.Teams.Keys.Select(team => Pods.Mount(VolumePrefix + team, $"{Path}/{team}"));

    public static IEnumerable<EnvVarArgs> Variables(AuthSettings auth) => auth.Teams.IsEmpty ? [] : [Pods.Variable(Variable, Path)];
}

using RedisInfra.Stacks;
using RedisInfra.Topology;

namespace RedisInfra.Engine;

/// <summary>Tells where a stack file's deployment gets each user's password.</summary>
internal static class PasswordSource
{
    /// <summary>Returns the built-in and the named users.</summary>
    public static IEnumerable<string> ListUsers(DeploymentConfig deployment) =>
        AclUsers.Own.Where(user => user != AclUsers.Monitor || deployment.Settings.Monitoring.Enabled).Concat(deployment.Settings.Auth.Users.Keys);

    public static bool IsInSecret(DeploymentConfig deployment, string user) =>
        deployment.Settings.Auth.ExistingSecret is not null && DeployedUser.IsOfApplication(user);

    public static bool IsGenerated(DeploymentConfig deployment, string user) =>
        !IsInSecret(deployment, user) && !deployment.Passwords.ContainsKey(user);
}

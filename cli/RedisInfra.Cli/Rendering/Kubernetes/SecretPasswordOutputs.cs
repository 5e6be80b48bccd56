using System.Text.Json.Nodes;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Rendering;

/// <summary>Adds the passwords of <c>auth.existingSecret</c> to the outputs. The program never reads them, so that they stay out of Pulumi's state.</summary>
internal static class SecretPasswordOutputs
{
    /// <summary>Returns whether only the cluster has the passwords of the deployment's applications.</summary>
    public static bool AreMissing(RunningDeployment deployment) => deployment is { Platform: DeploymentSpec.Kubernetes, HasOperator: true, Password: null };

    /// <summary>Returns a copy of the outputs in which every login has its password.</summary>
    /// <param name="deployments">The deployments to complete, with the passwords from their Secrets.</param>
    /// <param name="user">The only one of <c>auth.users</c> to complete, or null for all.</param>
    /// <exception cref="CommandException">The Secret has no password for a user.</exception>
    public static JsonObject Of(JsonObject outputs, IEnumerable<RunningDeployment> deployments, string? user)
    {
        var copy = outputs.DeepClone().AsObject();
        foreach (var deployment in deployments.Where(each => each.Platform == DeploymentSpec.Kubernetes))
        {
            if (deployment.Password is null || copy["deployments"]?[deployment.Name] is not JsonObject own)
                continue;
            if (own["password"] is null)
                AddPassword(own, user: null, deployment.Password);
            foreach (var (name, login) in (own["users"] as JsonObject ?? []).Where(each => user is null || each.Key == user))
            {
                if (login!["password"] is null && !deployment.IsTeamUser(name))
                    AddPassword(login.AsObject(), name, PasswordOf(deployment, name));
            }
        }

        return copy;
    }

    private static string PasswordOf(RunningDeployment deployment, string user) =>
        deployment.Users?.GetValueOrDefault(user)?.Password ?? throw CommandException.Failed(
            MountedSecrets.Missing,
            $"{deployment.Name}: the Secret of `auth.existingSecret` has no password for user {user}. Add the key `{SecretLayout.PasswordKeyOf(user)}`, "
            + "or the one that the user's `passwordKey` names. To print another user's outputs, pass --user");

    private static void AddPassword(JsonObject login, string? user, string password)
    {
        login["password"] = password;
        foreach (var view in new[] { login, login[ExternalOutputs.Key] }.OfType<JsonObject>())
        {
            if ((string?)view["connectionString"] is { } connectionString)
                view["connectionString"] = ClientConnection.WithPassword(connectionString, password);
            if ((string?)view["uri"] is not { } uri || view["environment"] is not JsonObject variables)
                continue;

            var complete = ClientConnection.WithLogin(uri, user, password);
            view["uri"] = complete;
            variables["REDIS_URL"] = complete;
            variables["REDIS_PASSWORD"] = password;
            if (variables.ContainsKey("SENTINEL_USERNAME"))
                variables["SENTINEL_PASSWORD"] = password;
        }
    }
}

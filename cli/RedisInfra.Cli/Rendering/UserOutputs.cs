using System.Text.Json.Nodes;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Rendering;

/// <summary>Narrows the deployments' outputs to what one application user needs.</summary>
internal static class UserOutputs
{
    private static readonly string[] s_login = ["password", "connectionString", "uri", "environment"];

    /// <summary>Returns a copy of the outputs that has the user's login in place of the default user's, and no other login.</summary>
    public static JsonObject Of(JsonObject outputs, string user)
    {
        var copy = outputs.DeepClone().AsObject();
        foreach (var (name, node) in copy["deployments"] as JsonObject ?? [])
        {
            var deployment = node!.AsObject();
            var users = deployment["users"] as JsonObject ?? [];
            RequireUser(name, users.Select(each => each.Key), user);
            deployment.Remove("users");
            if (user == AclUsers.Application)
                continue;

            ReplaceLogin(deployment, users[user]);
            if (deployment[ExternalOutputs.Key] is JsonObject external)
                ReplaceLogin(external, users[user]![ExternalOutputs.Key]);
        }

        return copy;
    }

    /// <exception cref="CommandException">The deployment has no application user of that name.</exception>
    public static void RequireUser(string deployment, IEnumerable<string> users, string user)
    {
        string[] known = [AclUsers.Application, .. users];
        if (!known.Contains(user, StringComparer.Ordinal))
        {
            throw CommandException.Usage("unknown-user", $"--user {user}: {deployment} has only the application users {string.Join(", ", known)}. "
                + "Choose one of them, or another deployment with --deployment");
        }
    }

    private static void ReplaceLogin(JsonObject outputs, JsonNode? login)
    {
        foreach (var output in s_login)
        {
            outputs.Remove(output);
            if (login?[output] is { } value)
                outputs[output] = value.DeepClone();
        }
    }
}

using System.Text.Json;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>The users whose previous passwords one update revokes, whatever the settings say. A command passes them to the program in its environment.</summary>
internal static class RevokedUsers
{
    private const string Variable = "REDISINFRA_REVOKE";

    /// <summary>Returns whether this update keeps a user's previous passwords.</summary>
    public static bool KeepsPrevious(string deployment, AuthSettings auth, string user)
    {
        var revoked = JsonSerializer.Deserialize<Dictionary<string, string[]>>(Environment.GetEnvironmentVariable(Variable) ?? "{}")!;
        return auth.AcceptsPreviousOf(user) && !revoked.GetValueOrDefault(deployment, []).Contains(user, StringComparer.Ordinal);
    }

    /// <param name="users">By deployment.</param>
    public static async Task<T> RunUpdateAsync<T>(IReadOnlyDictionary<string, string[]> users, Func<Task<T>> update)
    {
        Environment.SetEnvironmentVariable(Variable, JsonSerializer.Serialize(users));
        try
        {
            return await update();
        }
        finally
        {
            Environment.SetEnvironmentVariable(Variable, null);
        }
    }
}

using Pulumi;
using RedisInfra.Components;

namespace RedisInfra.PulumiSample;

/// <summary>An application's stack that declares its own users on another stack's deployment. Each output is a user's variables.</summary>
internal static class TeamUsers
{
    public static IDictionary<string, object?> Define()
    {
        var config = new Config();
        var access = RedisTeamUser.ReadAccess(config.Require("namespace"), "data", "orders");
        var outputs = new Dictionary<string, object?>();
        foreach (var (name, keys) in config.RequireObject<Dictionary<string, string>>("users"))
        {
            var args = new RedisTeamUserArgs { Access = access, UserName = name, Keys = [keys], Rotation = config.GetInt32("rotation") ?? 0 };
            outputs[name] = new RedisTeamUser(name, args).Environment;
        }

        return outputs;
    }
}

using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Takes the applications' passwords from the files of a Secret, and reports those that end in a newline.</summary>
internal static class PasswordFiles
{
    /// <summary>Sets the password of the default user or an application's user. Like the nodes, it drops a final newline.</summary>
    public static RunningDeployment WithPasswordFile(this RunningDeployment deployment, string user, string content)
    {
        if (content.EndsWith('\n'))
            deployment = deployment with { UsersWithTrimmedPassword = deployment.UsersWithTrimmedPassword.Add(user) };
        return user == AclUsers.Application
            ? deployment with { Password = content.Trim() }
            : deployment with { Users = deployment.Users!.SetItem(user, deployment.Users[user] with { Password = content.Trim() }) };
    }

    /// <summary>Returns null if no password ends in a newline. This fails no check, because applications that trim the password can log in.</summary>
    public static StatusProblem? FindNewlines(RunningDeployment deployment) => deployment.UsersWithTrimmedPassword.IsEmpty
        ? null
        : new(
            $"the Secret's password of user {string.Join(", ", deployment.UsersWithTrimmedPassword)} ends in a newline, which the nodes drop. "
                + "An application that sends it unchanged gets WRONGPASS. Remove the newline from the Secret, which changes nothing on the nodes",
            Code: "password-newline");
}

using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Takes the applications' passwords from the files of a Secret, and reports those that were stored by mistake.</summary>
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

    /// <summary>Finds the passwords that only stand for one. An update refuses them in the settings, but it does not write a Secret's.</summary>
    public static IEnumerable<string> FindPlaceholders(RunningDeployment deployment) =>
        from login in (deployment.Users?.Select(user => (Name: user.Key, user.Value.Password)) ?? []).Prepend((Name: AclUsers.Application, deployment.Password))
        let placeholder = SecretPlaceholder.Describe(login.Password ?? "")
        where placeholder is not null
        select $"the password of user {login.Name} {placeholder}, so anyone can guess it. Replace it with the password itself [{SecretPlaceholder.Code}]";

    /// <summary>Returns null if no password ends in a newline. This fails no check, because applications that trim the password can log in.</summary>
    public static StatusProblem? FindNewlines(RunningDeployment deployment) => deployment.UsersWithTrimmedPassword.IsEmpty
        ? null
        : new(
            $"the Secret's password of user {string.Join(", ", deployment.UsersWithTrimmedPassword)} ends in a newline, which the nodes drop. "
                + "An application that sends it unchanged gets WRONGPASS. Remove the newline from the Secret, which changes nothing on the nodes",
            Code: "password-newline");
}

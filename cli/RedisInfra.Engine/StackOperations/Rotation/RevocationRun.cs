using RedisInfra.Components;
using RedisInfra.Stacks;
using RedisInfra.Topology;

namespace RedisInfra.Engine;

/// <summary>Revokes one user's password, wherever it comes from. A generated one is replaced, and any other must have been replaced at its source.</summary>
internal sealed class RevocationRun(EngineSession session, SecretUpdate update, DeploymentConfig deployment, string user)
{
    private readonly Dictionary<string, string[]> _users = new(StringComparer.Ordinal) { [deployment.Name] = [user] };

    /// <param name="name">Null if only one deployment has the user.</param>
    /// <returns>False if the embedded engine's update failed, and has reported why.</returns>
    /// <exception cref="CommandException">The user is unknown, there is no new password, or a node may still accept the previous one.</exception>
    public static async Task<bool> RunAsync(EngineSession session, StackFinder finder, string? name, string user, CancellationToken stop)
    {
        var deployment = Choose(session.ReadConfiguration().Config, name, user);
        var stack = await finder.FindAsync(stop);
        if (stack.Source == StackSource.TargetsFile)
            throw CommandException.Usage("conflicting-options", "--targets: gives no access to the stack's engine, which `revoke` needs. Remove it");
        var run = new RevocationRun(session, new(session, stack, [deployment.Name]), deployment, user);
        return PasswordSource.IsGenerated(deployment, user) ? await run.ReplaceAsync(stop) : await run.RevokePreviousAsync(stop);
    }

    /// <exception cref="CommandException">No deployment has such a user, or several have.</exception>
    internal static DeploymentConfig Choose(StackConfig config, string? name, string user)
    {
        if (name is not null && config.Deployments.All(d => d.Name != name))
            throw DeployedStack.UnknownDeployment(name, config.Deployments.Select(d => d.Name));
        var named = config.Deployments.Where(d => name is null || d.Name == name).ToList();
        var withUsers = named.FindAll(d => d is { Platform: NodePlatform, Settings.Auth.Enabled: true });
        if (withUsers.Count == 0 && named.Exists(d => d.Platform is not NodePlatform))
            throw CommandException.Usage("unsupported-on-platform", "the managed service generates its own access keys: regenerate them there");
        if (withUsers.Count == 0)
            throw CommandException.Usage("needs-auth", "there are no passwords, because `auth.enabled` is false");

        var known = withUsers.SelectMany(PasswordSource.ListUsers).Distinct(StringComparer.Ordinal);
        return withUsers.FindAll(d => PasswordSource.ListUsers(d).Contains(user, StringComparer.Ordinal)) switch
        {
            [var only] => only,
            [] => throw CommandException.Usage("unknown-user", $"--user {user}: {NameSuggestions.Message("user", user, known)}"),
            var several => throw CommandException.Usage(
                "missing-option", $"--user {user}: is a user of {string.Join(", ", several.Select(d => d.Name))}. Name one with --deployment"),
        };
    }

    // The built-in users share one counter, so the others get new passwords too. Theirs keep the usual overlap.
    private async Task<bool> ReplaceAsync(CancellationToken stop)
    {
        var rotation = new Rotation(deployment.Name, deployment.Settings.Auth.Users.ContainsKey(user) ? user : null, Certificates: false);
        return await new RotationRun(session, update, rotation).RotateAsync((TimeSpan.Zero, _users), stop) == RotationOutcome.Rotated;
    }

    private async Task<bool> RevokePreviousAsync(CancellationToken stop)
    {
        await using var held = await update.LockAsync(stop);
        RefuseOtherChanges();
        using var before = await update.OpenRevocationAsync(deployment.Name);
        var onNodes = await before.ReadAcceptedAsync(user);
        var isInSecret = PasswordSource.IsInSecret(deployment, user);
        var deployed = before.Deployed.PasswordsOf(user)?.Accepted;
        var source = isInSecret ? $"the Secret {deployment.Settings.Auth.ExistingSecret}" : $"`{AuthSettings.PathOf(user)}.password`";
        var current = isInSecret ? deployed?.Current : AcceptedPasswords.HashOf(deployment.Passwords[user].PlainText!);
        if (current is null || onNodes.Any(node => node.HasRevoked(current)) || onNodes.All(node => node.Hashes.All(hash => hash == current)))
        {
            throw CommandException.Failed(
                "no-new-password", $"{deployment.Name}: {source} has no new password for user {user}, so nothing was revoked. Store one there, and run this command again");
        }

        // Only the servers know what an existing Secret had before.
        await update.WaitForPodsAsync(certificates: false, held.Stop);
        var changesFiles = !isInSecret || deployed is { Previous.IsEmpty: false };
        if (changesFiles && !await RevokedUsers.RunUpdateAsync(_users, () => update.ApplyAsync([], held.Stop)))
            return false;
        await update.FinishRevocationAsync(_users, held.Stop);
        session.Output.WriteLine($"{deployment.Name}: user {user} has only the password that is now in {source}. If that one has leaked too, replace it and run this command again");
        return true;
    }

    // The update deploys the user's new password without asking, but must deploy nothing else.
    private void RefuseOtherChanges()
    {
        if (update.Stack.Outputs["settings"] is null)
            return;
        var config = session.ReadConfiguration().Config;
        var deployed = EngineMemory.Of([], update.Stack.Outputs).Settings;
        var own = AuthSettings.PathOf(user);
        var changed =
            from name in deployed.Keys.Union(config.Deployments.Select(d => d.Name), StringComparer.Ordinal)
            let before = deployed.GetValueOrDefault(name, [])
            let after = config.Deployments.FirstOrDefault(d => d.Name == name)?.Written.ToDictionary(each => each.Key, each => each.Value.Value) ?? []
            from path in before.Keys.Union(after.Keys, StringComparer.Ordinal)
            where before.GetValueOrDefault(path) != after.GetValueOrDefault(path)
            where name != deployment.Name || (path != $"{own}.password" && path != $"{own}.previousPassword")
            select $"{name}.{path}";
        if (changed.Order(StringComparer.Ordinal).ToList() is [_, ..] others)
        {
            throw CommandException.Failed(
                "changes-not-applied", $"the stack file has unapplied changes to {AccessChangeText.List(others)}: run `{update.Stack.UpCommand}` first");
        }
    }
}

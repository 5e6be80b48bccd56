namespace RedisInfra.Chaos;

/// <summary>Keeps a live node from answering normally for a while.</summary>
internal static class Overload
{
    /// <summary>Runs an endless script, so that the node first does not answer, and then answers BUSY.</summary>
    /// <param name="duringOverload">The script is killed when this ends, unless a sentinel has killed it sooner.</param>
    /// <returns>False if the node could not be reached.</returns>
    public static async Task<bool> RunScriptAsync(LocalNode node, Func<Task> duringOverload)
    {
        using var runner = node.Connect();
        using var killer = node.Connect();
        if (await runner.AskAsync("PING") != "PONG" || await killer.AskAsync("PING") != "PONG")
            return false;
        var script = runner.AskAsync("EVAL_RO \"while true do end\" 0");
        await Task.WhenAny(script, duringOverload());
        await killer.AskAsync("SCRIPT KILL");
        return true;
    }

    /// <summary>Lowers <c>maxclients</c> to the one client that is connected already, so that the node refuses every new connection.</summary>
    /// <param name="duringOverload">The limit is restored when this ends.</param>
    /// <returns>False if the node could not be reached.</returns>
    public static async Task<bool> RefuseClientsAsync(LocalNode node, Func<Task> duringOverload)
    {
        using var session = node.Connect();
        if (await session.AskAsync("PING") != "PONG")
            return false;
        var limit = await session.AskAsync("CONFIG GET maxclients", lines: 2);
        if (await session.AskAsync("CONFIG SET maxclients 1") != "OK")
            return false;
        await duringOverload();
        await session.AskAsync($"CONFIG SET maxclients {limit}");
        return true;
    }
}

namespace RedisInfra.Engine;

/// <summary>A systemd unit file.</summary>
/// <param name="Name">The unit's name, with its suffix.</param>
internal sealed record SystemdUnit(string Name, string Body)
{
    public const string Folder = "systemd";

    /// <summary>The file's path in the output directory.</summary>
    public string Path => $"{Folder}/{Name}";

    public string Text => $"# Written by `redisinfra render`. To change it, use `systemctl edit`.\n{Body.ReplaceLineEndings("\n")}\n";
}

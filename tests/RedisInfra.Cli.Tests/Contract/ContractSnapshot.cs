namespace RedisInfra.Cli.Tests.Contract;

/// <summary>A file of released names, one a line. New names pass. A name that is missing fails, even with <c>ACCEPT=1</c>.</summary>
internal sealed class ContractSnapshot(string path, bool accept)
{
    public const string Directory = "tests/RedisInfra.Cli.Tests/Contract/Snapshots";

    /// <summary>Checks today's names against the snapshot <paramref name="name"/> in <see cref="Directory"/>.</summary>
    public static void Verify(string name, IEnumerable<string> current) =>
        new ContractSnapshot(Repository.Path($"{Directory}/{name}.txt"), Environment.GetEnvironmentVariable("ACCEPT") == "1").Check(current);

    public void Check(IEnumerable<string> current)
    {
        var lines = current.ToHashSet(StringComparer.Ordinal);
        Assert.True(accept || File.Exists(path), $"{path} does not exist. Create it with ACCEPT=1.");
        var released = File.Exists(path) ? File.ReadAllLines(path) : [];
        var missing = released.Where(line => !lines.Contains(line)).ToList();
        Assert.True(
            missing.Count == 0,
            $"These released names in {Path.GetFileName(path)} were removed or changed. Restore them, and add new names beside them (docs/reference/compatibility.md):\n  {string.Join("\n  ", missing)}");
        if (accept)
            File.WriteAllText(path, string.Concat(lines.Order(StringComparer.Ordinal).Select(line => $"{line}\n")));
    }
}

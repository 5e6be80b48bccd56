using System.Text.RegularExpressions;

namespace RedisInfra.Engine.State;

/// <summary>The files of one stack's state.</summary>
internal sealed partial record StatePaths(string Directory, string Stack)
{
    /// <summary>The resources, as of the last fold.</summary>
    public string Snapshot => File("json");

    /// <summary>A copy of the snapshot, in case that file is damaged.</summary>
    public string Backup => File("json.bak");

    /// <summary>What happened since.</summary>
    public string Journal => File("journal");

    /// <summary>The key of a stack without a passphrase.</summary>
    public string Key => File("key");

    /// <summary>What handovers cost when they were last drilled.</summary>
    public string Handovers => File("handovers");

    /// <exception cref="CliException">The stack's name can't be one.</exception>
    public static StatePaths Of(string directory, string stack) => StackName().IsMatch(stack)
        ? new(directory, stack)
        : throw CliException.Usage("invalid-name", $"--stack {stack}: a stack name may only contain letters, digits, '-', '_' and '.', as in `local`");

    /// <summary>The stacks of which something is known.</summary>
    public static IEnumerable<string> StacksIn(string directory) => System.IO.Directory.Exists(directory)
        ? System.IO.Directory.EnumerateFiles(directory, "*.json").Select(path => Path.GetFileNameWithoutExtension(path)!)
        : [];

    private string File(string ending) => Path.Combine(Directory, $"{Stack}.{ending}");

    [GeneratedRegex(@"^[A-Za-z0-9_][A-Za-z0-9_.-]*\z", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex StackName();
}

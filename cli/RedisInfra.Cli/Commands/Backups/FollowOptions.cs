using System.CommandLine;

namespace RedisInfra.Cli.Commands;

/// <summary>The options that make <c>import</c> go on after the first copy.</summary>
internal sealed class FollowOptions
{
    private readonly Option<bool> _follow = new("--follow") { Description = "Keep copying new writes until the source has had none for ten seconds, and its applications have disconnected" };

    private readonly Option<bool> _cutOver = new("--cut-over")
    {
        Description = "Follow and compare, then make the source reject writes, copy the last one, and say when applications can switch",
    };

    private readonly Option<string?> _cutOverWhen = new("--cut-over-when")
    {
        Description = "Like --cut-over, but only follow until this file is created",
        HelpName = "FILE",
    };

    public Option<bool> Compare { get; } = new("--compare") { Description = "Follow, and compare all keys with the source while its clients still write" };

    public Option<bool> LargeKeys { get; } = CompareCommand.CreateLargeKeysOption();

    public Option[] All => [_follow, Compare, LargeKeys, _cutOver, _cutOverWhen];

    /// <summary>Returns the condition for the cut-over, or null if the user wants none.</summary>
    public Func<bool>? ReadCutOver(ParseResult parsed, Services services)
    {
        if (parsed.GetValue(_cutOverWhen) is not { } file)
        {
            if (!parsed.GetValue(_cutOver) && !parsed.GetValue(Compare))
                SourceOptions.Refuse(parsed, [LargeKeys], "needs --compare or a cut-over");
            return parsed.GetValue(_cutOver) ? () => true : null;
        }

        var path = services.PathOf(file);
        return () => Path.Exists(path);
    }

    /// <summary>Keeps a file from an earlier import from starting a new import's cut-over.</summary>
    public void RefuseExistingCutOverFile(ParseResult parsed, Services services)
    {
        if (parsed.GetValue(_cutOverWhen) is { } file && services.PathOf(file) is var path && Path.Exists(path))
            throw CommandException.Usage("cut-over-refused", $"--cut-over-when {path}: exists already. Delete it, or pass --cut-over instead");
    }

    /// <summary>Returns what to print after the first copy, or null if the import ends there.</summary>
    public string? DescribeNextStep(ParseResult parsed)
    {
        const string Copied = "all keys are copied; now copying new writes";
        if (parsed.GetValue(_cutOverWhen) is { } file)
            return $"{Copied}. To compare and cut over, create the file {file}";
        if (parsed.GetValue(_cutOver))
            return $"{Copied}. The cut-over follows the comparison";
        var stop = parsed.GetValue(Compare) ? "After the comparison, stop" : "Stop";
        return parsed.GetValue(_follow) || parsed.GetValue(Compare)
            ? $"{Copied}. {stop} the source's clients. Move them here when the import ends, at least ten seconds after the last write"
            : null;
    }
}

using System.CommandLine;
using System.CommandLine.Parsing;

namespace RedisInfra.Cli.Commands;

/// <summary>The <c>--from</c> of <c>import</c>. It takes several values, because a shell expands a pattern to one for each file.</summary>
internal static class ImportFromOption
{
    public static Option<string[]> Create()
    {
        var option = new Option<string[]>("--from")
        {
            Description = "An RDB file, or one for each shard as several files, a folder or a pattern. Or a server as rediss://[USER@]HOST[:PORT][/DATABASE] "
                + "(redis:// without TLS), HOST:PORT, unix:///PATH, a connection string or a redis-cli line. For a cluster, give any one node",
            HelpName = "URL|FILE",
            Required = true,
            AllowMultipleArgumentsPerToken = true,
        };
        // The parser takes a mistyped option for one more value.
        option.Validators.Add(result =>
        {
            foreach (var token in result.Tokens.Where(token => token.Value.StartsWith('-')))
                result.AddError(UsageErrors.UnknownOption(token.Value, (CommandResult)result.Parent!));
        });
        return option;
    }
}

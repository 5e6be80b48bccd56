using System.CommandLine;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Commands;

/// <summary>An option for a time, written as in a stack file.</summary>
internal static class DurationOption
{
    public static Option<TimeSpan?> Create(string name, string description, string example) => new(name)
    {
        Description = description,
        HelpName = example,
        CustomParser = result =>
        {
            if (Duration.TryParse(result.Tokens[0].Value, out var time))
                return time;
            result.AddError($"{name} {result.Tokens[0].Value}: must be a whole number followed by ms, s or m, such as {example}");
            return null;
        },
    };
}

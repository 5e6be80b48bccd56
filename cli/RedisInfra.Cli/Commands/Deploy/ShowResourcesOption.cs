using System.CommandLine;

namespace RedisInfra.Cli.Commands;

/// <summary>The <c>--show-resources</c> option, which lists Pulumi resources instead of deployments and nodes.</summary>
internal static class ShowResourcesOption
{
    public const string Name = "--show-resources";

    public static Option<bool> Create() => new(Name)
    {
        Description = "List every resource, such as passwords and scripts, instead of only deployments and nodes",
    };
}

using System.Collections.Immutable;

namespace RedisInfra.Cli.Commands;

/// <summary>The commands for one task, which the help lists under one heading.</summary>
internal sealed record CommandGroup(string Title, ImmutableArray<CommandEntry> Commands);

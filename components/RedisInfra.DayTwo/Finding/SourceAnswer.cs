namespace RedisInfra.DayTwo;

/// <summary>What one source knows about a stack.</summary>
/// <param name="Stack">Null if the source does not have the stack.</param>
/// <param name="WhyNot">The error to report if no later source has the stack either.</param>
internal sealed record SourceAnswer(DeployedStack? Stack = null, CommandException? WhyNot = null);

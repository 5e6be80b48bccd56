namespace RedisInfra.DayTwo;

/// <summary>A node's reply to <c>CLIENT LIST</c>.</summary>
/// <param name="EarlierText">The reply a moment before, if it had a long transaction.</param>
internal sealed record ClientReply(string Node, string Text, string EarlierText = "");

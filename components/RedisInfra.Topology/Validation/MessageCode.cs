namespace RedisInfra.Topology;

/// <summary>Marks messages with stable codes, such as <c>[stack-locked]</c>. The wording of a message may change; its code does not.</summary>
internal static class MessageCode
{
    /// <summary>Appends the code, in brackets, to the first line of the message. A null code appends nothing.</summary>
    public static string Append(string message, string? code)
    {
        var end = message.AsSpan().IndexOfAny('\r', '\n');
        return code is null ? message : message.Insert(end < 0 ? message.Length : end, $" [{code}]");
    }
}

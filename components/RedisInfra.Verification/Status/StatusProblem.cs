namespace RedisInfra.Verification;

/// <summary>One of <see cref="DeploymentStatus.Problems"/>, as data.</summary>
/// <param name="Text">The message without its code.</param>
/// <param name="Node">The node that has the problem; null if there is none, or if there are several.</param>
internal sealed record StatusProblem(string Text, string? Code = null, string? Node = null)
{
    private string? _message;

    /// <summary>The first word of the error with which the node rejects writes.</summary>
    public string? Error { get; init; }

    /// <summary>The text with its code, as <c>status</c> prints it.</summary>
    public string Message => _message ?? (Code is null ? Text : $"{Text} [{Code}]");

    /// <summary>Takes a message that already shows its code.</summary>
    public static StatusProblem OfMessage(string message, string? code, string? node = null)
    {
        var text = code is null ? message : message.Replace($" [{code}]", "", StringComparison.Ordinal);
        return new(text, code, node) { _message = message };
    }

    public static StatusProblem Of(RedisNodeException failure) => new(failure.Message, Node: failure.Node);

    /// <summary>Puts the names of the nodes that have the problem before its text.</summary>
    public StatusProblem On(params string[] nodes) => new($"{string.Join(", ", nodes)}: {Text}", Code, nodes is [var only] ? only : null);

    public override string ToString() => Message;
}

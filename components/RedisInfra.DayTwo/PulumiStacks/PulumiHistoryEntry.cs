namespace RedisInfra.DayTwo;

/// <summary>One operation in a Pulumi stack's history.</summary>
/// <param name="Kind">Such as <c>update</c>, <c>refresh</c> or <c>destroy</c>.</param>
/// <param name="Result">Such as <c>succeeded</c> or <c>failed</c>.</param>
internal sealed record PulumiHistoryEntry(string Kind, string Result)
{
    public bool HasFailed => Result == "failed";

    /// <summary>Whether the operation created, updated, replaced or deleted a resource. A step that failed does not count.</summary>
    public bool ChangedResources { get; init; }

    /// <summary>Whether the operation is still running. Only Pulumi Cloud lists an operation before it has ended.</summary>
    public bool IsRunning => Result == "in-progress";
}

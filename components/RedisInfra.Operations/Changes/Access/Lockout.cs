using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>A change after which clients cannot connect, log in or run their commands as before.</summary>
/// <param name="User">Null if it concerns the clients of every user.</param>
/// <param name="Cause">What changes, and what that does to the clients.</param>
internal sealed record Lockout(string? User, string Cause)
{
    /// <summary>Whether it concerns the clients with TLS or those in plain text. Null for both.</summary>
    internal bool? UsesTls { get; init; }

    /// <summary>Whether the nodes are cut off from each other too, so that it does harm even without clients.</summary>
    internal bool ConcernsNodes { get; init; }

    /// <summary>How to make the change without the lockout, as sentences without the last full stop.</summary>
    internal string? Remedy { get; init; }

    /// <summary>What tells this change from a later one with the same cause and settings, such as the new CAs. Not secret.</summary>
    internal string? Target { get; init; }

    /// <summary>The clients that it concerns, in the preview's words.</summary>
    public string Subject => (User, UsesTls) switch
    {
        ({ } user, _) => $"user {user}",
        (_, true) => "with TLS",
        (_, false) => "in plain text",
        _ => "all users",
    };

    public bool Concerns(ClientGroup clients) => Concerns(clients.User) && (UsesTls ?? clients.UsesTls) == clients.UsesTls;

    public bool Concerns(string user) => User is null || User == user || User == TeamLimits.AllUsersOf(TeamLimits.TeamOf(user));
}

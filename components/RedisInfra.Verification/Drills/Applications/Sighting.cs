namespace RedisInfra.Verification;

/// <summary>An application's connection in one listing.</summary>
/// <param name="Work">What it did since the listing before, including commands that a ping or a poll has hidden.</param>
/// <param name="Host">Empty behind a proxy.</param>
internal sealed record Sighting(ClientListing Listing, ListedClient Listed, ClientActivity Work, string Host)
{
    public long At => Listing.At;

    public (string Node, long Id) Connection => (Listing.Node.Name, Listed.Client.Id);

    public IEnumerable<Trait> Traits
    {
        get
        {
            yield return new(TraitKind.Name, Listed.Client.Name);
            yield return new(TraitKind.Host, Host);
            if ((Listed.Current & ClientActivity.Commands) != ClientActivity.None)
                yield return new(TraitKind.Command, Listed.Client.Command);
        }
    }

    /// <summary>Returns the connection as its node named it.</summary>
    public SeenConnection ToSeen(TimeProvider time) =>
        SeenConnection.Of(Listing.Node.Name, Listed.Client) with { At = time.GetUtcNow() - time.GetElapsedTime(At) };

    public bool Does(ClientActivity activity) => (Work & activity) != ClientActivity.None;
}

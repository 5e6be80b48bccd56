namespace RedisInfra.Verification;

/// <summary>
/// One kind of work that an application did from one host before the fault. Each part has to come back, because a
/// subscriber or one pod can be stuck while the rest of the application works.
/// </summary>
/// <param name="Host">Empty behind a proxy, whose address says nothing about the client.</param>
/// <param name="Activity">What a connection must do to show that the part works.</param>
/// <param name="Shard">The shard's index.</param>
/// <param name="UsedPrimary">Whether the part worked on the primary, and not on a replica.</param>
internal sealed record ApplicationPart(ApplicationId Application, string Host, ClientActivity Activity, int Shard, bool UsedPrimary)
{
    /// <summary>Every node delivers messages, even one of another shard.</summary>
    public bool IsSubscriber => Activity == ClientActivity.Subscribes;

    public bool NeedsPrimary => UsedPrimary && !IsSubscriber;

    public string Description
    {
        get
        {
            var connections = Activity switch
            {
                ClientActivity.Subscribes => "a subscriber",
                ClientActivity.Blocks => "a blocked worker",
                _ => UsedPrimary ? "a connection" : "a reader",
            };
            return Host.Length == 0 ? connections : $"{connections} from {PrintableText.Of(Host)}";
        }
    }
}

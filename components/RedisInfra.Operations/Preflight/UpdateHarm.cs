using System.Collections.Immutable;

namespace RedisInfra.Operations;

/// <summary>The data that an update gives up and the clients that it may cut off. They share one token, because a deployment takes only one.</summary>
internal sealed class UpdateHarm(DeploymentUpdate update, ImmutableArray<DataLoss> losses, ImmutableArray<Lockout> lockouts)
{
    private readonly Confirmation? _ofLosses = losses.IsEmpty ? null : Confirmation.OfLosses(update.Name, update.Previous?.Record.Id, losses);

    public bool IsAccepted => update.Consent is { } consent && consent == Token;

    /// <summary>Empty if the update does no harm.</summary>
    private string Token => string.Join(
        "-and-", new[] { _ofLosses?.Token, lockouts.IsEmpty ? null : Confirmation.TokenOfLockout(update.Previous!.Record, lockouts) }.OfType<string>());

    /// <summary>Returns null if the user has consented, or if no data and no connected client is concerned.</summary>
    public async Task<Confirmation?> FindUnconfirmedAsync()
    {
        if (IsAccepted)
            return null;
        var ofClients = lockouts.IsEmpty ? null : await LockoutGuard.CheckAsync(update, lockouts);
        return (_ofLosses ?? ofClients) is { } first
            ? first with { Token = Token, Consequence = string.Join(" Also, ", new[] { _ofLosses, ofClients }.OfType<Confirmation>().Select(each => each.Consequence)) }
            : null;
    }
}

using System.Net;

namespace RedisInfra.Verification;

/// <summary>Finds out what runs at a client's address, on a platform that knows its applications.</summary>
internal interface IClientLocator
{
    /// <summary>Returns the pods that it finds before the cancellation. Neither that nor a refused request is an error.</summary>
    Task<IReadOnlyDictionary<IPAddress, ClientPod>> FindPodsAsync(IReadOnlySet<IPAddress> addresses, CancellationToken cancellation);
}

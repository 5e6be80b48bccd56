namespace RedisInfra.Operations;

/// <summary>How a pod's container exited, as the kubelet reports it.</summary>
/// <param name="EarlierExits">How many containers of the pod exited before this one. Their logs are gone.</param>
internal sealed record ContainerExit(string Reason, int Code, int EarlierExits)
{
    public bool IsOomKill => Reason == "OOMKilled";

    public override string ToString() => FormattableString.Invariant($"the container exited: {Reason}, code {Code}");
}

namespace RedisInfra.Operations;

/// <summary>One user's passwords before an update.</summary>
/// <param name="Accepted">Those in the nodes' files.</param>
/// <param name="Published">The hash of the password that the outputs show, if known. An update that did not finish has changed only the files.</param>
internal sealed record DeployedPasswords(AcceptedPasswords Accepted, string? Published = null);

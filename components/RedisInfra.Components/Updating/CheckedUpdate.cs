namespace RedisInfra.Components;

/// <summary>The result of a passed preflight, for one component.</summary>
/// <param name="Verified">Ends when the checks and drills have passed, or when it is clear that none will run.</param>
internal sealed record CheckedUpdate(DeploymentUpdate Update, Task Verified, PreflightRequest Request, IUpdateSource Source);

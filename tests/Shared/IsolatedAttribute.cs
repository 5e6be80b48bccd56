namespace RedisInfra.Tests;

/// <summary>
/// Runs each test case in a process with its own loopback network, process table and temporary directory, in parallel with other
/// cases. The case may use any port and cannot reach Docker's ports or a package feed. Its processes and files are removed afterwards.
/// Where namespaces are not allowed, these cases run one at a time on the machine's own ports.
/// </summary>
[AttributeUsage(AttributeTargets.Assembly | AttributeTargets.Class | AttributeTargets.Method)]
internal sealed class IsolatedAttribute : Attribute;

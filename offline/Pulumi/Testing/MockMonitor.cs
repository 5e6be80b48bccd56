namespace Pulumi.Testing;

/// <summary>Has the official package's name, by which the component recognizes mocks.</summary>
internal sealed class MockMonitor;

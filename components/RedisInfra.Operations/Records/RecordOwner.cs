namespace RedisInfra.Operations;

/// <summary>The engine, project and stack that deployed a deployment.</summary>
/// <param name="Engine"><see cref="Pulumi"/> or <see cref="Embedded"/>.</param>
internal sealed record RecordOwner(string Engine, string Project, string Stack)
{
    public const string Pulumi = "pulumi";
    public const string Embedded = "embedded";
}

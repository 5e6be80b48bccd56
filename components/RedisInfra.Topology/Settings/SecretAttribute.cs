namespace RedisInfra.Topology;

/// <summary>Marks a setting as secret. Store it in a stack file as a <c>secure:</c> value.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class SecretAttribute : Attribute;

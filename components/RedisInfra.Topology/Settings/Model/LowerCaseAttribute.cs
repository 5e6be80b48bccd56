namespace RedisInfra.Topology;

/// <summary>Marks a text setting that may be written in any letter case, and is read in lower case.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class LowerCaseAttribute : Attribute;

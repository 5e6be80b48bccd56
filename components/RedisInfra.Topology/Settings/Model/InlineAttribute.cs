namespace RedisInfra.Topology;

/// <summary>Marks a group whose settings a stack file writes beside it, without a key in between.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class InlineAttribute : Attribute;

using System.ComponentModel;

namespace RedisInfra.Stacks;

/// <summary>Has no effect, because every list of words accepts a single item without brackets.</summary>
[AttributeUsage(AttributeTargets.Property)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class OneOrMoreAttribute : Attribute;

namespace RedisInfra.Tests;

/// <summary>
/// States a test's tier and prerequisites. A test has the rarest tier, and all prerequisites, of its method, class and
/// assembly.
/// </summary>
/// <param name="needs">Constants of <see cref="Tests.Needs"/>, names of programs, and names of test images.</param>
[AttributeUsage(AttributeTargets.Assembly | AttributeTargets.Class | AttributeTargets.Method, AllowMultiple = true)]
internal sealed class RunsAttribute(Tier tier, params string[] needs) : Attribute
{
    public RunsAttribute(params string[] needs)
        : this(Tier.Everyday, needs)
    {
    }

    public Tier Tier => tier;

    public IReadOnlyList<string> Needs => needs;

    /// <summary>
    /// Whether the cases share no port or name, so that even those of one class may overlap. The cases of a class with a
    /// fixture still take turns.
    /// </summary>
    public bool InParallel { get; set; }
}

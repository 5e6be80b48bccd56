using System.Collections.Immutable;
using Pulumi;

namespace RedisInfra.Components;

/// <summary>The component under which child resources are registered.</summary>
/// <param name="Name">The prefix of the child resources' names.</param>
/// <param name="Parent">The component that the child resources belong to.</param>
public record ChildRequest(string Name, Resource Parent)
{
    internal ProgramEngine Engine { get; init; } = ProgramEngine.None;

    /// <summary>The children's provider, if the platform has registered one. Otherwise they inherit the component's.</summary>
    internal ProviderResource? Provider { get; init; }

    /// <summary>Returns options that make a resource a child of the component.</summary>
    public CustomResourceOptions Child(params IEnumerable<Resource> dependsOn)
    {
        var options = new CustomResourceOptions { Parent = Parent, Provider = Provider };
        if (dependsOn.ToImmutableArray() is { IsEmpty: false } resources)
        {
            options.DependsOn = resources;
        }

        return options;
    }

    /// <summary>Returns options for a child with a fixed name, which must be deleted before its replacement is created.</summary>
    public CustomResourceOptions Replaced(params IEnumerable<Resource> dependsOn)
    {
        var options = Child(dependsOn);
        options.DeleteBeforeReplace = true;
        return options;
    }
}

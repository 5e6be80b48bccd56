using System.Collections.Immutable;
using Pulumi;

namespace RedisInfra.Components;

/// <summary>Whose resources are registered.</summary>
/// <param name="Name">With which their names begin.</param>
/// <param name="Parent">The component that they belong to.</param>
public record ChildRequest(string Name, Resource Parent)
{
    /// <summary>Options of a child: always under the component.</summary>
    public CustomResourceOptions Child(params IEnumerable<Resource> dependsOn)
    {
        var options = new CustomResourceOptions { Parent = Parent };
        if (dependsOn.ToImmutableArray() is { IsEmpty: false } resources)
        {
            options.DependsOn = resources;
        }

        return options;
    }

    /// <summary>Options of a child whose name is fixed, so that a replacement can only come after the old one has gone.</summary>
    public CustomResourceOptions Replaced(params IEnumerable<Resource> dependsOn)
    {
        var options = Child(dependsOn);
        options.DeleteBeforeReplace = true;
        return options;
    }
}

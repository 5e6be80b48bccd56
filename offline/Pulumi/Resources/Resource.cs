using System.Collections.Immutable;

namespace Pulumi;

/// <summary>A resource of the running deployment. Its constructor registers it.</summary>
public class Resource
{
    private readonly string _type;
    private readonly string _name;
    private readonly bool? _protect; // has the official package's name, because the component reads it by reflection
    private readonly List<Resource> _children = [];
    private readonly ImmutableArray<ResourceTransformation> _transformations;
    private readonly ImmutableDictionary<string, ProviderResource> _providers;

    private protected Resource(
        string type, string name, bool custom, ResourceArgs args, ResourceOptions options, bool remote = false)
    {
        ArgumentException.ThrowIfNullOrEmpty(type);
        ArgumentException.ThrowIfNullOrEmpty(name);

        _type = type;
        _name = name;
        Remote = remote;
        var outputs = new OutputSource(this);

        var deployment = Deployment.Instance.Deployment;
        var parent = this is Stack ? null : options.Parent ?? deployment.Stack;
        _transformations = [.. options.ResourceTransformations, .. parent?._transformations ?? []];
        foreach (var transformation in _transformations)
        {
            if (transformation(new(this, args, options)) is not { } result)
                continue;

            if (result.Options.Parent != options.Parent)
            {
                throw new ArgumentException(
                    "Transformations cannot currently be used to change the 'parent' of a resource.", nameof(options));
            }

            (args, options) = (result.Args, result.Options);
        }

        options.Parent?.AddChild(this);
        _protect = options.Protect ?? options.Parent?.Protect;
        TypePath = parent is null or Stack ? type : $"{parent.TypePath}${type}";
        _providers = ProviderInheritance.OfChildren(type, custom, options);
        var provider = custom ? options.Provider ?? options.Parent?.GetProvider(type) : null;
        deployment.Work.Track(deployment.RegisterAsync(new(this, parent, provider, args, options), outputs));
    }

    [Output("urn")]
    public Output<string> Urn { get; private protected set; } = null!;

    internal bool Remote { get; }

    /// <summary>The resource's own option, or else its parent's.</summary>
    internal bool? Protect => _protect;

    /// <summary>The types from the outermost component to this resource. Together with the name, it must be unique.</summary>
    internal string TypePath { get; }

    internal ImmutableDictionary<string, ProviderResource> Providers => _providers;

    internal List<Resource> Children
    {
        get
        {
            lock (_children)
                return [.. _children];
        }
    }

    public string GetResourceType() => _type;

    public string GetResourceName() => _name;

    /// <summary>Returns the provider that this resource's children inherit for <c>package:module:member</c>.</summary>
    internal ProviderResource? GetProvider(string token) =>
        !_providers.IsEmpty && ProviderInheritance.PackageOf(token) is { } package ? _providers.GetValueOrDefault(package) : null;

    private void AddChild(Resource child)
    {
        lock (_children)
            _children.Add(child);
    }
}

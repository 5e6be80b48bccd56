using System.Text.Json.Nodes;
using Pulumi.Testing;

namespace RedisInfra.Engine.Core;

/// <summary>The resources of a Pulumi package that this engine doesn't deploy: a program that registers them runs on with what can be told of them.</summary>
internal abstract class ForeignPackage
{
    /// <summary>Its name: the first part of its resources' types.</summary>
    public abstract string Package { get; }

    /// <summary>
    /// The id and the outputs of a resource as far as they can be told without making it. What is left out is unknown to
    /// the program, and so is every property that is derived from it.
    /// </summary>
    public abstract Made Foresee(RecordedResource resource);

    /// <summary>What a provider's function gives; null where that can't be told.</summary>
    public virtual JsonObject? Answer(MockCallArgs call) => null;
}

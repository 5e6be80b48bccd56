namespace RedisInfra.Engine.Manifests;

/// <summary>A file of a rendered stack.</summary>
/// <param name="Name">Its name in the directory.</param>
/// <param name="Secret">Whether it holds secrets. If so, only its owner may read it, and git ignores it.</param>
internal sealed record RenderedFile(string Name, string Text, bool Secret = false);

namespace RedisInfra.Docker.Tests;

/// <summary>A test that runs containers. Outside CI it is skipped if Docker isn't running or an image is missing or outdated.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class DockerFactAttribute : FactAttribute
{
    private const string Prefix = "redisinfra-test/";

    /// <summary>The images that were built from the current recipe. Null if Docker isn't running.</summary>
    private static readonly Lazy<string[]?> s_current = new(() => DockerDaemon.Try("info") is null
        ? null
        : DockerDaemon.Run("sh", [Cli.Tests.Repository.Path("tests/images/build.sh"), "--list"], input: null).Output.Split('\n'));

    private readonly Effort _effort;
    private readonly string[] _images;

    /// <param name="images">The images that the test needs besides <see cref="TestImage"/>.</param>
    public DockerFactAttribute(Effort effort, params string[] images) => (_effort, _images) = (effort, [TestImage.Name, .. images]);

    /// <param name="image">The only image that the test needs.</param>
    public DockerFactAttribute(string image) => (_effort, _images) = (Effort.Ci, [image]);

    public override string? Skip
    {
        get
        {
            if (_effort.WhyNot() is { } reason)
                return reason;
            if (Efforts.InCi)
                return null;
            if (s_current.Value is not { } current)
                return "Docker isn't running";

            var testImages = _images.Where(image => image.StartsWith(Prefix, StringComparison.Ordinal));
            var missing = testImages.Except(current, StringComparer.Ordinal).Select(image => image[Prefix.Length..]).ToList();
            return missing.Count == 0 ? null : $"images are missing or outdated: run tests/images/build.sh {string.Join(' ', missing)}";
        }
    }
}

namespace RedisInfra.Docker.Tests;

/// <summary>A fact about containers: skipped where no engine runs or the image isn't built, except in CI.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class DockerFactAttribute : FactAttribute
{
    /// <summary>On <see cref="TestImage"/>.</summary>
    public DockerFactAttribute(Effort effort)
        : this(TestImage.Name, effort)
    {
    }

    /// <param name="image">What the fact runs on.</param>
    /// <param name="mayLack">Whether the image takes more than CI has, so that the fact is skipped there, too, where it isn't built.</param>
    public DockerFactAttribute(string image, Effort effort = Effort.Everyday, bool mayLack = false)
    {
        Skip = effort.WhyNot();
        if (Skip is not null || (!mayLack && Efforts.InCi))
        {
            return;
        }

        if (Engine.Try("info") is null)
        {
            Skip = "no Docker engine runs";
        }
        else if (Engine.Try("image", "inspect", image) is null)
        {
            Skip = $"{image} isn't built: tests/images/build.sh {image.Split('/')[^1]}";
        }
    }
}

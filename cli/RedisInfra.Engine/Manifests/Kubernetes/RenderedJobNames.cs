using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Engine.Core;

namespace RedisInfra.Engine.Manifests;

/// <summary>Names the Jobs, which the program leaves unnamed, so that <c>kubectl apply</c> runs a Job once after each change.</summary>
/// <remarks>
/// A finished Job has no time to live, because a GitOps controller would create it again. Applying a Job that exists runs nothing, and a name derived only
/// from the Job's contents would come back when a change is reverted. So a changed Job's name is also derived from the previous Job's name.
/// </remarks>
internal static class RenderedJobNames
{
    private const string JobType = "kubernetes:batch/v1:Job";
    private const int SuffixLength = 8;

    /// <param name="live">The Jobs in the cluster, each deployment's newest first. They count if the directory has no previous Job.</param>
    public static IEnumerable<RecordedResource> Assign(IEnumerable<RecordedResource> resources, string directory, ImmutableArray<RenderedJob> live) =>
        resources.Select(resource => resource.Key.Type is JobType ? Named(resource, FindInDirectory(resource, directory) ?? FindIn(live, resource)) : resource);

    private static RecordedResource Named(RecordedResource job, RenderedJob? previous)
    {
        var manifest = job.Inputs.DeepClone().AsObject();
        var checksum = Digest.Of(YamlText.Of(manifest));
        var metadata = manifest["metadata"]!;
        metadata["name"] = previous?.Checksum == checksum ? previous.Name : $"{job.Key.Name}-{Digest.Of($"{previous?.Name}{checksum}")[..SuffixLength]}";
        var annotations = metadata["annotations"] ??= new JsonObject();
        annotations[RenderedJob.ChecksumAnnotation] = checksum;
        return job with { Inputs = manifest };
    }

    private static RenderedJob? FindInDirectory(RecordedResource job, string directory)
    {
        var pattern = $"*-job-{job.Inputs["metadata"]!["namespace"]}-{job.Key.Name}-{new string('?', SuffixLength)}.yaml";
        if (!Directory.Exists(directory) || Directory.GetFiles(directory, pattern).Min(StringComparer.Ordinal) is not { } file)
            return null;
        var metadata = YamlFile.Parse(YamlFile.ReadText(file), file, YamlRules.Foreign)["metadata"];
        return new($"{metadata?["name"]}", metadata?["annotations"]?[RenderedJob.ChecksumAnnotation]?.ToString());
    }

    private static RenderedJob? FindIn(ImmutableArray<RenderedJob> live, RecordedResource job) =>
        live.FirstOrDefault(other => other.Name.Length > SuffixLength && other.Name[..^SuffixLength] == $"{job.Key.Name}-");
}

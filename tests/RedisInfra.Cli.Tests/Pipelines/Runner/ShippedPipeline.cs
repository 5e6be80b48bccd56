
namespace RedisInfra.Tests.Pipelines;

/// <summary>The pipeline files that teams copy.</summary>
internal static class ShippedPipeline
{
    public const string GitHub = "pipelines/github.yml";
    public const string Azure = "pipelines/azure.yml";

    public static IReadOnlyList<PipelineJob> Read(string file) =>
        file == GitHub ? GitHubWorkflow.Read(Repository.Read(file)) : AzurePipeline.Read(Repository.Read(file));
}

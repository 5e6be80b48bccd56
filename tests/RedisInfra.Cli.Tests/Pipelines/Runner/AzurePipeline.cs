using System.Text.RegularExpressions;
using YamlDotNet.RepresentationModel;

namespace RedisInfra.Tests.Pipelines;

/// <summary>Reads the stages of pipelines/azure.yml as Azure Pipelines would run them on hosted agents, for a repository on GitHub.</summary>
internal static partial class AzurePipeline
{
    private const string GroupPrefix = "redis-";
    private const string OnlyOnAzureRepos = "and(succeeded(), eq(variables['Build.Repository.Provider'], 'TfsGit'))";

    public static IReadOnlyList<PipelineJob> Read(string text)
    {
        var pipeline = PipelineYaml.Parse(text);
        return [.. pipeline["stages"].Items().SelectMany(stage => Expand(pipeline, stage))];
    }

    /// <summary>Returns the stage itself, or one stage for each item if the entry is an <c>each</c> loop.</summary>
    private static IEnumerable<PipelineJob> Expand(YamlNode pipeline, YamlNode entry)
    {
        var (key, body) = ((YamlMappingNode)entry).Children.First();
        if (Loop().Match(key.ToString()) is not { Success: true } loop)
            return [ReadStage(pipeline, entry, entry["pool"].ToString())];
        var listParameter = pipeline["parameters"].Items().Single(parameter => parameter.Text("name") == loop.Groups["name"].Value);
        var items = listParameter["default"];
        return items.Items().Select(item => ReadStage(pipeline, body[0].Substitute("item", item), item.Text("pool")!));
    }

    private static PipelineJob ReadStage(YamlNode pipeline, YamlNode stage, string pool)
    {
        RequireLinuxImage(stage["pool"]);
        if (stage.AllNodes.Any(node => node.Find("continueOnError") is not null))
            throw PipelineYaml.Unknown("continueOnError");
        PipelineTrigger? trigger = stage.Text("condition") switch
        {
            null => null,
            "eq(variables['Build.Reason'], 'PullRequest')" => PipelineTrigger.PullRequest,
            "and(eq(variables['Build.Reason'], 'PullRequest'), ne(variables['System.PullRequest.IsFork'], 'True'))" => PipelineTrigger.PullRequest,
            "and(in(variables['Build.Reason'], 'IndividualCI', 'BatchedCI', 'Manual'), eq(variables['Build.SourceBranch'], 'refs/heads/main'))" => PipelineTrigger.Push,
            "eq(variables['Build.Reason'], 'Schedule')" => PipelineTrigger.Schedule,
            var other => throw PipelineYaml.Unknown(other),
        };
        var entries = stage.Find("variables").Items().ToList();
        var group = entries.Select(entry => entry.Text("group")).SingleOrDefault(name => name is not null);

        // Every step sees the variables that are not secret, including those of the group.
        var variables = pipeline["variables"].Pairs().ToDictionary(StringComparer.Ordinal);
        foreach (var entry in entries.Where(entry => entry.Text("name") is not null))
            variables[entry.Text("name")!] = entry.Text("value")!;
        if (group is not null)
        {
            variables["PULUMI_BACKEND_URL"] = "$(PULUMI_BACKEND_URL)";
            variables["VERIFIER_REPOSITORY"] = "$(VERIFIER_REPOSITORY)";
        }

        var job = stage["jobs"].Items().Single().Substitute("variables", pipeline["variables"]);
        var allSteps = job.Find("steps") ?? job["strategy"]["runOnce"]["deploy"]["steps"];
        var steps = allSteps.Items().Where(step => step.Text("condition") != OnlyOnAzureRepos);
        var runner = PoolVariable().Match(pool);
        return new(
            Name: stage.Text("stage")!,
            Trigger: trigger,
            Needs: stage.Text("dependsOn"),
            Scope: group?[GroupPrefix.Length..],
            Runner: runner.Success ? runner.Value : null,
            Steps: [.. steps.Select(step => ReadStep(step, group, variables))]);
    }

    // The hosted pool needs an image, and no other pool may have one.
    private static void RequireLinuxImage(YamlNode pool)
    {
        var hosted = pool.Text("name") is { } name ? pool.Find($"${{{{ if eq({name.Trim('$', '{', '}', ' ')}, 'Azure Pipelines') }}}}") : pool;
        if (hosted.Text("vmImage") != "ubuntu-latest")
            throw PipelineYaml.Unknown($"a pool without a Linux image: {pool}");
    }

    private static PipelineStep ReadStep(YamlNode step, string? group, Dictionary<string, string> variables)
    {
        if (step.Find("inputs").Text("azureSubscription") is { } connection && connection != group)
            throw PipelineYaml.Unknown($"service connection {connection} in a stage with variable group {group}");
        return new()
        {
            // Unlike GitHub, Azure Pipelines does not stop a script at its first error.
            Bash = (step.Text("bash") ?? step.Find("inputs").Text("inlineScript")) is { } script ? ["-c", script] : [],
            Variables = variables.Concat(step.Find("env").Pairs()).ToDictionary(StringComparer.Ordinal),
            RunsAlways = step.Text("condition") switch
            {
                null => false,
                "and(always(), eq(variables.DEV_POOL, 'Azure Pipelines'))" => true,
                var other => throw PipelineYaml.Unknown(other),
            },
            Uploads = step.Text("publish"),
            Downloads = step.Text("task") == "DownloadPipelineArtifact@2",
        };
    }

    [GeneratedRegex(@"^\$\{\{ each item in parameters\.(?<name>\w+) \}\}$", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Loop();

    [GeneratedRegex("[A-Z]+(?=_POOL)", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex PoolVariable();
}

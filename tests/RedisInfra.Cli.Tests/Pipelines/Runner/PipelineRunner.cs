namespace RedisInfra.Tests.Pipelines;

/// <summary>Runs a pipeline's scripts as hosted runners would. Each job gets a fresh clone and only the secrets of its own scope.</summary>
/// <param name="directory">An empty directory for the repository, the clones and the artifacts.</param>
/// <param name="secretsOf">Returns the secrets and variables of a scope.</param>
internal sealed class PipelineRunner(string directory, Func<string, IReadOnlyDictionary<string, string>> secretsOf)
{
    private int _jobs;

    /// <summary>The repository that the jobs clone.</summary>
    public string Origin { get; } = Directory.CreateDirectory(Path.Combine(directory, "origin")).FullName;

    /// <summary>The first directory on each step's PATH.</summary>
    public string Tools { get; } = Directory.CreateDirectory(Path.Combine(directory, "tools")).FullName;

    /// <summary>The command that starts each step, for example to put the Pulumi CLI on the PATH.</summary>
    public IReadOnlyList<string> Wrapper { get; init; } = [];

    private string Artifacts { get; } = Directory.CreateDirectory(Path.Combine(directory, "artifacts")).FullName;

    public static void WriteScript(string path, string script)
    {
        File.WriteAllText(path, $"#!/bin/sh\n{script}\n");
        File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
    }

    public Task CommitAsync() => GitRepository.CommitAsync(Origin);

    /// <summary>Returns the result of each job that ran.</summary>
    public async Task<OrderedDictionary<string, ProcessResult>> RunAsync(IEnumerable<PipelineJob> jobs, PipelineTrigger trigger)
    {
        var results = new OrderedDictionary<string, ProcessResult>(StringComparer.Ordinal);
        foreach (var job in jobs)
        {
            var isTriggered = job.Trigger is null || job.Trigger == trigger;
            if (isTriggered && (job.Needs is null || results.GetValueOrDefault(job.Needs) is { ExitCode: 0 }))
                results[job.Name] = await RunAsync(job);
        }

        return results;
    }

    public async Task<ProcessResult> RunAsync(PipelineJob job)
    {
        var temporary = Directory.CreateDirectory(Path.Combine(directory, $"job-{++_jobs}")).FullName;
        var clone = Path.Combine(temporary, "clone");
        var result = await ChildProcess.RunAsync(["git", "clone", "-q", Origin, clone], directory: temporary);
        foreach (var step in job.Steps)
        {
            if (result.ExitCode != 0 && !step.RunsAlways)
                continue;
            if (step.Uploads is { } file)
                File.Copy(Path.Combine(clone, file), Path.Combine(Artifacts, file), overwrite: true);
            if (step.Downloads)
                DownloadArtifacts(clone);
            if (step.Bash.Count == 0)
                continue;
            var run = await RunStepAsync(job, step, temporary, clone);
            result = new(result.ExitCode != 0 ? result.ExitCode : run.ExitCode, result.Output + run.Output, result.Error + run.Error);
        }

        return result;
    }

    private void DownloadArtifacts(string clone)
    {
        foreach (var artifact in Directory.GetFiles(Artifacts))
            File.Copy(artifact, Path.Combine(clone, Path.GetFileName(artifact)));
    }

    private Task<ProcessResult> RunStepAsync(PipelineJob job, PipelineStep step, string temporary, string clone)
    {
        var variables = VariablesOf(job, step, temporary);

        // The wrapper may set the same variables, so the step's values are passed under other names and restored after it.
        var prefixed = variables.ToDictionary(variable => $"STEP_{variable.Key}", variable => variable.Value, StringComparer.Ordinal);
        var restore = string.Concat(variables.Keys.Select(name => $"export {name}=\"$STEP_{name}\"; unset STEP_{name}; "));
        string[] command = [.. Wrapper, "sh", "-c", $"{restore}PATH=$0:$PATH exec bash \"$@\"", Tools, .. step.Bash];

        // GITHUB_ACTIONS would change the format of the CLI's errors.
        return ChildProcess.RunAsync(["env", "-u", "GITHUB_ACTIONS", .. command], prefixed, directory: clone);
    }

    /// <summary>Returns the runner's variables, those that earlier steps exported, and the step's own with their macros expanded.</summary>
    private Dictionary<string, string> VariablesOf(PipelineJob job, PipelineStep step, string temporary)
    {
        var exported = Path.Combine(temporary, "exported.env");
        var variables = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["HOME"] = temporary,
            ["RUNNER_TEMP"] = temporary,
            ["GITHUB_ENV"] = exported,
            ["GITHUB_STEP_SUMMARY"] = Path.Combine(temporary, "summary.md"),
        };
        foreach (var line in File.Exists(exported) ? File.ReadAllLines(exported) : [])
            variables[line.Split('=')[0]] = line.Split('=', 2)[1];
        var macros = new List<KeyValuePair<string, string>> { new("Agent.TempDirectory", temporary) };
        if (job.Scope is not null)
            macros.AddRange(secretsOf(job.Scope));
        macros.Add(new("VERIFIER_REPOSITORY", "")); // optional, so empty unless the scope has set it
        foreach (var (name, value) in step.Variables)
            variables[name] = macros.Aggregate(value, (text, macro) => text.Replace($"$({macro.Key})", macro.Value, StringComparison.Ordinal));
        // Pulumi takes ~ from the user database, not from HOME, and would keep the state in the developer's own home.
        if (variables.GetValueOrDefault("PULUMI_BACKEND_URL") == "file://~")
            variables["PULUMI_BACKEND_URL"] = $"file://{temporary}";
        return variables;
    }
}

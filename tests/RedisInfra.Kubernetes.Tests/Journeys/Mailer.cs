using System.Globalization;

namespace RedisInfra.Kubernetes.Tests;

/// <summary>A pod that runs <c>mailer.cjs</c>, and gets nothing but one Secret through <c>envFrom</c>.</summary>
internal sealed class Mailer(TestNamespace ns, string pod)
{
    private const string Image = "redisinfra-test/mailer:1";

    public string Pod => pod;

    public static async Task BuildImageAsync(TestCluster cluster)
    {
        var context = Directory.CreateTempSubdirectory("redisinfra-mailer-");
        try
        {
            foreach (var package in (string[])["bullmq@6.9.14", "ioredis@6.2.0"])
                ChildProcess.AssertSucceeded(await ChildProcess.RunAsync(["cp", "-R", await Npm.GetAsync(package), context.FullName]), ["cp"]);
            File.Copy(Repository.Path("tests/RedisInfra.Kubernetes.Tests/Journeys/mailer.cjs"), Path.Combine(context.FullName, "mailer.cjs"));
            await File.WriteAllTextAsync(
                Path.Combine(context.FullName, "Dockerfile"), "FROM redisinfra-test/node:26\nCOPY --chown=999 . /app\nCMD [\"node\", \"/app/mailer.cjs\"]\n");
            DockerDaemon.Do("build", "--tag", Image, context.FullName);
            await cluster.LoadImageAsync(Image);
        }
        finally
        {
            context.Delete(recursive: true);
        }
    }

    /// <summary>Starts the pod on a Kubernetes node, and waits for its first job.</summary>
    public static async Task<Mailer> StartAsync(TestNamespace ns, string pod, string secret, string node)
    {
        await ns.ApplyAsync($$"""
            apiVersion: v1
            kind: Pod
            metadata: { name: {{pod}} }
            spec:
              nodeName: {{node}}
              restartPolicy: Never
              terminationGracePeriodSeconds: 0
              {{RestrictedPod.PodSettings}}
              containers:
                - name: mailer
                  image: {{Image}}
                  imagePullPolicy: Never
                  envFrom: [{ secretRef: { name: {{secret}} } }]
                  {{RestrictedPod.ContainerSettings}}
            """);
        await ns.UntilAsync(() => ns.LogAsync(pod), log => log.Contains("ran ", StringComparison.Ordinal));
        return new(ns, pod);
    }

    /// <summary>Returns the longest time without an acknowledged job, from before the work until some jobs after it.</summary>
    public async Task<TimeSpan> LongestGapDuringAsync(Func<Task> work)
    {
        var before = (await AddedAsync()).Count;
        await work();
        var atEnd = (await AddedAsync()).Count;
        await ns.UntilAsync("jobs after the work", async () => (await AddedAsync()).Count > atEnd + 20);
        var times = (await AddedAsync()).Skip(before - 1).Select(job => job.At).ToList();
        return TimeSpan.FromMilliseconds(times.Zip(times.Skip(1), (earlier, later) => later - earlier).Max());
    }

    /// <summary>Waits until this pod or the other one has run each job that Redis has acknowledged so far, and returns their number.</summary>
    public async Task<int> UntilEveryJobRanAsync(Mailer other)
    {
        var acknowledged = (await AddedAsync()).ConvertAll(job => job.Name);
        async Task<string> MissingAsync()
        {
            var ran = (await LinesAsync("ran")).Concat(await other.LinesAsync("ran")).Select(words => words[1]);
            return string.Join(' ', acknowledged.Except(ran, StringComparer.Ordinal));
        }

        // BullMQ runs a job again after a minute if the reply that gave it to the worker was lost.
        await ns.UntilAsync(MissingAsync, missing => missing.Length == 0, seconds: 150);
        return acknowledged.Count;
    }

    private async Task<List<(string Name, long At)>> AddedAsync() =>
        [.. (await LinesAsync("added")).Select(words => (words[1], long.Parse(words[2], CultureInfo.InvariantCulture)))];

    private async Task<IEnumerable<string[]>> LinesAsync(string verb) =>
        (await ns.LogAsync(pod)).Split('\n').Select(line => line.Split(' ')).Where(words => words[0] == verb);
}

using System.Security.Cryptography;
using k8s;
using k8s.Models;
using RedisInfra.Topology;

namespace RedisInfra.DayTwo;

/// <summary>Starts and finds the Jobs that run <c>import</c> and <c>compare</c> for one deployment.</summary>
internal sealed class ImportJobs(KubernetesAccess access, RunningDeployment deployment, TimeProvider time)
{
    public const string Import = "import";
    public const string Compare = "compare";

    private const string IdentityAnnotation = "redisinfra.io/import";

    /// <summary>How long an import's result waits for a user who is not attached.</summary>
    private const int SecondsKeptAfterImport = 7 * 24 * 3600;

    // The name is fixed, so that a deployment has only one import, and a later command finds it.
    private string ImportName => $"{access.Name}-{Import}";

    private string DeleteCommand => ImportJob.DeleteCommand(ImportName, access.Namespace);

    /// <summary>Returns the import that an earlier run of this command has started, or null. It may have ended since.</summary>
    /// <exception cref="CommandException">The deployment has an import with another source or other options.</exception>
    public async Task<ImportJob?> FindImportAsync(ImportRequest request, CancellationToken stop)
    {
        var job = await access.Cluster.FindAsync(
            TemporaryJob.Right("get", access.Namespace),
            (api, limited) => api.BatchV1.ReadNamespacedJobAsync(ImportName, access.Namespace, cancellationToken: limited),
            stop);
        if (job is null)
            return null;
        if (job.GetAnnotation(IdentityAnnotation) is var identity && identity == request.Identify())
            return new(access, job, time);
        throw CommandException.Failed(
            "other-import",
            $"{access.Name}: the Job {ImportName} has an import with another source or other options ({identity}). "
            + $"Run that import's command to attach to it, or end it with {DeleteCommand}");
    }

    /// <summary>Starts an import, which goes on without this process.</summary>
    public async Task<ImportJob> StartImportAsync(ImportRequest request, CancellationToken stop)
    {
        if (request.CutsOver && !await access.Cluster.AllowsAsync(access.Pods.ExecRight, stop))
        {
            throw CommandException.Failed(
                ClusterErrors.Forbidden,
                $"{access.Name}: a cut-over is requested with a command in the pod. Ask for the right to use pods/exec in namespace {access.Namespace}");
        }

        var metadata = new V1ObjectMeta
        {
            Name = ImportName,
            Annotations = new Dictionary<string, string>(StringComparer.Ordinal) { [IdentityAnnotation] = request.Identify() },
        };
        return await StartAsync(Import, request, metadata, SecondsKeptAfterImport, stop);
    }

    public Task<ImportJob> StartComparisonAsync(ImportRequest request, CancellationToken stop) =>
        StartAsync(Compare, request, new() { GenerateName = $"{access.Name}-{Compare}-" }, TemporaryJob.SecondsKeptAfterEnd, stop);

    /// <summary>Looks at the pods, because one that is terminating outlives its Job.</summary>
    /// <exception cref="CommandException">An import is at work in the cluster.</exception>
    public async Task RequireNoImportAsync(CancellationToken stop)
    {
        var selector = ImportPod.SelectorOf(access.Name, Import);
        var pods = await access.Cluster.ListPodsAsync(access.Namespace, selector, stop);
        if (pods.FirstOrDefault(ImportPod.IsAtWork) is { } pod)
        {
            throw CommandException.Failed(
                StackLock.InUseCode, $"{access.Name}: is in use by the import in the pod {pod.Name()}. Wait for it to finish, or end it with {DeleteCommand}");
        }
    }

    private async Task<ImportJob> StartAsync(string command, ImportRequest request, V1ObjectMeta metadata, int secondsKept, CancellationToken stop)
    {
        // The previous Job's Secret may not have been collected yet.
        var secret = $"{access.Name}-{command}-{RandomNumberGenerator.GetHexString(8, lowercase: true)}";
        var pod = ImportPod.From(await ReadVerificationPodAsync(stop), access.Name, command, secret);
        var created = await TemporaryJob.SubmitAsync(access, metadata, new() { Template = pod }, secondsKept);
        try
        {
            await CreateSecretAsync(secret, request, owner: created);
        }
        catch (CommandException)
        {
            await new TemporaryJob(access, created, time).DisposeAsync();
            throw;
        }

        return new(access, created, time);
    }

    // The Job owns the Secret, so that Kubernetes deletes them together. Its pod waits until the Secret exists.
    private Task<V1Secret> CreateSecretAsync(string name, ImportRequest request, V1Job owner)
    {
        var secret = new V1Secret
        {
            Metadata = new()
            {
                Name = name,
                Labels = owner.Spec.Template.Metadata.Labels,
                OwnerReferences = [new() { ApiVersion = "batch/v1", Kind = "Job", Name = owner.Name(), Uid = owner.Uid() }],
            },
            StringData = new Dictionary<string, string>(StringComparer.Ordinal)
            {
                [ImportPod.TargetsKey] = deployment.ToJson(),
                [ImportPod.RequestKey] = request.ToJson(),
            },
        };
        return access.Cluster.CallAsync(
            new("create", "secrets", access.Namespace),
            (api, limited) => api.CoreV1.CreateNamespacedSecretAsync(secret, access.Namespace, cancellationToken: limited));
    }

    private async Task<V1PodTemplateSpec> ReadVerificationPodAsync(CancellationToken stop)
    {
        var selector = $"{access.Selector},{KubernetesLabels.Component}={ImportPod.Model}";
        var jobs = await access.Cluster.CallAsync(
            TemporaryJob.Right("list", access.Namespace),
            (api, limited) => api.BatchV1.ListNamespacedJobAsync(access.Namespace, labelSelector: selector, cancellationToken: limited),
            stop);
        return jobs.Items.MaxBy(job => job.CreationTimestamp())?.Spec.Template ?? throw CommandException.Usage(
            "no-verification-job",
            $"{access.Name}: has no verification Job, whose image --in-cluster runs. Run `redisinfra image`, and deploy. "
            + "If the Job was deleted, run `pulumi up --refresh`, or apply the manifests again");
    }
}

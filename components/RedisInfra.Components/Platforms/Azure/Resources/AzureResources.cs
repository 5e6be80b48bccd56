using Pulumi;
using Pulumi.AzureNative.Resources;
using Resource = Pulumi.Resource;

namespace RedisInfra.Components.Azure;

/// <summary>Registers what both Azure services need: the resource group, lock, private endpoint, keys and monitoring.</summary>
internal abstract class AzureResources(PlatformRequest request, AzurePlan plan)
{
    private readonly VaultSecret? _export = plan.Platform.Access.KeyVault is { } vault ? new(request, plan, vault) : null;

    protected PlatformRequest Request => request;

    /// <summary>The service's name. It resolves after the change guards have passed, so every resource that uses it waits for them.</summary>
    protected Output<string> GuardedName { get; private set; } = null!;

    protected Output<string> Group { get; private set; } = null!;

    protected InputMap<string> Tags() => AzureTags.Of(plan);

    protected AzureEndpoint Endpoint => field ??= new(request, plan, Group, GuardedName);

    protected AzureMonitoring Monitoring => new(request, plan, Group);

    protected AzureLock Lock => new(plan);

    protected AzureKeys Keys => new(plan, _export);

    /// <summary>Returns the options of a resource that holds data: long timeouts, and protection against accidental deletion or replacement.</summary>
    protected CustomResourceOptions DataResourceOptions(params IEnumerable<Resource> after)
    {
        var options = request.Child(after);
        options.Protect = plan.Platform.Protect ? true : null; // false would override the component's option
        options.CustomTimeouts = new CustomTimeouts
        {
            Create = plan.CreateTimeout,
            Update = plan.CreateTimeout,
            Delete = plan.CreateTimeout,
        };
        return options;
    }

    /// <summary>Returns the service's id and name, which in an update resolve once the service can take its parts.</summary>
    protected (Output<string> Id, Output<string> Name) OnceReady(CustomResource service, Output<string> name, Func<Task> wait)
    {
        if (!request.Engine.IsUpdate)
            return (service.Id, name);
        AwaitedId.WarnIfMissing(request.Engine, service);
        var ready = service.Id.Apply(id => OutputGuard.RunAsync(async () =>
        {
            await wait();
            return id;
        }));
        return (ready, ready.Apply(_ => name));
    }

    protected string NameOf(string suffix) => $"{request.Name}-{suffix}";

    /// <summary>Starts the change guards, and registers a resource group unless the settings name an existing one.</summary>
    protected void StartGuardsAndGroup()
    {
        _export?.Read();
        GuardedName = Output.Create(GuardGroup.OfProgram.Add(OutputGuard.RunAsync(GuardAsync)));

        // A group can hold resources of any region. So after a failed creation, another region needs no new group.
        var options = request.Child();
        options.IgnoreChanges = ["location"];
        Group = plan.Platform.ResourceGroup is { } existing
            ? GuardedName.Apply(_ => existing.Value)
            : new ResourceGroup(NameOf("group"), new ResourceGroupArgs
            {
                ResourceGroupName = GuardedName.Apply(_ => plan.GroupName),
                Location = plan.Platform.Location,
                Tags = Tags(),
            }, options).Name;
    }

    private async Task<string> GuardAsync()
    {
        // Mocks run no update sequence, and a stack file's guards run before a provider in its options is known.
        var update = request.Checked?.Update;
        if (update?.Rules is not AzureChangeRules && !request.Deployment.References.PostponesGuards)
        {
            await new AzureChangeRules(plan, new() { Parent = request.Parent }).GuardAsync(update);
        }

        return plan.ServiceName;
    }

    /// <summary>
    /// Builds an <c>az</c> command that prints selected properties of a resource as one JSON object.
    /// </summary>
    /// <param name="id">The resource's id.</param>
    /// <param name="apiVersion">The API version of the resource's type.</param>
    /// <param name="paths">Each key of the printed object, with its path in Azure's response.</param>
    protected static string Show(string id, string apiVersion, params IEnumerable<(string Key, string Path)> paths) =>
        $"az rest --method get --url '{id}?api-version={apiVersion}' --output json --query "
        + $"'{{{string.Join(", ", paths.Select(p => $"\"{p.Key}\": {p.Path}"))}}}'";
}

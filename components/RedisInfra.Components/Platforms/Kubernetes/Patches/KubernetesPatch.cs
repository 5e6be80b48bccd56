namespace RedisInfra.Components;

/// <summary>A strategic merge patch for the generated objects of one kind.</summary>
public sealed record KubernetesPatch
{
    /// <summary>The role whose objects are patched. Default: all objects of the kind.</summary>
    public PatchRole? Role { get; init; }

    /// <summary>The kind of the objects. Every kind accepts labels and annotations. Default <c>Pod</c>.</summary>
    public PatchKind Kind { get; init; }

    /// <summary>The patch, as a string of YAML or JSON that starts at the object's <c>metadata</c> and <c>spec</c>.</summary>
    /// <remarks>
    /// <para>
    /// As with <c>kubectl patch</c>, maps are merged, and so are the lists that Kubernetes merges by a key, such as <c>containers</c>, <c>env</c> and
    /// <c>volumes</c>. Other lists are replaced. <c>null</c> removes a field, and <c>$patch: delete</c> removes a list item. Unlike with <c>kubectl</c>, new
    /// items come last, and a NetworkPolicy's rules are added to the generated ones.
    /// </para>
    /// <para>
    /// The containers are <c>redis</c>, <c>sentinel</c>, <c>exporter</c>, <c>proxy</c>, <c>form</c>, <c>verification</c> and <c>backup</c>. A container
    /// with an <c>image</c> is added as written, so give it the <c>securityContext</c> and <c>resources</c> that your namespace requires.
    /// </para>
    /// <para>
    /// A patch cannot change selectors, commands, hooks, ports, what the probes check, or the generated variables, volumes and
    /// mounts. It also cannot change images, limits, user ids or the ServiceAccount, which have their own settings. To leave a container's CPU
    /// request or a Deployment's <c>replicas</c> to another tool, set it to <c>null</c>.
    /// </para>
    /// </remarks>
    /// <example>spec: { runtimeClassName: gvisor }</example>
    public required string Patch { get; init; }
}

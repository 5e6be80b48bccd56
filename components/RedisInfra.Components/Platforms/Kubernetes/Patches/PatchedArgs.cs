using Pulumi;

namespace RedisInfra.Components.Kubernetes;

/// <summary>A resource's arguments after its patches. They are the resource's own inputs, so a preview and a rendering show the result.</summary>
internal sealed class PatchedArgs : ResourceArgs
{
    private PatchedArgs(Dictionary<string, object?> members)
    {
        ApiVersion = InputReader.Resolve(members["apiVersion"]);
        Kind = InputReader.Resolve(members["kind"]);
        Metadata = InputReader.Resolve(members["metadata"]);
        Spec = InputReader.Resolve(members["spec"]);
    }

    [Input("apiVersion")]
    public Input<object?> ApiVersion { get; }

    [Input("kind")]
    public Input<object?> Kind { get; }

    [Input("metadata")]
    public Input<object?> Metadata { get; set; }

    [Input("spec")]
    public Input<object?> Spec { get; }

    /// <summary>Returns null if the resource keeps its arguments.</summary>
    public static PatchedArgs? Of(IEnumerable<KubernetesPatch> patches, ResolvedDeployment deployment, Resource resource, ResourceArgs args)
    {
        if (PatchTarget.Of(deployment.Name, resource) is not { } target)
            return null;
        var selected = patches.Where(target.IsSelectedBy).ToList();
        if (selected.Count == 0)
            return null;
        var members = InputReader.MembersOf(args);
        foreach (var patch in selected)
        {
            var root = PatchField.Parse("", patch.Patch);
            if (patch.Kind == PatchKind.Pod)
            {
                members["spec"] = StrategicMerge.Replace(members["spec"], target.TemplatePath!, template => StrategicMerge.Apply(template, root));
                continue;
            }

            foreach (var member in root.Members)
                members[member.Name] = StrategicMerge.Apply(members[member.Name], member);
        }

        return new(members);
    }
}

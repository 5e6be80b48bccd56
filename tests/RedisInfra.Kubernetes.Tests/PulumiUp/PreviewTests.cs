namespace RedisInfra.Kubernetes.Tests;

/// <summary>Previews that read the cluster.</summary>
public sealed class PreviewTests
{
    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task The_first_change_of_an_object_passes_its_preview()
    {
        const string OnDelete = "updateStrategy: onDelete";
        const string Port = $"{Stacks.Small}, networking: {{ port: 7000 }}";
        await using var data = await PulumiDeployment.CreateAsync();
        await data.UpAsync(Stacks.Of(Stacks.Standalone));
        await data.Pulumi.Succeeds("preview", "--expect-no-changes");

        data.WriteStack(Stacks.Of(Stacks.Standalone, platform: "patches: [{ kind: StatefulSet, patch: 'spec: { revisionHistoryLimit: 2 }' }]"));
        MessageAssert.Contains("data-node ... [patch-refused]", (await data.Pulumi.Fails("preview")).Output);

        foreach (var change in new[] { Stacks.Of(Stacks.Standalone, platform: OnDelete), Stacks.Of(Stacks.Standalone, Port), Stacks.Of(Stacks.Standalone, Stacks.Tls) })
        {
            data.WriteStack(change);
            await data.Pulumi.Succeeds("preview");
        }

        data.WriteStack(Stacks.Of(Stacks.Standalone, $"{Port}, {Stacks.Tls}"));
        await data.Pulumi.Up();
        await data.Pulumi.Succeeds("preview", "--expect-no-changes");
    }

    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task Two_components_with_one_name_in_one_namespace_are_refused()
    {
        await using var data = await PulumiDeployment.CreateAsync(program: Repository.BuildOf("tests/RedisInfra.PulumiSample"));
        data.WriteStack("""
            config:
              redisinfra:scenario: settings
              redisinfra:twin: true
              redisinfra:deployments:
                data: { topology: { kind: standalone }, platform: { kind: kubernetes, namespace: $NAMESPACE } }
            """);

        // A preview does not know the cluster of a provider that is still to be created.
        MessageAssert.Contains("`sample:index:Twin::second` ... [name-conflict]", (await data.Pulumi.UpFails()).Output);
    }
}

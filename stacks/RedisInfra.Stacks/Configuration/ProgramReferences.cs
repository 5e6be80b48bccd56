using Pulumi;
using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>The references that a program supplies for a stack file's deployments.</summary>
/// <param name="parent">The parent of the resources that remember the values.</param>
internal sealed class ProgramReferences(Func<StackDeployment, StackDeployment> supply, Resource? parent)
{
    private readonly List<ReferenceSet> _resolved = [];

    /// <summary>Calls the program, and blocks until its outputs have resolved, because the stack's rules and guards need all deployments at once.</summary>
    /// <exception cref="RunException">The program changed a plain setting, or an output has no value.</exception>
    public (StackDeployment Deployment, ResolvedReferences References) Resolve(StackDeployment written)
    {
        var path = $"{StackPreflight.Path}.{written.Name}";
        var given = supply(written) ?? throw new RunException($"{path}: the references callback returned null; return its argument to add no reference [null-argument]");
        var changed = ValuesOf(given).Except(ValuesOf(written)).Concat(ValuesOf(written).Except(ValuesOf(given))).Select(value => value.Path);
        DeploymentRules.ThrowIfErrors(path, changed.Distinct(StringComparer.Ordinal).Select(ChangedPlainSetting));

        var set = new ReferenceSet(("platform", given.Platform), ("", given.Settings));
        var values = set.HasOutputs ? OutputGuard.Wait(Task.Run(() => set.ResolveAsync(written.Name, parent, path))) : ResolvedReferences.None;
        _resolved.Add(set);
        return (written with { Platform = values.ApplyTo("platform", given.Platform), Settings = values.ApplyTo("", given.Settings) }, values);
    }

    /// <inheritdoc cref="ReferenceSet.Remember"/>
    public void Remember() => _resolved.ForEach(set => set.Remember());

    private static IEnumerable<(string Path, object? Value)> ValuesOf(StackDeployment deployment) =>
        new SettingEntry("platform", deployment.Platform).Walk().Concat(new SettingEntry("", deployment.Settings).Walk())
            .Where(entry => entry.Shape == SettingShape.Scalar)
            .Select(entry => (entry.Path, entry.Value));

    // The CLI reads only the stack file, and would work with other settings than the update.
    private static SettingError ChangedPlainSetting(string path) => new(
        path, Found: null, "the references callback changes this setting, but may set only properties whose names end with `From`; set the value in the stack file")
    { Code = "not-a-reference" };
}

using Pulumi;
using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>The references that a program supplies for a stack file's deployments.</summary>
/// <param name="parent">The parent of the resources that remember the values.</param>
internal sealed class ProgramReferences(ProgramEngine engine, Func<StackDeployment, StackDeployment> supply, Resource? parent)
{
    private readonly List<ReferenceSet> _resolved = [];

    /// <summary>Calls the program, and blocks until its outputs have resolved, because the stack's rules and guards need all deployments at once.</summary>
    /// <exception cref="RunException">The program changed a plain setting, or an output has no value.</exception>
    public (RedisArgs Args, ResolvedReferences References) Resolve(string name, RedisArgs written)
    {
        var path = $"{StackPreflight.Path}.{name}";
        var copy = ArgumentCopy.Of(written);
        var given = supply(new(name, copy.Platform, copy.Settings))
            ?? throw new RunException($"{path}: the references callback returned null; return its argument to add no reference [null-argument]");
        var args = ArgumentCopy.Of(new RedisArgs { Topology = written.Topology, Platform = given.Platform, Settings = given.Settings });
        var set = new ReferenceSet(engine, args);

        // An output replaces the stack file's value, or a map's entry. A list keeps the stack file's items only if the callback does.
        bool IsOutput(string at) => set.Placeholders.Values.Any(value => value.Reference.Path == at);
        bool IsBelowOutput(string at) => set.Placeholders.Values.Any(value => SettingPaths.IsAtOrUnder(at, value.Reference.Path));
        var added = ValuesOf(args).Except(ValuesOf(written)).Where(value => !IsOutput(value.Path));
        var removed = ValuesOf(written).Except(ValuesOf(args)).Where(value => !IsBelowOutput(value.Path));
        DeploymentRules.ThrowIfErrors(path, added.Concat(removed).Select(value => value.Path).Distinct(StringComparer.Ordinal).Select(ChangedPlainSetting));

        var values = set.HasOutputs ? OutputGuard.Wait(Task.Run(() => set.ResolveAsync(name, parent, path))) : ResolvedReferences.None;
        _resolved.Add(set);
        return (values.ApplyTo(args), values);
    }

    /// <inheritdoc cref="ReferenceSet.Remember"/>
    public void Remember() => _resolved.ForEach(set => set.Remember());

    private static IEnumerable<(string Path, object? Value)> ValuesOf(RedisArgs args) =>
        new SettingEntry("", args).Walk()
            .Where(entry => entry.Shape == SettingShape.Scalar)
            .Select(entry => (entry.Path, entry.Value));

    // The CLI reads only the stack file, and would work with other settings than the update.
    private static SettingError ChangedPlainSetting(string path) => new(
        path, Found: null, "the references callback changes this setting, but may only give a reference an output; set the value in the stack file")
    { Code = "not-a-reference" };
}

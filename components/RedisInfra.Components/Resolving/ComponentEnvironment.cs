using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>Decides whether a component in a user's program is production, as for a stack file: what is stated wins over the stack's name.</summary>
internal static class ComponentEnvironment
{
    /// <param name="argument">The component's argument <c>Production</c>.</param>
    /// <exception cref="RunException">The stack's configuration names an unknown environment.</exception>
    public static ProductionChoice Of(bool? argument)
    {
        if (argument is { } stated)
            return new(stated, ProductionChoice.Source.Argument);
        var environment = new Config("redisinfra").Get("environment");
        return environment?.ToLowerInvariant() switch
        {
            null => new(StackName.IsProduction(Deployment.Instance.StackName), ProductionChoice.Source.Name),
            "production" => new(IsProduction: true, ProductionChoice.Source.Environment),
            "development" or "staging" => new(IsProduction: false, ProductionChoice.Source.Environment),
            _ => throw new RunException($"{ProductionChoice.EnvironmentKey}: {environment}: must be development, staging or production [unknown-value]"),
        };
    }

    /// <summary>Adds to a component's breaches why the production rules apply, unless its argument says so.</summary>
    public static IEnumerable<SettingError> Explain(ProductionChoice choice, IEnumerable<SettingError> breaches)
    {
        var found = breaches.ToList();
        if (found.Count == 0 || choice.From == ProductionChoice.Source.Argument)
            return found;
        var cause = choice.From == ProductionChoice.Source.Name ? $"the stack's name, {Deployment.Instance.StackName}," : $"`{ProductionChoice.EnvironmentKey}`";
        var message = $"is not set, and {cause} makes this production. Set `Production = true` to confirm that, or `Production = false` to turn the rules off";
        return [.. found, ProductionRules.Error("production", found: null, message)];
    }
}

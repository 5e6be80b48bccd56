using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>Whether a deployment is production, and what has decided that.</summary>
internal sealed record ProductionChoice(bool IsProduction, ProductionChoice.Source From)
{
    public const string EnvironmentKey = "redisinfra:environment";

    internal enum Source
    {
        Name,
        Environment,
        Argument,
    }

    /// <summary>Refuses to change the environment of a running deployment, and with it the protection and the drills, unless the user has stated it.</summary>
    /// <param name="isComponent">Whether the deployment is a component in a user's program.</param>
    public SettingError? RefuseSwitch(PreviousDeployment? previous, string stack, bool isComponent)
    {
        if (previous is null or { IsMissing: true } || From == Source.Argument)
            return null;
        var isSwitched = previous.Remembered switch
        {
            { IsProduction: { } was } => From == Source.Name && was != IsProduction,

            // Earlier releases made a component production only with the argument, but read the stack's name before a drill.
            not null when isComponent => IsProduction || (From == Source.Name && StackName.WasProduction(stack)),
            not null => From == Source.Name && StackName.WasProduction(stack) != IsProduction,

            // Nothing remembers a rendered deployment, or a first update that failed. Only a loss of the rules must be noticed there.
            null => !isComponent && From == Source.Name && StackName.WasProduction(stack) && !IsProduction,
        };
        return isSwitched ? new("", Found: null, Explain(stack, isComponent)) { Code = "environment-changed" } : null;
    }

    private string Explain(string stack, bool isComponent)
    {
        var (yes, no, place) = isComponent
            ? ("Production = true", "Production = false", "to its RedisArgs")
            : ($"{EnvironmentKey}: production", $"{EnvironmentKey}: development", $"under `config:` in Pulumi.{stack}.yaml");
        var cause = From == Source.Name ? $"the stack's name, {stack}," : $"`{EnvironmentKey}`";
        return IsProduction
            ? $"was not deployed as production, but {cause} now makes it production. Add `{yes}` {place}, or `{no}` to keep it as it is"
            : $"counted as production, but {cause} does not make it production. Add `{yes}` {place} to keep the production rules, or `{no}` to give them up";
    }
}

using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>
/// Describes a set of deployments to the <see cref="UpdateCoordinator"/>: those of a stack file, or one component.
/// </summary>
internal interface IUpdateSource
{
    ProgramEngine Engine { get; }

    /// <summary>The deployments after the update.</summary>
    IEnumerable<ResolvedDeployment> Planned { get; }

    /// <summary>Returns a guard's error with the names that the user wrote.</summary>
    SettingError Spell(SettingError error) => error;

    /// <inheritdoc cref="Spell(SettingError)"/>
    SettingAdvice Spell(SettingAdvice advice) => advice;

    /// <summary>Adds the planned deployments, the user's consent, and what Pulumi remembers of the last update.</summary>
    Task<PreflightRequest> CompleteAsync(PreflightRequest request);

    /// <summary>Returns the errors of the rules that only this source has.</summary>
    /// <param name="guardsPassed">False if the guards found an error, which could explain other errors.</param>
    IEnumerable<SettingError> Validate(bool guardsPassed);

    /// <summary>Lists the changed settings, as the user wrote them.</summary>
    ImmutableArray<SettingChange> ChangedSettingsOf(DeploymentUpdate update);

    /// <summary>Returns the paths of the settings whose values must not be printed.</summary>
    IEnumerable<string> SecretSettingsOf(string name);

    /// <summary>Tells the user how to give consent.</summary>
    string InstructionsFor(IEnumerable<Confirmation> confirmations);

    /// <summary>Returns what this source knows of a deployment's drills, if its <see cref="ComponentRecord"/> has none.</summary>
    DrillHistory? FindDrills(string name, DeploymentRevision revision);
}

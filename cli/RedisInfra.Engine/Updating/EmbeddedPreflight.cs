using RedisInfra.Engine.Core;
using RedisInfra.Engine.State;
using RedisInfra.Engine.Verifying;
using RedisInfra.Stacks;
using RedisInfra.Topology;

namespace RedisInfra.Engine;

/// <summary>Connects the update sequence to a session, for <c>up</c>, <c>preview</c> and <c>render</c>.</summary>
internal static class EmbeddedPreflight
{
    /// <summary>Creates the request for a stack file. It does not say what the engine remembers.</summary>
    public static PreflightRequest Request(EngineSession session, StackConfig config, string engine, CancellationToken stop) =>
        new(new(engine, session.Project.Name, session.Stack), session.Services.Definition.Describe(config))
        {
            SettingsPath = StackPreflight.Path,
            Count = async running => (await session.Services.Verification.CountAsync([running], stop)).GetValueOrDefault(running.Name),
            Confirmed = config.Confirm,
            RetainsData = StackPreflight.RetainsData,
            Warn = session.Warn,
        };

    /// <summary>Creates the request of the embedded engine.</summary>
    /// <param name="deletesData">Whether <c>--delete-data</c> was given.</param>
    public static PreflightRequest Request(EngineSession session, StackConfig config, StackState state, bool deletesData, CancellationToken stop)
    {
        var memory = EngineMemory.Of(session.Targets(state), state.Outputs.Plain) with { Keys = KeyRecords.Read(state) };
        return Request(session, config, RecordOwner.Embedded, stop) with
        {
            Memory = memory,
            StateDirectory = session.Paths.Directory,
            RetainsData = platform => !deletesData && StackPreflight.RetainsData(platform),

            // The guards print none of these values.
            ChangedSettingsOf = update => SettingChange.Between(
                memory.Settings.GetValueOrDefault(update.Name)?.ToDictionary(each => each.Key, each => new SettingValue(each.Value, each.Value), StringComparer.Ordinal),
                config.Deployments.FirstOrDefault(next => next.Name == update.Name)?.SettingValues([]) ?? []),
        };
    }

    public static UpdateSequence Sequence(EngineSession session, PreflightRequest request, IRunView view, CancellationToken stop) =>
        new(request, new(session.Services.Verification, session.DrillJournal, new(view.Print, view.Progress), view.Print) { View = view }, stop);

    /// <summary>Prints the guards' advice, unless they refuse the update.</summary>
    /// <exception cref="SettingsException">A guard refuses the update.</exception>
    public static void Enforce(EngineSession session, PreflightResult verdict)
    {
        StackSession.ThrowIfAny(verdict.Errors);
        session.PrintAdvice(verdict.Advice);
    }
}

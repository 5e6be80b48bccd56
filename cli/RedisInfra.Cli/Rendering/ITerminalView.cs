using RedisInfra.Cli.Changes;
using RedisInfra.Engine.Core;

namespace RedisInfra.Cli.Rendering;

/// <summary>A progress view of the CLI.</summary>
internal interface ITerminalView : IRunView
{
    /// <summary>Decides which operations are shown, and under which names. A failed operation is always shown as its resource.</summary>
    PlanOutline Outline { get; set; }
}

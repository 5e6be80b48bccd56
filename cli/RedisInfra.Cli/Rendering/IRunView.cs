using RedisInfra.Engine.Core;

namespace RedisInfra.Cli.Rendering;

/// <summary>Shows a run while it goes on.</summary>
internal interface IRunView : IRunObserver
{
    /// <summary>Shows that the work goes on until it ends.</summary>
    Task<T> WhileAsync<T>(string title, Func<Task<T>> work);

    /// <summary>How far the work has got: in the place of the last such word, or every ten seconds a line.</summary>
    void Progress(string reached);
}

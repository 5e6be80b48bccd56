namespace RedisInfra.DayTwo;

/// <summary>The stack that an operation works on, and where its locks and warnings go.</summary>
internal interface IStackContext
{
    string Stack { get; }

    /// <summary>The project's directory for locks and the embedded engine's state.</summary>
    string StateDirectory { get; }

    TimeProvider Time { get; }

    void Warn(string message);
}

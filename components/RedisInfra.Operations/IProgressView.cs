namespace RedisInfra.Operations;

/// <summary>Shows which step of an operation is running.</summary>
internal interface IProgressView
{
    /// <summary>Runs the work, and displays its title and progress until it ends.</summary>
    Task<T> WhileAsync<T>(string title, Func<Task<T>> work);

    /// <summary>Reports progress. A terminal replaces the previous text, and a log gets at most one line every ten seconds.</summary>
    void Progress(string progress);
}

namespace RedisInfra.Operations;

/// <summary>Tells what came of a deployment's verification, and meanwhile what is done with each.</summary>
internal sealed class Narrator(Action<string> say, Action<string> progress)
{
    private readonly Lock _telling = new();
    private readonly SortedDictionary<string, string> _doing = new(StringComparer.Ordinal);

    public void Say(string line) => say(line);

    /// <param name="what">Null when nothing is any more.</param>
    public void Doing(string deployment, string? what)
    {
        lock (_telling)
        {
            if (what is null)
                _doing.Remove(deployment);
            else
                _doing[deployment] = what;
            progress(string.Join(", ", _doing.Select(d => $"{d.Key} {d.Value}")));
        }
    }
}

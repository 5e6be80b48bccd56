namespace RedisInfra.DayTwo;

/// <summary>A large key that a node's histogram shows, but whose name was not found in time.</summary>
/// <param name="MinLength">The least number of its elements, or of its bytes for a string.</param>
internal sealed record UnnamedKey(string Node, int Database, string Type, long MinLength)
{
    internal string Sentence =>
        $"{Node} has a {Type} of at least {(Type is "string" ? Figures.Bytes(MinLength) : $"{Figures.Number(MinLength)} elements")}";
}

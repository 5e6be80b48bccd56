namespace RedisInfra.Topology.Tests;

public sealed class ShortListTests
{
    [Theory]
    [InlineData(0, "")]
    [InlineData(2, "1, 2")]
    [InlineData(3, "1, 2 and 1 more")]
    public void Only_the_items_beyond_the_limit_are_counted(int items, string expected) =>
        Assert.Equal(expected, ShortList.Of(Enumerable.Range(1, items).ToList(), maxNamed: 2));
}

namespace RedisInfra.Workloads.Tests;

public sealed class LockHoldersTests
{
    [Theory]
    [InlineData(900, 800, 1)]
    [InlineData(650, 800, 0)]
    [InlineData(900, 650, 0)]
    public void Two_leases_overlap_only_while_both_are_valid(long firstEnds, long secondEnds, int overlaps)
    {
        var holders = new LockHolders();
        holders.Add(new(1, firstEnds), now: 600);

        Assert.Equal(overlaps, holders.Add(new(2, secondEnds), now: 700));
    }
}

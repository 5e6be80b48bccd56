using RedisInfra.Tests.Runner;

namespace RedisInfra.Cli.Tests;

public sealed class SliceTests
{
    private static readonly Dictionary<string, int> s_durations = new()
    {
        ["pipeline"] = 1700,
        ["drain"] = 600,
        ["rollout"] = 300,
        ["upgrade"] = 290,
    };

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(32)]
    public void Every_case_is_in_exactly_one_slice(int count)
    {
        string[] cases = [.. s_durations.Keys, .. Enumerable.Range(0, 100).Select(i => $"unrecorded-{i}")];

        var slices = Slice.Divide(cases, name => name, s_durations, count);

        Assert.Equal(cases.Order(), slices.SelectMany(slice => slice).Order());
    }

    [Fact]
    public void A_very_long_test_runs_alone_and_the_others_are_balanced_by_duration() =>
        Assert.Equal(["drain", "rollout upgrade", "pipeline"], InThreeSlices([.. s_durations.Keys]));

    [Fact]
    public void Other_projects_leave_the_slice_of_a_very_long_test_empty() =>
        Assert.Equal(["a c", "b d", ""], InThreeSlices(["a", "b", "c", "d"]));

    private static IEnumerable<string> InThreeSlices(string[] cases) =>
        Slice.Divide(cases, name => name, s_durations, 3).Select(slice => string.Join(' ', slice));
}

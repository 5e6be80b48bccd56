namespace RedisInfra.Verification.Tests;

/// <summary>C# finds its phrases in <c>diagnose.sh</c>, so a branch that is written in another form must fail here.</summary>
public sealed class LogPhrasesTests
{
    [Theory]
    [InlineData("1:M # Redis 8.8.0 crashed by signal: 11, si_code: 1", true, false)]
    [InlineData("1:M # === ASSERTION FAILED ===", true, false)]
    [InlineData("1:M # Out Of Memory allocating 1024 bytes!", true, false)]
    [InlineData("1:M # Error writing to the AOF file: No space left on device", false, true)]
    [InlineData("1:M # Short write while writing to the AOF file", false, true)]
    [InlineData("1:M # Can't save in background: fork: Cannot allocate memory", false, false)]
    [InlineData("1:M # bind: Address already in use", false, false)]
    public void A_line_has_only_the_phrases_of_its_own_failure(string line, bool isCrash, bool isFullDisk)
    {
        bool Has(string phrase) => line.Contains(phrase, StringComparison.Ordinal);

        Assert.Equal((isCrash, isFullDisk), (LogPhrases.OfCrash.Any(Has), LogPhrases.OfFullDisk.Any(Has)));
    }
}

using RedisInfra.Topology;

namespace RedisInfra.Operations.Tests;

/// <summary>Which passwords stay valid from one update to the next, and until when.</summary>
public sealed class AcceptedPasswordsTests
{
    private static readonly DateTimeOffset s_start = new(2027, 1, 1, 0, 0, 0, TimeSpan.Zero);
    private static readonly string[] s_passwords = ["a", "b", "c", "d"];

    /// <param name="updates">
    /// One each day. Each is a password, with its stated predecessor after a slash. <c>!</c> revokes, and <c>?</c> is killed before its outputs.
    /// </param>
    /// <param name="expected">Each password that the files list, with the day of its end. <c>-</c> marks a revoked one.</param>
    [Theory]
    [InlineData("a", "a")]
    [InlineData("a b b b", "a8 b")]
    [InlineData("a b c", "b9 c")]
    [InlineData("a b a", "a b9")]
    [InlineData("a b b! b", "-a b")]
    [InlineData("a b! c", "-a b9 c")]
    [InlineData("a b c!", "-a -b c")]
    [InlineData("a c/b c/b", "a8 b8 c")]
    [InlineData("a b/ b/", "a8 b")]
    [InlineData("a b/a b", "b")]
    [InlineData("a b/a c", "b9 c")]
    [InlineData("a b/a! b/a", "-a b")]
    [InlineData("a b? c", "a9 b9 c")]
    [InlineData("a b? c? d d", "a10 c10 d")]
    [InlineData("a b? b b", "a9 b")]
    [InlineData("a b? a", "a b9")]
    public void A_replaced_password_has_an_end_that_later_updates_keep(string updates, string expected)
    {
        DeployedPasswords? deployed = null;
        foreach (var (day, update) in updates.Split(' ').Index())
        {
            var pair = update.TrimEnd('!', '?').Split('/');
            var planned = AcceptedPasswords.Of(new SuppliedPassword(pair[0], pair.ElementAtOrDefault(1)).ToAccepted());
            var after = planned.After(deployed, update.EndsWith('!') ? null : s_start.AddDays(day + 7));
            deployed = new(after, update.EndsWith('?') ? deployed!.Published : after.Current);
        }

        Assert.Equal(expected, Describe(deployed!.Accepted));
    }

    [Fact]
    public void A_generated_password_never_comes_back_as_a_previous_one()
    {
        var rotated = AcceptedPasswords.Of(["b", "c"]).After(new(AcceptedPasswords.Of(["a", "b"])), s_start.AddDays(7));
        var revoked = AcceptedPasswords.Of(["b", "c"]).After(new(rotated), overlapEnd: null);
        var again = AcceptedPasswords.Of(["b", "c", "a"]).After(new(revoked), s_start.AddDays(9));

        Assert.Equal(["a7 b c", "-a b c", "-a b c"], new[] { rotated, revoked, again }.Select(Describe));
    }

    [Fact]
    public void The_previous_password_of_an_earlier_release_gets_its_end_at_the_upgrade()
    {
        DeployedPasswords released = new(AcceptedPasswords.Of(["b", "c", "a"]));

        var upgraded = AcceptedPasswords.Of(["b", "c"]).After(released, s_start.AddDays(7));
        var next = AcceptedPasswords.Of(["b", "c"]).After(new(upgraded), s_start.AddDays(8));

        Assert.Equal(("a7 b c", true, false), (Describe(next), upgraded.StartsOverlapAfter(released), next.StartsOverlapAfter(new(upgraded))));
    }

    [Fact]
    public void Only_the_latest_revocations_are_remembered()
    {
        var last = Enumerable.Range(1, 30).Aggregate(
            AcceptedPasswords.Of(["0"]), (before, number) => AcceptedPasswords.Of([$"{number}"]).After(new(before), overlapEnd: null));

        Assert.Equal(Enumerable.Range(10, 20), Enumerable.Range(0, 31).Where(number => last.HasRevoked(AcceptedPasswords.HashOf($"{number}"))));
    }

    [Theory]
    [InlineData(null, false, "a7")]
    [InlineData("other/", false, "a7")]
    [InlineData("own/", false, "")]
    [InlineData("", false, "")]
    [InlineData(null, true, "")]
    public void A_password_overlaps_if_its_user_moves_to_another_Secret(string? source, bool revokes, string kept)
    {
        var before = source is null ? null : new ExternalPassword("default", TimeSpan.Zero, source, []);

        var after = ExternalPassword.Plan(
            "default", new AuthSettings { ExistingSecret = "own" }, before, new(AcceptedPasswords.Of(["a"])), revokes ? null : s_start.AddDays(7));

        Assert.Equal(kept, Describe(new(Assert.Single(ExternalPassword.ParseAll($"default on\n{after}\n")).Kept)));
    }

    [Fact]
    public void Only_ends_to_come_are_shown()
    {
        string EndOn(int day) => PasswordEnd.Of(AcceptedPasswords.HashOf("a"), s_start.AddDays(day)).Word;

        var shown = PreviousPasswords.Describe($"shop on {EndOn(7)} ~*\nweb {EndOn(-1)}\n!external default 0 own/ {EndOn(7)}", s_start);

        MessageAssert.Contains("default, shop ... 2027-01-08 00:00 UTC ... [previous-password]", Assert.Single(shown));
    }

    private static string Describe(AcceptedPasswords accepted) => string.Join(' ',
        from password in s_passwords
        let hash = AcceptedPasswords.HashOf(password)
        let end = accepted.Ends.SingleOrDefault(end => end.Concerns(hash))
        where accepted.Accepts(hash) != accepted.HasRevoked(hash)
        select end switch { null => password, { IsRevocation: true } => $"-{password}", _ => $"{password}{(end.At - s_start).Days}" });
}

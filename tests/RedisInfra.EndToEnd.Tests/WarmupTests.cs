namespace RedisInfra.EndToEnd.Tests;

/// <summary>The list of what another core compiles while the command starts.</summary>
[Collection("real servers")]
public sealed class WarmupTests
{
    [RedisFact(Effort.Ci)]
    public async Task That_of_the_first_run_with_nothing_to_do_stays_and_does_no_harm_when_it_is_damaged()
    {
        var list = Path.Combine(AppContext.BaseDirectory, $"idle.{Environment.Version}.profile");
        File.Delete(list);
        await using var checkout = new Checkout(Checkout.Cache("{ kind: standalone }", ""));
        await checkout.Up();
        Assert.False(File.Exists(list));

        await checkout.Up();
        Assert.Equal(Environment.ProcessorCount > 1, File.Exists(list));

        await File.WriteAllTextAsync(list, "damaged");
        await checkout.Up();
        Assert.Equal("damaged", await File.ReadAllTextAsync(list));
        File.Delete(list);
    }
}

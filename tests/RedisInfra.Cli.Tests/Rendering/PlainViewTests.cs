using RedisInfra.Cli.Rendering;
using RedisInfra.Operations;
using RedisInfra.Stacks;

namespace RedisInfra.Cli.Tests.Rendering;

/// <summary>The progress lines for pipes and logs.</summary>
public sealed class PlainViewTests
{
    [Fact]
    public async Task Progress_is_printed_every_ten_seconds()
    {
        var (output, time) = (new StringWriter { NewLine = "\n" }, new FakeTimeProvider());
        var view = new PlainView(output, time);
        await view.WhileAsync("restoring cache", () =>
        {
            for (var second = 1; second <= 25; second++)
            {
                view.Progress($"{second * 1000} of 25000 keys");
                Pass(time, seconds: 1);
            }

            return Task.FromResult(0);
        });

        Assert.Equal("restoring cache: 10000 of 25000 keys\nrestoring cache: 20000 of 25000 keys\n", output.ToString());
    }

    [Fact]
    public async Task Verification_progress_names_each_deployments_current_step()
    {
        var (output, time) = (new StringWriter { NewLine = "\n" }, new FakeTimeProvider());
        var view = new PlainView(output, time);
        var reporter = new VerificationReporter(view.Print, view.Progress);
        await view.WhileAsync("verifying", () =>
        {
            foreach (var (deployment, step) in new[] { ("events", "checks"), ("cache", "checks"), ("events", "crash"), ("cache", null) })
            {
                reporter.SetCurrentStep(deployment, step);
                Pass(time, seconds: 10);
            }

            return Task.FromResult(0);
        });

        Assert.Equal("verifying: events checks\nverifying: cache checks, events checks\nverifying: cache checks, events crash\nverifying: events crash\n", output.ToString());
    }

    [Fact]
    public async Task A_step_that_reports_nothing_new_is_repeated_until_it_ends()
    {
        var (output, time) = (new StringWriter { NewLine = "\n" }, new FakeTimeProvider());
        var view = new PlainView(output, time);
        await view.WhileAsync("restarting cache", () =>
        {
            Pass(time, seconds: 30);
            view.Progress("cache-0");
            Pass(time, seconds: 45);
            view.Progress("83 s left");
            return Task.FromResult(0);
        });
        Pass(time, seconds: 60);

        Assert.Equal(
            "restarting cache (30 s so far)\nrestarting cache: cache-0\nrestarting cache: cache-0 (70 s so far)\n",
            output.ToString());
    }

    // In one jump, each tick of the view's timer would see the time at the jump's end.
    private static void Pass(FakeTimeProvider time, int seconds)
    {
        for (var second = 0; second < seconds; second++)
            time.Advance(TimeSpan.FromSeconds(1));
    }
}

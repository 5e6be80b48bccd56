using RedisInfra.Engine.Core;
using RedisInfra.Engine.State;

namespace RedisInfra.Cli.Tests.Engine;

/// <summary>Kills a run at every state write, and checks that the next run recovers.</summary>
[Runs(Needs.Linux)]
public sealed class CrashTests
{
    /// <summary>More writes than any of these runs makes.</summary>
    private const int MaxWrites = 200;

    [Fact, Runs(Tier.Ci)]
    public async Task A_first_up_that_dies_at_any_write_is_completed_by_the_next()
    {
        await CrashAtEveryWriteAsync(
            prepare: _ => Task.CompletedTask,
            crash: (rig, beforeWrite) => rig.UpAsync(() => FirstProgram(rig), beforeWrite),
            then: async rig => AssertCompleted(await rig.UpAsync(() => FirstProgram(rig)), rig, ["a=one", "b=one", "c=one", "d=one"]));
    }

    [Fact, Runs(Tier.Ci)]
    public async Task An_up_that_updates_replaces_creates_and_deletes_and_dies_at_any_write_is_completed_by_the_next()
    {
        await CrashAtEveryWriteAsync(
            prepare: rig => rig.UpAsync(() => FirstProgram(rig)),
            crash: (rig, beforeWrite) => rig.UpAsync(() => SecondProgram(rig), beforeWrite),
            then: async rig => AssertCompleted(await rig.UpAsync(() => SecondProgram(rig)), rig, ["a=one", "b=two", "c=gone", "e=one"]));
    }

    [Fact, Runs(Tier.Ci)]
    public async Task After_a_crash_at_any_write_the_update_can_be_rolled_back()
    {
        await CrashAtEveryWriteAsync(
            prepare: rig => rig.UpAsync(() => FirstProgram(rig)),
            crash: (rig, beforeWrite) => rig.UpAsync(() => SecondProgram(rig), beforeWrite),
            then: async rig =>
            {
                var outcome = await rig.UpAsync(() => FirstProgram(rig));
                Assert.True(outcome.Succeeded);
                AssertSettled(rig, ["a", "b", "c", "d"]);
                Assert.Equal("one", rig.FileContents["b"]);
            });
    }

    [Fact, Runs(Tier.Ci)]
    public async Task A_destroy_that_dies_at_any_write_is_completed_by_the_next()
    {
        await CrashAtEveryWriteAsync(
            prepare: rig => rig.UpAsync(() => FirstProgram(rig)),
            crash: (rig, beforeWrite) => rig.DestroyAsync(beforeWrite),
            then: async rig =>
            {
                Assert.True((await rig.DestroyAsync()).Succeeded);
                Assert.Empty(rig.FileContents);
                Assert.False(Directory.Exists(rig.Paths.Directory));
            });
    }

    [Fact, Runs(Tier.Ci)]
    public async Task An_up_after_a_destroy_that_died_at_any_write_creates_each_resource_once()
    {
        await CrashAtEveryWriteAsync(
            prepare: rig => rig.UpAsync(() => FirstProgram(rig)),
            crash: (rig, beforeWrite) => rig.DestroyAsync(beforeWrite),
            then: async rig => AssertCompleted(await rig.UpAsync(() => FirstProgram(rig)), rig, ["a=one", "b=one", "c=one", "d=one"]));
    }

    /// <summary>The first program. The second one updates b, replaces c, deletes d and creates e.</summary>
    private static void FirstProgram(EngineRig rig)
    {
        var a = FileResource.Create(rig, "a");
        FileResource.Create(rig, "b", after: [a]);
        FileResource.Create(rig, "c", trigger: "1");
        FileResource.Create(rig, "d");
    }

    private static void SecondProgram(EngineRig rig)
    {
        var a = FileResource.Create(rig, "a");
        FileResource.Create(rig, "b", "two", after: [a]);
        FileResource.Create(rig, "c", trigger: "2");
        FileResource.Create(rig, "e", after: [a]);
    }

    private static async Task CrashAtEveryWriteAsync(Func<EngineRig, Task> prepare, Func<EngineRig, Action, Task> crash, Func<EngineRig, Task> then)
    {
        for (var write = 1; write < MaxWrites; write++)
        {
            using var rig = new EngineRig();
            await prepare(rig);
            var simulated = new SimulatedCrash(write);
            try
            {
                await crash(rig, simulated.BeforeWrite);
            }
            catch (SimulatedCrash)
            {
                // The simulated crash is expected.
            }

            await then(rig);
            if (!simulated.Happened)
            {
                Assert.True(write > 5, "the run hardly wrote anything");
                return;
            }
        }

        Assert.Fail("the run never came to its end");
    }

    /// <param name="files">Each as <c>name=content</c>. The content is <c>gone</c> if a replacement's delete ran after its create and removed the file.</param>
    private static void AssertCompleted(Outcome outcome, EngineRig rig, string[] files)
    {
        Assert.True(outcome.Succeeded, string.Join(", ", outcome.Failures));
        AssertSettled(rig, [.. files.Select(t => t.Split('=')[0])]);
        foreach (var (name, content) in files.Select(t => (t.Split('=')[0], t.Split('=')[1])))
        {
            if (string.Equals(content, "gone", StringComparison.Ordinal))
                Assert.DoesNotContain(name, rig.FileContents.Keys);
            else
                Assert.Equal(content, rig.FileContents[name]);
        }
    }

    private static void AssertSettled(EngineRig rig, string[] names)
    {
        var resources = rig.State().Resources;
        Assert.Equal(names, resources.Select(r => r.Key.Name).Order(StringComparer.Ordinal));
        Assert.All(resources, r => Assert.Equal(ResourceStatus.Done, r.Status));
        Assert.Empty(rig.FileContents.Keys.Except(names, StringComparer.Ordinal));
    }
}

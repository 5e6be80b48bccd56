using System.Diagnostics;
using System.Text.Json.Nodes;
using RedisInfra.Engine.Secrets;
using RedisInfra.Engine.State;
using RedisInfra.Stacks;

namespace RedisInfra.Cli.Tests.State;

/// <summary>The state's snapshot, journal, encryption and lock.</summary>
public sealed class StateStoreTests : IDisposable
{
    private readonly Scratch _scratch = new();
    private readonly StatePaths _paths;

    public StateStoreTests() => _paths = StatePaths.Of(_scratch[".redisinfra"], "test");

    public void Dispose() => _scratch.Dispose();

    [Fact]
    public void Resources_are_read_back_from_the_snapshot_and_the_journal()
    {
        using (var store = Open())
        {
            store.Put(Resource(1, "folded"));
            store.Close();
            store.Put(Resource(2, "journaled"));
        }

        Assert.Equal(["folded", "journaled"], Names(Read()));
    }

    [Theory]
    [InlineData("new", "new")]
    [InlineData("new", "old")] // in the middle of an update
    [InlineData("new", null)]
    [InlineData(null, "old")]
    [InlineData(null, null)]
    public void A_commands_stdin_input_and_output_are_read_back_unchanged(string? input, string? echo)
    {
        var put = Command(input, echo);
        using (var store = Open())
            store.Put(put);

        using var again = Open();
        var read = Assert.Single(again.State.Resources);
        Assert.Equal((put.Inputs.ToJsonString(), put.Outputs.ToJsonString()), (read.Inputs.ToJsonString(), read.Outputs.ToJsonString()));
    }

    [Fact]
    public void A_script_is_stored_once_and_without_escaping_its_quotes()
    {
        var script = new string('\'', 30_000);
        using var store = Open();
        store.Put(Command(script, script));
        store.Close();

        Assert.InRange(new FileInfo(_paths.Snapshot).Length, 40_000, 42_000); // in base64
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void State_read_before_locking_is_reused_only_if_it_is_unchanged(bool compacts)
    {
        Open().Dispose();
        var reader = new StateReader(_paths, "test", new(_ => null));
        var earlier = reader.Read();
        Assert.Same(earlier, reader.Read(earlier));
        using (var other = Open())
        {
            other.Put(Resource(1, "between"));
            if (compacts)
                other.Close();
        }

        using var store = StateStore.Open(_paths, "test", salt: null, new(_ => null), earlier: earlier);
        Assert.Equal(["between"], Names(store.State));
    }

    [Fact, Runs(Tier.Ci)]
    public void A_journal_torn_at_any_byte_loses_at_most_its_last_line()
    {
        using (var store = Open())
        {
            for (var number = 1; number <= 4; number++)
                store.Put(Resource(number, $"r{number}"));
            store.Change([Resource(5, "r5")], Resource(1, "r1"));
        }

        var whole = File.ReadAllBytes(_paths.Journal);
        var ends = whole.Index().Where(b => b.Item == '\n').Select(b => b.Index + 1).ToList();
        string[][] expected = [[], [], ["r1"], ["r1", "r2"], ["r1", "r2", "r3"], ["r1", "r2", "r3", "r4"], ["r2", "r3", "r4", "r5"]];
        for (var length = 0; length <= whole.Length; length++)
        {
            File.WriteAllBytes(_paths.Journal, whole[..length]);
            var complete = ends.Count(end => end <= length || end == length + 1);
            Assert.Equal(expected[complete], Names(Read()));
        }
    }

    [Fact]
    public void After_a_torn_journal_the_next_run_keeps_all_complete_lines()
    {
        using (var store = Open())
        {
            store.Put(Resource(1, "kept"));
            store.Put(Resource(2, "torn"));
        }

        File.WriteAllBytes(_paths.Journal, File.ReadAllBytes(_paths.Journal)[..^9]);
        using (var store = Open())
            store.Put(Resource(3, "new"));

        Assert.Equal(["kept", "new"], Names(Read()));
    }

    [Fact]
    public void A_compacted_journal_is_not_replayed()
    {
        using (var store = Open())
        {
            store.Put(Resource(1, "gone"));
            var journal = File.ReadAllBytes(_paths.Journal);
            store.Change([], Resource(1, "gone"));
            store.Close();
            File.WriteAllBytes(_paths.Journal, journal);
        }

        Assert.Empty(Names(Read()));
    }

    [Fact]
    public void A_damaged_journal_line_is_reported_and_nothing_is_overwritten()
    {
        using (var store = Open())
        {
            store.Put(Resource(1, "a"));
            store.Put(Resource(2, "b"));
        }

        var lines = File.ReadAllLines(_paths.Journal);
        lines[1] = lines[1].Replace("v1:", "v1:x", StringComparison.Ordinal);
        File.WriteAllLines(_paths.Journal, lines);

        AssertRefused($"{_paths.Journal}:2: ... [state-damaged]", ExitCodes.Failed);
    }

    [Theory]
    [InlineData("")]
    [InlineData("{\"schema\":1,")]
    [InlineData("[]")]
    [InlineData("{\"schema\":1}")]
    public void A_damaged_snapshot_is_reported_with_its_backup_path(string content)
    {
        Fill();
        File.WriteAllText(_paths.Snapshot, content);

        var error = AssertRefused($"{_paths.Snapshot}: ... [state-damaged]", ExitCodes.Failed);
        MessageAssert.Contains($"`cp {_paths.Backup} {_paths.Snapshot}`", error.Message);
    }

    [Fact]
    public void The_copy_of_a_damaged_snapshot_restores_everything()
    {
        Fill();
        using (var store = Open())
            store.Put(Resource(2, "later"));
        File.WriteAllText(_paths.Snapshot, "damaged");
        File.Copy(_paths.Backup, _paths.Snapshot, overwrite: true);

        Assert.Equal(["filled", "later"], Names(Read()));
    }

    [Fact]
    public void An_unknown_state_schema_is_refused()
    {
        Fill();
        Edit(snapshot => snapshot["schema"] = 2);

        AssertRefused($"{_paths.Snapshot}: ... 2 ... 1 ... [state-version]", ExitCodes.Failed);
    }

    [Fact]
    public void The_state_of_another_project_is_refused()
    {
        Fill();
        Edit(snapshot => snapshot["project"] = "other");

        AssertRefused($"{_paths.Snapshot}: ... other ... test ... [state-of-other-project]", ExitCodes.Failed);
    }

    [Fact]
    public void A_damaged_resource_is_reported_and_not_dropped()
    {
        Fill();
        Edit(snapshot => snapshot["resources"]![0]!["body"] = "v1:AAAA:AAAA");

        AssertRefused($"{_paths.Snapshot}: ... [state-damaged]", ExitCodes.Failed);
    }

    [Fact]
    public void A_journal_without_its_snapshot_is_refused()
    {
        Fill();
        File.Delete(_paths.Snapshot);

        AssertRefused($"{_paths.Snapshot}: ... [state-missing]", ExitCodes.Failed);
    }

    [Fact]
    public void A_missing_state_key_is_reported_and_not_regenerated()
    {
        Fill();
        File.Delete(_paths.Key);

        AssertRefused($"{_paths.Key}: ... [state-key-missing]", ExitCodes.Failed);
    }

    [Fact]
    public void A_wrong_state_key_is_reported()
    {
        Fill();
        File.WriteAllBytes(_paths.Key, new byte[Cipher.KeyBytes]);

        AssertRefused($"{_paths.Key} ... [state-key-mismatch]", ExitCodes.Failed);
    }

    [Fact]
    public void The_lock_error_names_the_holding_process()
    {
        using var first = Open();

        var error = Assert.Throws<CommandException>(() => Open());
        MessageAssert.Contains($"test ... {Environment.ProcessId} ... [stack-locked]", error.Message);
        Assert.Equal(ExitCodes.Failed, error.ExitCode);
    }

    [Fact]
    public async Task Only_one_concurrent_run_holds_the_lock()
    {
        var (holders, most) = (0, 0);
        await Parallel.ForAsync(0, 400, new ParallelOptions { MaxDegreeOfParallelism = 8 }, (_, _) =>
        {
            // Every run gets the lock eventually. Deleting the lock file must not block a later run.
            using var held = RetryUntilLocked(() => StackLock.Take(_paths.Directory, _paths.Stack));
            InterlockedMax(ref most, Interlocked.Increment(ref holders));
            Thread.Yield();
            Interlocked.Decrement(ref holders);
            held.Delete();
            return ValueTask.CompletedTask;
        });
        Assert.Equal(1, most);
    }

    private static StackLock RetryUntilLocked(Func<StackLock> take)
    {
        var budget = Stopwatch.StartNew();
        while (true)
        {
            try
            {
                return take();
            }
            catch (CommandException e) when (budget.Elapsed < TimeSpan.FromMinutes(1))
            {
                Assert.Contains("[stack-locked]", e.Message, StringComparison.Ordinal);
                Thread.Yield();
            }
        }
    }

    [Fact]
    public void An_unwritable_state_is_not_reported_as_locked()
    {
        File.WriteAllText(_paths.Directory, "a file where the directory should be");
        var error = Assert.Throws<CommandException>(() => StackLock.Take(_paths.Directory, _paths.Stack));
        Assert.Contains("[state-unwritable]", error.Message, StringComparison.Ordinal);
        File.Delete(_paths.Directory);
    }

    [Fact]
    public void A_state_that_is_deleted_leaves_no_empty_directory_and_no_half_written_file()
    {
        using (var store = Open())
        {
            Directory.CreateDirectory(Path.Combine(_paths.Directory, "nodes"));
            File.WriteAllText(_paths.Snapshot + ".new", "cut");
            store.Delete();
        }

        Assert.False(Directory.Exists(_paths.Directory));
    }

    [Fact]
    public void Key_counts_are_read_back_from_the_snapshot_and_the_journal()
    {
        using (var store = Open())
        {
            store.SetCounts(new() { ["cache"] = 1 });
            store.Close();
            Assert.Equal(1, (int)Read().Counts["cache"]!);
            store.SetCounts(new() { ["cache"] = 2 });
        }

        Assert.Equal(2, (int)Read().Counts["cache"]!);
    }

    [Fact, Runs(Tier.Ci)]
    public void A_wrong_passphrase_is_refused_and_the_right_one_still_opens_the_state()
    {
        using (var store = Open(Samples.Salt, Samples.Passphrase))
            store.Put(Resource(1, "locked"));

        var error = Assert.Throws<CommandException>(() => Read("wrong"));
        Assert.Equal(ExitCodes.Usage, error.ExitCode);
        Assert.Contains("[wrong-passphrase]", error.Message, StringComparison.Ordinal);
        Assert.Equal(["locked"], Names(Read(Samples.Passphrase)));
        Assert.False(File.Exists(_paths.Key));
    }

    [Fact, Runs(Tier.Ci)]
    public void Adding_a_passphrase_reencrypts_the_state()
    {
        Fill();
        Open(Samples.Salt, Samples.Passphrase).Dispose();
        File.Delete(_paths.Key);

        Assert.Equal(["filled"], Names(Read(Samples.Passphrase)));
    }

    [Theory]
    [InlineData("../etc")]
    [InlineData("a/b")]
    [InlineData("")]
    [InlineData("-x")]
    public void A_stack_name_must_be_a_valid_file_name(string name)
    {
        var error = Assert.Throws<CommandException>(() => StatePaths.Of(_scratch.Path, name));
        Assert.Equal(ExitCodes.Usage, error.ExitCode);
    }

    [Fact, Runs(Tier.Ci)]
    public async Task A_concurrent_reader_sees_a_complete_state_or_none()
    {
        using var ended = new CancellationTokenSource();
        var others = Task.Run(() =>
        {
            for (var run = 0; run < 300; run++)
            {
                using var store = Open();
                store.Put(Resource(1, "there"));
                store.Close();
                store.Delete();
            }

            ended.Cancel();
        });
        while (!ended.IsCancellationRequested)
            Assert.True(Read().Resources.All(r => r.Key.Name == "there"));
        await others;
    }

    private static void InterlockedMax(ref int most, int value)
    {
        for (var seen = most; value > seen; seen = most)
            Interlocked.CompareExchange(ref most, value, seen);
    }

    private static ResourceState Command(string? input, string? echo) => Resource(1, "command") with
    {
        Inputs = input is null ? [] : new() { ["stdin"] = input },
        Outputs = echo is null ? [] : new() { ["stdin"] = echo },
    };

    private static ResourceState Resource(long number, string name) => new()
    {
        Number = number,
        Key = new("a:b:C", name),
        Status = ResourceStatus.Done,
        Id = $"id-{name}",
        Inputs = new() { ["text"] = "söme", ["list"] = new JsonArray(1, true) },
    };

    private static IEnumerable<string> Names(StackState state) => state.Resources.Select(r => r.Key.Name).Order(StringComparer.Ordinal);

    private void Fill()
    {
        using var store = Open();
        store.Put(Resource(1, "filled"));
        store.Close();
    }

    private StateStore Open(string? salt = null, string? passphrase = null) =>
        StateStore.Open(_paths, "test", salt, new(_ => passphrase));

    private StackState Read(string? passphrase = null) => new StateReader(_paths, "test", new(_ => passphrase)).Read().State;

    private void Edit(Action<JsonNode> edit)
    {
        var snapshot = JsonNode.Parse(File.ReadAllText(_paths.Snapshot))!;
        edit(snapshot);
        File.WriteAllText(_paths.Snapshot, snapshot.ToJsonString());
    }

    /// <summary>Asserts that reading and opening both fail with this error, and change no file.</summary>
    private CommandException AssertRefused(string facts, int exitCode)
    {
        var before = Files();
        Assert.Throws<CommandException>(() => Open());
        var error = Assert.Throws<CommandException>(() => Read());
        MessageAssert.Contains(facts, error.Message);
        Assert.DoesNotContain('\n', error.Message);
        Assert.Equal(exitCode, error.ExitCode);
        Assert.Equal(before, Files());
        return error;
    }

    private Dictionary<string, string> Files() => Directory.GetFiles(_paths.Directory)
        .Where(f => Path.GetExtension(f) is not (".lock" or ".pid")).ToDictionary(f => f, File.ReadAllText, StringComparer.Ordinal);
}

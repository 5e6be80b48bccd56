using System.Text;
using RedisInfra.Verification;

namespace RedisInfra.Backups.Tests;

/// <summary>The scanner keeps what its caller asks for, however the bytes arrive.</summary>
public sealed class CommandScannerTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(7)]
    [InlineData(1000)]
    public void A_clock_command_has_its_position_and_only_its_small_arguments(int chunkSize)
    {
        var longKey = new string('k', 1000);
        var fields = string.Join(' ', Enumerable.Range(0, 40));
        byte[][] commands =
        [
            Encode("SET HPERSIST value"), Encode($"hpersist hash FIELDS 41  {fields}"), Encode("MULTI"),
            Encode($"HSETEX {longKey} FIELDS 1 field value"), Encode("EXEC"),
        ];
        var found = new List<string>();
        var scanner = new CommandScanner(start: 500, ClockCommand.LimitOf, scanned =>
        {
            if (ClockCommand.Of(scanned) is { } command)
                found.Add($"{command.Position} {string.Join('|', command.Arguments.Select(Encoding.ASCII.GetString))}");
        });

        foreach (var chunk in commands.SelectMany(bytes => bytes).Chunk(chunkSize))
            scanner.Scan(chunk);

        long PositionOf(int index) => 500 + commands.Take(index).Sum(bytes => bytes.Length);
        Assert.Equal([$"{PositionOf(1)} hash|FIELDS|41||{fields.Replace(' ', '|')}", $"{PositionOf(3)} {longKey}"], found);
    }

    [Fact]
    public void A_huge_argument_takes_no_memory_beyond_the_limit()
    {
        var huge = new string('x', 4_000_000);
        var command = Encode($"set {huge} {huge}");
        var found = "";
        var scanner = new CommandScanner(start: 0, _ => new(Count: 1, BytesOfEach: 3), scanned =>
            found = $"{Encoding.ASCII.GetString(scanned.Name)} {scanned.KeptArguments} {Encoding.ASCII.GetString(scanned.Argument(0))}");

        var before = GC.GetAllocatedBytesForCurrentThread();
        scanner.Scan(command);

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 100_000);
        Assert.Equal("SET 1 xxx", found);
    }

    private static byte[] Encode(string command) => RawConnection.Encode(command.Split(' '));
}

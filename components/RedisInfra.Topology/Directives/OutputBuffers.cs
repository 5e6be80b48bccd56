using System.Collections.Immutable;
using System.Globalization;

namespace RedisInfra.Topology;

/// <summary>How much unread output each class of client may have before it is disconnected: Redis' <c>client-output-buffer-limit</c>.</summary>
internal sealed record OutputBuffers
{
    internal const string Name = "client-output-buffer-limit";

    // The client classes, with the names and in the order that CONFIG GET prints.
    private static readonly ImmutableArray<string> s_classes = ["normal", "slave", "pubsub"];

    private readonly ImmutableArray<string> _limits;

    private OutputBuffers(ImmutableArray<string> limits) => _limits = limits;

    /// <summary>Redis' default limits.</summary>
    internal static OutputBuffers Default { get; } = new(["0 0 0", "268435456 67108864 60", "33554432 8388608 60"]);

    /// <summary>Formats the limits for replicas as <c>HARD SOFT SECONDS</c>. The soft limit is half of the hard limit, for 60 seconds.</summary>
    public static string ReplicaLimits(MemorySize hard) => string.Create(CultureInfo.InvariantCulture, $"{hard.Bytes} {hard.Bytes / 2} 60");

    /// <summary>Returns these limits with the given buffer for replicas.</summary>
    internal OutputBuffers ForReplicas(MemorySize hard) => new(_limits.SetItem(s_classes.IndexOf("slave"), ReplicaLimits(hard)));

    /// <summary>Splits the limits that <c>CONFIG GET</c> prints into one text for each class.</summary>
    internal static IEnumerable<string> ClassesOf(string limits) => limits.Split(' ').Chunk(4).Select(words => string.Join(' ', words));

    internal static bool NamesReplicas(string text) => text.Split(' ').Any(word => word is "replica" or "slave");

    /// <summary>Returns the defaults, overridden by the limits in the text. Returns null if the text is empty, is invalid, or changes the limits for replicas.</summary>
    internal static OutputBuffers? Parse(string text)
    {
        var limits = Default._limits;
        foreach (var words in text.Split(' ', StringSplitOptions.RemoveEmptyEntries).Chunk(4))
        {
            if (words is not ["normal" or "pubsub" or "replica" or "slave", var hard, var soft, var time]
                || SizeText.Parse(hard, isDirective: true) is not { } hardLimit
                || SizeText.Parse(soft, isDirective: true) is not { } softLimit
                || !int.TryParse(time, NumberStyles.None, CultureInfo.InvariantCulture, out var seconds))
            {
                return null;
            }

            var classLimits = string.Create(CultureInfo.InvariantCulture, $"{hardLimit.Bytes} {softLimit.Bytes} {seconds}");
            var isForReplicas = NamesReplicas(words[0]);
            var index = s_classes.IndexOf(isForReplicas ? "slave" : words[0]);
            if (isForReplicas && classLimits != Default._limits[index])
                return null;
            limits = limits.SetItem(index, classLimits);
        }

        // This compares references, so it is true only if the loop did not run.
        return limits == Default._limits ? null : new(limits);
    }

    /// <summary>Formats the limits as <c>CONFIG GET</c> prints them.</summary>
    public override string ToString() => string.Join(' ', s_classes.Zip(_limits, (name, limit) => $"{name} {limit}"));
}

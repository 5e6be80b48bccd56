using static RedisInfra.DayTwo.Figures;

namespace RedisInfra.DayTwo;

/// <summary>Finds the error replies of the last hour, from the history of the nodes' counters.</summary>
internal static class ErrorFindings
{
    // Our own checks cause a few errors of some kinds in a period.
    private const int RepeatedNow = 5;
    private const int RepeatedInPeriod = 20;

    // A library may try some commands that the server lacks, whenever it connects.
    private const int ErrorsOfHandshake = 3;
    private const double LargeShare = 0.05;
    private const int ManyPerSecond = 10;

    // `status` sends one script during the observation.
    private const double RateOfProbe = 0.5;
    private const int MaxCommands = 3;

    public static IEnumerable<Finding> Find(FindingContext context) =>
        from period in context.Evidence.Counters
        from error in period.Errors
        let meaning = ErrorMeaning.Of(error.Key)
        where meaning is not null && IsIncident(context, period, error.Value, meaning)
        group period by (Word: error.Key, Meaning: meaning) into same
        select Describe(context, same.Key.Word, same.Key.Meaning, context.Latest(same, period => period.To));

    private static bool IsIncident(FindingContext context, CounterPeriod period, long count, ErrorMeaning meaning)
    {
        var isNeverOurs = meaning is { ComesWithDisturbance: false, IsRoutine: false };
        if (count < (period.IsObserved || isNeverOurs ? RepeatedNow : RepeatedInPeriod))
            return false;
        if (meaning.ComesWithDisturbance && period is { IsDisturbed: true, IsObserved: false })
            return false;
        if (isNeverOurs)
            return true;

        // Probes, sentinels and handshakes send none of the commands that are counted here.
        var hitsApplications = CommandsOf(context, period.Node, meaning).Sum(command => command.Value) >= count / 2;
        if (!meaning.IsRoutine)
            return hitsApplications || period.IsObserved;
        var mayBeUnknownCommands = meaning.IsOfExecution && count > Math.Max(RepeatedInPeriod, ErrorsOfHandshake * period.Connections);
        var isFrequent = count >= ManyPerSecond * period.Seconds && IsBeyondRoutine(period, count);
        var isLarge = isFrequent || IsLargeShare(context, period, count, meaning);
        return isLarge && (hitsApplications || mayBeUnknownCommands);
    }

    // Healthy clients lower the errors' share of all commands, so their share of one command counts too.
    private static bool IsLargeShare(FindingContext context, CounterPeriod period, long count, ErrorMeaning meaning) =>
        count >= LargeShare * period.Commands || (IsBeyondRoutine(period, count) && HasFailingCommand(context, period.Node, meaning));

    private static bool IsBeyondRoutine(CounterPeriod period, long count) =>
        count > ErrorsOfHandshake * period.Connections && (period.IsObserved || !period.IsDisturbed);

    private static bool HasFailingCommand(FindingContext context, string node, ErrorMeaning meaning) =>
        CommandsOf(context, node, meaning).Any(command => context.ActivityOf(node)!.FailingCommands.Contains(command.Key));

    private static Finding Describe(FindingContext context, string word, ErrorMeaning meaning, List<CounterPeriod> periods)
    {
        var last = periods[^1];
        var nodes = periods.Select(period => period.Node).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal).ToList();

        // The server does not count a command's failures by their error, so those of a later error would get the blame.
        bool IsOtherError(KeyValuePair<string, long> error) => error.Key != word && error.Value >= RepeatedNow;
        var hasLaterError = !last.IsObserved && context.ActivityOf(last.Node)?.Errors.Any(IsOtherError) == true;
        var commands = hasLaterError ? [] : CommandsOf(context, last.Node, meaning).Take(MaxCommands).ToList();
        var count = periods.Sum(period => period.Errors[word]);
        var isMostlyOneCommand = commands.Exists(command => command.Value >= Math.Max(RepeatedInPeriod, count / 2));

        var isLarge = periods.Exists(period => IsLargeShare(context, period, period.Errors[word], meaning));

        // Libraries retry after the other routine errors, so the server cannot tell whether an application saw them.
        var isNeverRetried = word is "NOSCRIPT" && last.IsObserved && IsScriptNeverSent(context.ActivityOf(last.Node));
        var hasFailed = !meaning.IsRoutine || isNeverRetried || (word is "ERR" && isMostlyOneCommand && isLarge);
        var summary = $"{string.Join(", ", nodes)} answered {Number(count)} commands with {word}";
        return new(hasFailed ? Severity.Critical : Severity.Warning, "commands-rejected", summary)
        {
            Evidence =
            [
                Span(periods[0].From, last),
                .. commands.Select(command => $"{command.Key} has failed {Number(command.Value)} times since {last.Node} started"),
                .. commands.SelectMany(command => DescribeSenders(context, last.Node, command.Key)).Take(MaxCommands),
            ],
            Advice = meaning.Advice,
            Next = context.Ask(last.Node, "INFO errorstats commandstats"),
            LastSeen = last.To,
            Harm = Harm.Failures,
            Node = nodes is [var only] ? only : null,
            Key = word,
            Symptom = meaning.Symptom,
            Explains = other => other.Key is "EXECABORT",
        };
    }

    private static IEnumerable<KeyValuePair<string, long>> CommandsOf(FindingContext context, string node, ErrorMeaning meaning)
    {
        if (context.ActivityOf(node) is not { } activity)
            return [];
        var calls = meaning.IsOfExecution ? activity.FailedCalls : activity.RejectedCalls;
        return calls.Where(command => command.Value >= RepeatedNow).OrderByDescending(command => command.Value);
    }

    private static bool IsScriptNeverSent(NodeActivity? node) =>
        node?.FailingCommands.Contains("EVALSHA") == true
        && node.CommandRates.GetValueOrDefault("EVAL") <= RateOfProbe
        && !node.CommandRates.ContainsKey("SCRIPT LOAD");

    private static IEnumerable<string> DescribeSenders(FindingContext context, string node, string command) =>
        context.SendersOf(node, command).Select(client => $"{client.Description} last sent {command}");
}

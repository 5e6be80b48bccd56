using System.CommandLine;
using System.Globalization;
using System.Text.Json.Nodes;
using RedisInfra.Cli.Rendering;
using RedisInfra.Engine;
using RedisInfra.Operations;
using RedisInfra.Topology;
using Spectre.Console;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra promote</c>: checks that one stack's proof is valid for another stack.</summary>
internal static class PromoteCommand
{
    private const int DefaultHours = 24;

    private const int MaxHours = 24 * 365;

    public static Command Create(Services services)
    {
        var common = new CommonOptions();
        var from = new Option<string>("--from") { Description = "The stack that was verified", HelpName = "NAME", Required = true };
        var to = new Option<string>("--to") { Description = "The stack to deploy next", HelpName = "NAME", Required = true };
        var proof = new Option<string>("--proof") { Description = "The file written by `up --proof` or `verify --proof`", HelpName = "FILE", Required = true };
        var age = new Option<double>("--max-age")
        {
            Description = "The proof's maximum age, in hours or with a unit, such as 90m or 7d",
            HelpName = "HOURS",
            DefaultValueFactory = _ => DefaultHours,
            CustomParser = result =>
            {
                var text = result.Tokens[0].Value;
                if (!double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var hours))
                    hours = DurationText.Parse(text, TimeSpan.FromHours(MaxHours))?.TotalHours ?? 0;
                if (hours is not (> 0 and <= MaxHours))
                    result.AddError($"--max-age {text}: must be a number of hours, more than 0 and up to {MaxHours}, or a duration such as 90m or 7d");
                return hours;
            },
        };
        var json = new Option<bool>("--json") { Description = "Print JSON" };
        var command = new Command("promote", "Check that one stack's signed verification report (proof) also covers the stack to deploy next. Exit 2 if it does not") { from, to, proof, age, json };
        common.AddDirectoryTo(command);
        command.SetAction(async (parsed, stop) =>
        {
            var session = new Session(services, common.FindProject(parsed, services), parsed.GetValue(to)!, []);
            var file = services.PathOf(parsed.GetValue(proof)!);
            var promotion = await new StackProofs(session).EvaluateAsync(file, parsed.GetValue(from)!, TimeSpan.FromHours(parsed.GetValue(age)), stop);
            if (parsed.GetValue(json))
                services.Terminal.Out.WriteLine(RunJson.Text(Json(session.Stack, promotion)));
            else
                Write(session, promotion);
            return promotion.Refusals.IsEmpty ? ExitCodes.Done : ExitCodes.Usage;
        });
        return command;
    }

    private static void Write(Session session, StackPromotion promotion)
    {
        foreach (var (deployment, differences) in promotion.Differences.Where(d => !d.Value.IsEmpty))
        {
            session.Console.Write(new Text($"{deployment}\n"));
            session.Console.Write(FactGrid.Of(differences.Select(difference => (difference.Path, Describe(difference)))));
        }

        foreach (var refusal in promotion.Refusals)
            session.Error(refusal);
        if (!promotion.Refusals.IsEmpty)
        {
            session.Error($"this proof isn't valid for stack '{session.Stack}'");
            return;
        }

        var proof = promotion.Proof;
        var shortCommit = proof.Commit[..Math.Min(proof.Commit.Length, 12)];
        session.Services.Terminal.Out.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"The proof from '{proof.Stack}' ({proof.At:u}, commit {shortCommit}) is valid for '{session.Stack}'. Next: redisinfra up --stack {session.Stack}"));
    }

    private static string Describe(Difference difference)
    {
        var change = $"{difference.From ?? "default"} → {difference.To ?? "default"}";
        return difference.IsProven ? change : $"{change} (not proven)";
    }

    private static JsonObject Json(string stack, StackPromotion promotion) => new()
    {
        ["schema"] = 1,
        ["from"] = promotion.Proof.Stack,
        ["to"] = stack,
        ["holds"] = promotion.Refusals.IsEmpty,
        ["refusals"] = new JsonArray([.. promotion.Refusals.Select(r => JsonValue.Create(r))]),
        ["differences"] = new JsonArray([.. promotion.Differences.SelectMany(d => d.Value.Select(difference => Json(d.Key, difference)))]),
    };

    private static JsonObject Json(string deployment, Difference difference) => new()
    {
        ["deployment"] = deployment,
        ["path"] = difference.Path,
        ["from"] = difference.From,
        ["to"] = difference.To,
        ["proven"] = difference.IsProven,
    };
}

using System.Collections.Immutable;
using Pulumi;
using Pulumi.Command.Local;
using Pulumi.Random;

namespace RedisInfra.PulumiSample;

/// <summary>Each method registers the resources of one test and returns the stack's outputs.</summary>
internal static class Scenarios
{
    public static IDictionary<string, object?> Graph()
    {
        Log.Info("an info message");
        Log.Warn("a warning message");
        var provider = new Pulumi.Command.Provider("explicit");
        var group = new ComponentResource("sample:index:Group", "group", new ComponentResourceOptions { Providers = { provider }, Protect = true });
        var inner = new ComponentResource("sample:index:Group", "inner", new ComponentResourceOptions { Parent = group });
        var first = new Command("first", new() { Create = "echo hello" }, new() { Parent = inner });
        var password = new RandomPassword("password", new() { Length = 20, Special = false });
        var imported = new RandomPassword("imported", new() { Length = 14 }, new() { ImportId = "older-password" });
        var second = new Command("second", new()
        {
            Create = "echo \"$0 $PWD $FIRST ${#PASSWORD} $(cat)\"",
            Interpreter = { "bash", "-c" },
            Dir = "/usr",
            Stdin = "input",
            Environment = { ["PLAIN"] = "visible", ["FIRST"] = first.Stdout, ["PASSWORD"] = password.Result },
        });
        _ = new Command("last", new() { Create = "echo hidden" }, new()
        {
            DependsOn = { group },
            RetainOnDelete = true,
            DeletedWith = second,
            AdditionalSecretOutputs = { "stdout" },
            CustomTimeouts = new() { Create = TimeSpan.FromMinutes(2) },
        });
        var invoked = Deployment.Instance.Invoke<ImmutableDictionary<string, object>>(
            "command:local:run", new DictionaryInvokeArgs(ImmutableDictionary<string, object?>.Empty.Add("command", Output.Format($"echo invoked {first.Stdout}"))));
        return new Dictionary<string, object?>
        {
            ["second"] = second.Stdout,
            ["password"] = password.Result,
            ["imported"] = imported.Result,
            ["invoked"] = invoked.Apply(result => result["stdout"]),
        };
    }

    /// <summary>Every command appends what it does to a file that is named after its resource.</summary>
    public static IDictionary<string, object?> Changes(bool changed)
    {
        var version = changed ? "2" : "1";
        CommandArgs Args(string file, string value) => new()
        {
            Create = $"echo \"create $V ${{PULUMI_COMMAND_STDOUT-}}\" >>{file}; echo out$V",
            Delete = $"echo \"delete $V ${{PULUMI_COMMAND_STDOUT-}}\" >>{file}",
            Environment = { ["V"] = value },
        };

        var (updated, triggered, deletedFirst) = (Args("updated", version), Args("triggered", version), Args("deleted-first", version));
        (updated.Update, updated.AddPreviousOutputInEnv) = ("echo \"update $V ${PULUMI_COMMAND_STDOUT-}\" >>updated", false);
        triggered.Triggers = new object[] { version };
        _ = new Command("fallback", Args("fallback", version));
        _ = new Command("updated", updated);
        _ = new Command("triggered", triggered);
        _ = new Command("deleted-first", deletedFirst, new() { ReplaceOnChanges = { "environment" }, DeleteBeforeReplace = true });
        _ = new Command("ignored", Args("ignored", version), new() { IgnoreChanges = { "environment" } });
        _ = new Command($"renamed{version}", Args("renamed", "1"), changed ? new() { Aliases = { new Alias { Name = "renamed1" } } } : null);
        return new Dictionary<string, object?>();
    }

    public static IDictionary<string, object?> Chain(string command)
    {
        var first = new Command("first", new() { Create = command });
        return new Dictionary<string, object?> { ["second"] = new Command("second", new() { Create = "touch second" }, new() { DependsOn = { first } }).Stdout };
    }

    public static IDictionary<string, object?> LoggedError()
    {
        Log.Error("an error message");
        return new Dictionary<string, object?>();
    }
}

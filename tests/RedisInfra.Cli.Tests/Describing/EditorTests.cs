namespace RedisInfra.Cli.Tests.Describing;

/// <summary>Diagnostics and completion in an editor that uses the stack file schema.</summary>
public sealed class EditorTests : IDisposable
{
    private readonly Scratch _scratch = new();

    public EditorTests() => File.Copy(Repository.Path("redisinfra.schema.json"), _scratch["redisinfra.schema.json"]);

    public void Dispose() => _scratch.Dispose();

    [Fact, Runs(Tier.Ci, "npm")]
    public async Task A_typo_is_marked_and_a_key_completed()
    {
        using var server = await LanguageServer.StartAsync();

        Assert.Empty(await server.DiagnosticsAsync(Write("sound", "platform: { kind: docker }")));
        Assert.Equal(["memroy: Property memroy is not allowed."], await server.DiagnosticsAsync(Write("key", "memroy: { limit: 1Gi }")));
        Assert.Equal(["imge: Property imge is not allowed."], await server.DiagnosticsAsync(Write("of-kind", "platform: { kind: docker, imge: redis }")));
        Assert.Equal(
            ["sentinal: Value is not accepted. Valid values: \"cluster\", \"replication\", \"sentinel\", \"standalone\"."],
            await server.DiagnosticsAsync(Write("kind", "topology: { kind: sentinal }")));

        var open = Write("open", "memory:\n        po");
        await server.DiagnosticsAsync(open);
        Assert.Contains("policy", await server.CompletionsAsync(open, line: 5));
        open = Write("value", "memory:\n        policy: ");
        await server.DiagnosticsAsync(open);
        Assert.Contains("allkeys-lru", await server.CompletionsAsync(open, line: 5));
    }

    private string Write(string stack, string setting) => _scratch.Write($"Pulumi.{stack}.yaml", $"""
        # yaml-language-server: $schema=redisinfra.schema.json
        config:
          redisinfra:deployments:
            cache:
              {setting}
        """);
}

namespace RedisInfra.Docker.Tests;

/// <summary>A stack of one deployment of containers, <c>cache</c>, that a test changes, and its thousand keys.</summary>
internal static class ChangedStack
{
    public const string Redis8 = "redisinfra-test/redis:8.0";
    public const string Stack = "change";
    private const string Fill = "EVAL \"for i = 1, 1000 do redis.call('SET', '{x}' .. i, i) end\" 1 {x}";

    public static string With(string topology, string setting, string? image = null) => $$"""
        config:
          redisinfra:deployments:
            cache:
              topology: {{topology}}
              platform: { kind: docker, image: "{{image ?? TestImage.Name}}" }
              memory: { limit: 128Mi }
              failover: { downAfter: 2s, nodeTimeout: 2s }
              {{setting}}
        """;

    public static string StartedAt(params string[] nodes) => Engine.Do(["inspect", "--format", "{{.Id}} {{.State.StartedAt}}", .. nodes.Select(n => $"change-{n}")]);

    public static void Fills(string node) => Ask(node, Fill);

    public static void HaveAll(params string[] nodes) => HaveAll(6379, nodes);

    public static void HaveAll(int port, params string[] nodes) => Assert.All(nodes, node => Assert.Equal("1000", Ask(node, "DBSIZE", port)));

    public static string Ask(string node, string command, int port = 6379) => Engine.Redis($"change-{node}", node, [command], port).Last();
}

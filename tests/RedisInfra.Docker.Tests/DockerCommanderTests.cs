using System.Net;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Text.Json.Nodes;

namespace RedisInfra.Docker.Tests;

/// <summary>The web UI, through its own API.</summary>
public sealed class DockerCommanderTests
{
    private const string Image = "redisinfra-test/commander:0.9";

    [Fact, Runs(Tier.Thorough, Needs.Docker, Image)]
    public async Task The_web_UI_shows_the_servers_only_after_login()
    {
        await using var stack = new DockerStack();
        var (project, reservation) = (stack.Project, stack.Reservation);
        project.WriteStack($$"""
            config:
              redisinfra:defaults:
                platform: { kind: docker, image: "{{TestImage.Name}}", uiImage: "{{Image}}" }
              redisinfra:deployments:
                sessions:
                  topology: { kind: sentinel, replicas: 1 }
                  platform: { subnet: {{reservation.Subnet(0)}} }
                  monitoring: { ui: { enabled: true, port: {{reservation.Port(0)}} } }
                  tls: { enabled: true, clientCertificates: required }
                events:
                  topology: { kind: cluster, replicasPerShard: 0 }
                  platform: { subnet: {{reservation.Subnet(1)}} }
                  monitoring: { ui: { enabled: true, port: {{reservation.Port(1)}} } }
            """);
        await project.Up();
        foreach (var (deployment, port) in new[] { ("sessions", reservation.Port(0)), ("events", reservation.Port(1)) })
        {
            using var client = new HttpClient { BaseAddress = new Uri($"http://127.0.0.1:{port}") };
            var container = stack.Container($"{deployment}-ui");
            await Poll.UntilAsync(60, () => Answers(client), () => Task.FromResult(DockerDaemon.Logs(container)));
            Assert.Equal(HttpStatusCode.Unauthorized, (await client.GetAsync("/apiv2/server/info")).StatusCode);

            var password = (string)(await project.Outputs())["deployments"]![deployment]!["password"]!;
            Assert.DoesNotContain(password, DockerDaemon.Do("inspect", container), StringComparison.Ordinal);
            var response = await client.PostAsJsonAsync("/signin", new { username = "default", password });
            var login = await response.Content.ReadFromJsonAsync<JsonNode>();
            client.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", (string)login!["bearerToken"]!);
            Assert.Contains("Redis version", await client.GetStringAsync("/apiv2/server/info"), StringComparison.Ordinal);
        }
    }

    private static async Task<bool> Answers(HttpClient client)
    {
        try
        {
            return (await client.GetAsync("/")).IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }
}

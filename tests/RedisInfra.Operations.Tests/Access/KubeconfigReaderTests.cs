using System.Text;
using k8s;

namespace RedisInfra.Operations.Tests;

public sealed class KubeconfigReaderTests
{
    private const string EveryField = """
        apiVersion: v1
        kind: Config
        current-context: prod
        preferences: { colors: true }
        unknown: &shared { server: "https://cluster.example:6443", tls-server-name: api }
        clusters:
          - name: 1234
            cluster:
              <<: *shared
              certificate-authority: ca.crt
              certificate-authority-data: Y2E=
              insecure-skip-tls-verify: true
              extensions: [{ name: client.authentication.k8s.io/exec, extension: { port: 443, text: "443", on: true } }]
        contexts: [{ name: prod, context: { cluster: 1234, user: ops, namespace: shop } }]
        users:
          - name: ops
            user:
              token: 0123
              client-certificate: ops.crt
              client-key-data: a2V5
              as: other
              as-groups: [admins]
              auth-provider: { name: oidc, config: { client-id: 7 } }
              exec:
                apiVersion: client.authentication.k8s.io/v1
                command: kubelogin
                args: [get-token, 1.10, true]
                env: [{ name: DEPTH, value: 2 }]
                provideClusterInfo: true
        """;

    [Theory]
    [InlineData(EveryField)]
    [InlineData("""{"current-context":"a","clusters":null,"users":[{"name":"a","user":{"exec":{"env":null}}}]}""")]
    [InlineData("\uFEFFcurrent-context: a")]
    [InlineData("")]
    public void A_kubeconfig_is_read_as_the_client_library_reads_it(string text)
    {
        using var stream = new MemoryStream(Encoding.UTF8.GetBytes(text));
        var expected = KubernetesClientConfiguration.LoadKubeConfig(stream) ?? new();

        Assert.Equal(KubernetesJson.Serialize(expected), KubernetesJson.Serialize(KubeconfigReader.Parse(text)));
    }
}

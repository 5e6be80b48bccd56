namespace RedisInfra.Kubernetes.Tests;

public sealed partial class AccessChangeTests
{
    private const string FirstPassword = "vault-password-version-1";

    /// <summary>The client keeps <see cref="FirstPassword"/>, so the later steps show that it outlasts their updates.</summary>
    private static async Task RotateSuppliedPasswordAsync(AccessStack stack, TestClient client)
    {
        const string Second = "vault-password-version-2";
        Assert.Equal(FirstPassword, client.Password);
        stack.Auth["password"] = Second;

        var report = await WithoutLossAsync(client, async () =>
            MessageAssert.Contains("data: the previous password of user default ... [previous-password]", (await stack.UpAsync("--skip-preview")).Output));

        Assert.True(report.Acknowledged > 0);
        foreach (var pod in new[] { "data-node-0", "data-node-1", "data-sentinel-0" })
        {
            foreach (var password in new[] { FirstPassword, Second })
                Assert.Equal("OK", await stack.Data.Namespace.RedisCliAsync(pod, "AUTH", "default", password));
        }
    }
}

using Azure.Core;
using Azure.Identity;

namespace RedisInfra.Operations.Tests;

/// <summary>Uses fakes only, because the SDK's own sources contact the machine's metadata service.</summary>
public sealed class AzureCredentialsTests
{
    private static readonly TokenCredential s_caller = Giving("caller");
    private static readonly TokenCredential s_machine = Giving("machine");

    [Fact]
    public void A_failing_managed_identity_does_not_hide_the_callers_login() =>
        Assert.Equal("caller", TokenOf(s_caller, Throwing(new AuthenticationFailedException("no metadata service"))));

    [Fact]
    public void Without_a_login_the_machines_identity_is_used() =>
        Assert.Equal("machine", TokenOf(Throwing(new CredentialUnavailableException("not signed in")), s_machine));

    [Fact]
    public void A_rejected_login_is_not_replaced_by_another_identity() => Assert.Throws<AuthenticationFailedException>(
        () => TokenOf(Throwing(new AuthenticationFailedException("wrong secret")), s_machine));

    [Fact]
    public void The_users_selection_wins() => Assert.Equal("machine", TokenOf(s_caller, s_machine, "ManagedIdentityCredential"));

    private static string TokenOf(TokenCredential ofCaller, TokenCredential ofSdk, string? selection = null) =>
        AzureCredentials.Combine(ofCaller, ofSdk, selection).GetToken(new(["scope"]), CancellationToken.None).Token;

    private static TokenCredential Giving(string token) => DelegatedTokenCredential.Create((_, _) => new(token, DateTimeOffset.MaxValue));

    private static TokenCredential Throwing(Exception failure) => DelegatedTokenCredential.Create((_, _) => throw failure);
}

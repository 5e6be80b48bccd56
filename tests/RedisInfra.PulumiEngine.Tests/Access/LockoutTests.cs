using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using RedisInfra.Components.Tests;
using RedisInfra.Docker.Tests;

namespace RedisInfra.PulumiEngine.Tests;

/// <summary>Applies each kind of change to <c>auth</c> and <c>tls</c> beside a writer, and compares its fate with the preview.</summary>
public sealed class LockoutTests
{
    private const string Sentinel = "{ kind: sentinel, replicas: 1, sentinels: 3 }";

    private enum Fate
    {
        Unaffected,

        /// <summary>The open connection still writes, but a new one cannot.</summary>
        CannotReconnect,

        CutOff,
    }

    [Fact, Runs(Tier.Ci, Needs.Redis, Needs.Isolation)]
    public Task The_preview_names_the_users_that_a_change_to_auth_cuts_off() => ChangeAuthAsync(EngineStack.Embedded);

    [Fact, Runs(Tier.Thorough, Needs.Pulumi, Needs.Isolation)]
    public Task The_preview_of_Pulumi_names_the_users_that_a_change_to_auth_cuts_off() => ChangeAuthAsync(EngineStack.Pulumi);

    [Theory, Runs(Tier.Thorough, Needs.Pulumi, Needs.Isolation)]
    [InlineData(EngineStack.Embedded)]
    [InlineData(EngineStack.Pulumi)]
    public async Task The_preview_names_the_clients_and_the_sentinels_that_a_change_to_tls_affects(string engine)
    {
        static string File(string tls) =>
            LocalCache.StackFile(Sentinel, $"tls: {{ {tls} }}", $"auth: {{ password: {Password(1)} }}");
        await using var stack = await EngineStack.Init(engine, File("enabled: true"));
        await stack.Deploy(File("enabled: true"));
        string Secret(string name) => System.IO.File.ReadAllText(stack.Project.DeploymentPath("cache", $"form/secrets/{name}"));
        Writer Client(string? authority = null, SslProtocols protocols = default, bool hasCertificate = false) => new("default", Password(1))
        {
            Authority = authority ?? Secret("ca.crt"),
            Protocols = protocols,
            Certificate = hasCertificate ? X509Certificate2.CreateFromPem(Secret("tls.crt"), Secret("tls.key")) : null,
        };

        var firstBundle = Secret("ca.crt");
        await ChangeAsync(stack, File("enabled: true, rotation: 1"), Client(), Fate.Unaffected);
        await ChangeAsync(stack, File("enabled: true, rotation: 2"), Client(firstBundle), Fate.CannotReconnect);

        const string Files = "enabled: true, issuer: files, files: { certificate: own.crt, key: own.key, authority: own-ca.crt }";
        using var authority = new TestAuthority(stack.Project.Root);
        authority.Issue("own", days: 100, "127.0.0.1", "localhost");
        await ChangeAsync(stack, File(Files), Client(), Fate.CannotReconnect, needsConsent: true);
        authority.Issue("own", days: 200, "127.0.0.1", "localhost");
        await ChangeAsync(stack, File(Files), Client(), Fate.Unaffected);

        const string Newest = $"{Files}, minimumVersion: 1.3";
        await ChangeAsync(stack, File(Newest), Client(protocols: SslProtocols.Tls12), Fate.CannotReconnect, needsConsent: true);
        await ChangeAsync(stack, File($"{Newest}, clientCertificates: required"), Client(), Fate.CannotReconnect, needsConsent: true);
        await ChangeAsync(stack, File(Files), Client(hasCertificate: true), Fate.Unaffected);
        await ChangeAsync(stack, File("enabled: false"), Client(), Fate.CutOff, needsConsent: true);
    }

    [Theory, Runs(Tier.Thorough, Needs.Pulumi, Needs.Docker, InParallel = true)]
    [InlineData(EngineStack.Embedded)]
    [InlineData(EngineStack.Pulumi)]
    public async Task A_supplied_password_rotates_on_Docker(string engine)
    {
        static string File(int password, string more = "") => DockerCache.StackFile(
            LocalCache.Standalone,
            $"auth: {{ users: {{ shop: {{ keys: ['shop:*'], password: {Password(password)}{more} }} }} }}");
        var name = $"r{RandomNumberGenerator.GetHexString(6, lowercase: true)}";
        await using var stack = await EngineStack.Init(engine, File(1), name);
        try
        {
            await stack.Deploy(File(1));
            var uri = new Uri((string)(await stack.Outputs())["deployments"]!["cache"]!["uri"]!);
            Writer Application() => new("shop", Password(1), uri.Host, uri.Port);
            await ChangeAsync(stack, File(2), Application(), Fate.Unaffected);
            await stack.AssertNoChanges(File(2));
            await ChangeAsync(stack, File(2, ", acceptFormer: false"), Application(), Fate.CutOff);
        }
        finally
        {
            DockerDaemon.RemoveStack(name);
        }
    }

    [Fact, Runs(Tier.Thorough, Needs.Pulumi, Needs.Isolation)]
    public async Task A_password_that_a_program_supplies_rotates()
    {
        await using var stack = await SampleProgram.Sample(SampleProgram.Config($"password: {Password(1)}"));
        await stack.Up("--skip-preview");
        using var writer = new Writer("default", Password(1));
        await writer.StartAsync();

        stack.WriteStack(SampleProgram.Config($"password: {Password(2)}"));
        await stack.UpWithPlan();
        await stack.Up("--skip-preview", "--expect-no-changes");
        Assert.Equal(Fate.Unaffected, await FateOfAsync(writer));

        stack.WriteStack(SampleProgram.Config($"password: {Password(3)}"));
        MessageAssert.Contains($"user default ... [clients-cut-off] ... {Writer.Name}", Unwrapped((await stack.Up()).Output));
        Assert.Equal(Fate.CannotReconnect, await FateOfAsync(writer));
    }

    private static async Task ChangeAuthAsync(string engine)
    {
        static string File(string auth) => LocalCache.StackFile(LocalCache.Standalone, $"auth: {{ {auth} }}");
        static string Shop(int password, string more = "", string keys = "shop:*") =>
            File($"users: {{ shop: {{ keys: ['{keys}'], password: {Password(password)}, {more} }} }}");
        static Writer AsShop(int password) => new("shop", Password(password));
        await using var stack = await EngineStack.Init(engine, Shop(1));
        await stack.Deploy(Shop(1));

        // The replaced password outlasts other updates, and ends with the next one.
        await ChangeAsync(stack, Shop(2), AsShop(1), Fate.Unaffected);
        await stack.AssertNoChanges(Shop(2));
        await ChangeAsync(stack, Shop(2, keys: "sh*"), AsShop(1), Fate.Unaffected);
        await ChangeAsync(stack, Shop(3, keys: "sh*"), AsShop(1), Fate.CannotReconnect);

        // A vault's pair, and a leak.
        await ChangeAsync(stack, Shop(5, $"previousPassword: {Password(4)}"), AsShop(2), Fate.CannotReconnect);
        await ChangeAsync(stack, Shop(6, "acceptFormer: false"), AsShop(4), Fate.CutOff);

        await ChangeAsync(stack, Shop(6, "commands: read"), AsShop(6), Fate.CutOff);
        await ChangeAsync(stack, Shop(6), new("shop", Password(6)) { Command = "STRLEN shop:count" }, Fate.Unaffected);
        await ChangeAsync(stack, Shop(6, keys: "shop:cart:*"), AsShop(6), Fate.CutOff);
        await ChangeAsync(stack, File(""), new("shop", Password(6)) { Command = "INCR shop:cart:1" }, Fate.CutOff, needsConsent: true);

        var generated = (string)(await stack.Outputs())["deployments"]!["cache"]!["password"]!;
        var supplied = $"password: {Password(7)}";
        await ChangeAsync(stack, File(supplied), new("default", generated), Fate.Unaffected);
        await ChangeAsync(stack, File($"{supplied}, acceptFormer: false"), new("default", generated), Fate.CutOff);
        await stack.Project.RedisCli("cache-node-0", "cache", "ACL", "SETUSER", "manual", "on", $">{Password(8)}", "~*", "+@all");
        await ChangeAsync(stack, File($"{supplied}, rotation: 1"), new("manual", Password(8)), Fate.CutOff);
        await ChangeAsync(
            stack,
            File($"{supplied}, rotation: 1, disabledCommands: [append]"),
            new("default", Password(7)) { Command = "APPEND log x" },
            Fate.CutOff);
        await ChangeAsync(stack, File("enabled: false"), new("default", Password(7)), Fate.CutOff, needsConsent: true);
        await ChangeAsync(stack, File(""), new("default", password: null), Fate.CutOff, needsConsent: true);
    }

    private static async Task ChangeAsync(EngineStack stack, string file, Writer writer, Fate expected, bool needsConsent = false)
    {
        using var disposed = writer;
        await writer.StartAsync();
        if (needsConsent)
            file += (await stack.Up(file)).ConfirmationLines();
        var sentinels = SentinelsOf(stack.Project);
        var preview = await stack.Preview(file);
        var text = Unwrapped(preview.Output);
        await stack.Deploy(file);

        var fate = await FateOfAsync(writer);
        Assert.True(fate == expected, $"the writer is {fate} after\n{file}\n{preview}");
        var namesWriter = text.Contains($"{Writer.Name} (user {writer.User}, at ", StringComparison.Ordinal);
        var warns = text.Contains("[clients-cut-off]", StringComparison.Ordinal);
        var promises = text.Contains("are not affected", StringComparison.Ordinal);
        var isHarmed = fate != Fate.Unaffected;
        Assert.True((namesWriter, warns, promises) == (isHarmed, isHarmed, !isHarmed), $"the writer is {fate} after\n{file}\n{preview}");

        var restarts = sentinels.Except(SentinelsOf(stack.Project)).Any();
        var predictsRestarts = text.Contains("cache-sentinel-2 restart ", StringComparison.Ordinal);
        Assert.True(restarts == predictsRestarts, $"sentinels restart: {restarts}\n{file}\n{preview}");
    }

    private static async Task<Fate> FateOfAsync(Writer writer) =>
        (await writer.WritesOnOpenConnectionAsync(), await writer.WritesOnNewConnectionAsync()) switch
        {
            (true, true) => Fate.Unaffected,
            (true, false) => Fate.CannotReconnect,
            _ => Fate.CutOff,
        };

    private static List<int> SentinelsOf(TestProject project) => [.. project.ServerIds().Except(project.DataServerIds())];

    private static string Password(int version) => $"vault-password-version-{version}";

    private static string Unwrapped(string output) => string.Join(' ', output.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries));
}

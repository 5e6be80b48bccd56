using RedisInfra.Engine.Secrets;
using RedisInfra.Stacks;

namespace RedisInfra.Cli.Tests.Project;

/// <summary>Reading a stack file: its values, its secrets, the project's defaults, and the errors for invalid files.</summary>
public sealed class StackFileTests : IDisposable
{
    private readonly Scratch _scratch = new();

    public StackFileTests() => _scratch.Write("Pulumi.yaml", "name: redisinfra\nruntime: dotnet\n");

    public void Dispose() => _scratch.Dispose();

    [Fact]
    public void Values_are_formatted_as_the_Pulumi_CLI_passes_them_to_a_program()
    {
        var file = Read("""
            config:
              redisinfra:text: hello
              redisinfra:number: 3
              redisinfra:ratio: 1.10
              redisinfra:flag: true
              redisinfra:quoted: "007"
              short: x
              redisinfra:nothing:
              redisinfra:tree: { a: 1, b: [x, 2.5, false], c: { d: "1", e: 128Mi, f: ~ } }
            """);

        Assert.Equal("hello", file.Values["redisinfra:text"]);
        Assert.Equal("3", file.Values["redisinfra:number"]);
        Assert.Equal("1.10", file.Values["redisinfra:ratio"]);
        Assert.Equal("true", file.Values["redisinfra:flag"]);
        Assert.Equal("007", file.Values["redisinfra:quoted"]);
        Assert.Equal("x", file.Values["redisinfra:short"]);
        Assert.False(file.Values.ContainsKey("redisinfra:nothing"));
        Assert.Equal("""{"a":1,"b":["x",2.5,false],"c":{"d":"1","e":"128Mi","f":null}}""", file.Values["redisinfra:tree"]);
        Assert.Empty(file.SecretKeys);
    }

    [Fact]
    public void Anchors_and_merges_are_followed()
    {
        var file = Read("""
            config:
              redisinfra:tree:
                base: &base { a: 1, b: 2 }
                more: { <<: *base, b: 3 }
            """);

        Assert.Equal("""{"base":{"a":1,"b":2},"more":{"b":3,"a":1}}""", file.Values["redisinfra:tree"]);
    }

    [Fact]
    public void Top_level_and_nested_secure_values_are_decrypted_and_their_keys_are_listed()
    {
        var file = Read($$"""
            encryptionsalt: {{Samples.Salt}}
            config:
              redisinfra:password: { secure: "{{Samples.TopSecret}}" }
              redisinfra:plain: x
              redisinfra:tree:
                cache: { auth: { password: { secure: "{{Samples.NestedSecret}}" } }, list: [{ secure: "{{Samples.NestedSecret}}" }] }
            """);

        Assert.Equal("top-secret-väl", file.Values["redisinfra:password"]);
        Assert.Equal(
            """{"cache":{"auth":{"password":"nested-secret"},"list":["nested-secret"]}}""", file.Values["redisinfra:tree"]);
        Assert.Equal(["redisinfra:password", "redisinfra:tree"], file.SecretKeys);
    }

    [Fact]
    public void The_passphrase_may_come_from_a_file()
    {
        var path = _scratch.Write("passphrase", Samples.Passphrase + "\n");
        var passphrases = new Passphrases(name => string.Equals(name, "PULUMI_CONFIG_PASSPHRASE_FILE", StringComparison.Ordinal) ? path : null);

        var file = Read($"encryptionsalt: {Samples.Salt}\nconfig: {{ redisinfra:p: {{ secure: \"{Samples.TopSecret}\" }} }}", passphrases);
        Assert.Equal("top-secret-väl", file.Values["redisinfra:p"]);
    }

    [Theory]
    [InlineData("wrong", "PULUMI_CONFIG_PASSPHRASE ... [wrong-passphrase]")]
    [InlineData(null, "PULUMI_CONFIG_PASSPHRASE ... PULUMI_CONFIG_PASSPHRASE_FILE ... [missing-passphrase]")]
    public void A_wrong_or_missing_passphrase_is_a_usage_error(string? passphrase, string facts)
    {
        var error = Assert.Throws<CommandException>(() => Read(
            $"encryptionsalt: {Samples.Salt}\nconfig: {{ redisinfra:p: {{ secure: \"{Samples.TopSecret}\" }} }}", new Passphrases(_ => passphrase)));

        MessageAssert.Verify($"{_scratch["Pulumi.test.yaml"]}: ... {facts}", error.Message);
        Assert.Equal(ExitCodes.Usage, error.ExitCode);
    }

    [Fact]
    public void A_damaged_secure_value_is_reported_with_its_path()
    {
        var damaged = Samples.NestedSecret.Replace("HADF", "HADG", StringComparison.Ordinal);
        var error = Assert.Throws<CommandException>(() => Read(
            $"encryptionsalt: {Samples.Salt}\nconfig: {{ redisinfra:tree: {{ list: [1, {{ secure: \"{damaged}\" }}] }} }}"));

        MessageAssert.Verify(": redisinfra:tree.list[1]: ... [secret-undecryptable]", error.Message);
    }

    [Theory]
    [InlineData("config: {\n  a: 1\n", ":3:1: ... [invalid-yaml]")]
    [InlineData("config:\n  redisinfra:a: 1\n  redisinfra:a: 2\n", ":3:3: ... redisinfra:a ... [invalid-yaml]")]
    [InlineData("config:\n  - a\n", ": config: ... [wrong-type]")]
    [InlineData("- a\n", ":1: ... [wrong-type]")]
    [InlineData("config:\n\ta: 1\n", ":2:1: ... [invalid-yaml]")]
    [InlineData("encryptionsalt: nonsense\nconfig: { redisinfra:p: { secure: \"v1:x:y\" } }", ": encryptionsalt: ... [invalid-salt]")]
    [InlineData("config: { redisinfra:p: { secure: \"v1:x:y\" } }", ": redisinfra:p: ... [missing-salt]")]
    [InlineData("secretsprovider: awskms://x\nconfig: { redisinfra:p: { secure: \"AAA\" } }", ": secretsprovider: awskms://x: ... [unsupported-secrets-provider]")]
    [InlineData("environment: [prod]\n", ": environment: ... [unsupported-esc]")]
    public void An_invalid_stack_file_gets_a_one_line_error_with_its_path(string content, string facts)
    {
        var error = Assert.Throws<CommandException>(() => Read(content));

        MessageAssert.Verify(_scratch["Pulumi.test.yaml"] + facts, error.Message);
        Assert.DoesNotContain('\n', error.Message);
        Assert.Equal(ExitCodes.Usage, error.ExitCode);
    }

    [Fact]
    public void A_missing_stack_file_is_reported()
    {
        var error = Assert.Throws<CommandException>(() => StackFile.Read(ProjectFile.Find(_scratch.Path), "nope", [], decrypt: null));

        MessageAssert.Verify($"{_scratch["Pulumi.nope.yaml"]}: ... [unknown-stack]", error.Message);
    }

    [Fact]
    public void The_project_gives_defaults_for_what_a_stack_leaves_out()
    {
        _scratch.Write("Pulumi.yaml", """
            name: redisinfra
            config:
              redisinfra:declared: { type: string, default: of-project }
              given: { value: { a: 1 } }
              redisinfra:own: { type: string, default: of-project }
              redisinfra:bare: { type: string, description: no default }
            """);
        var file = Read("config: { redisinfra:own: of-stack }");

        Assert.Equal("of-project", file.Values["redisinfra:declared"]);
        Assert.Equal("""{"a":1}""", file.Values["redisinfra:given"]);
        Assert.Equal("of-stack", file.Values["redisinfra:own"]);
        Assert.False(file.Values.ContainsKey("redisinfra:bare"));
    }

    [Fact]
    public void The_project_is_found_in_the_nearest_parent_directory()
    {
        var below = Directory.CreateDirectory(_scratch["stacks/deep"]).FullName;

        Assert.Equal(_scratch.Path, ProjectFile.Find(below).Directory);
    }

    private StackFile Read(string content, Passphrases? passphrases = null)
    {
        _scratch.Write("Pulumi.test.yaml", content);
        return StackFile.Read(ProjectFile.Find(_scratch.Path), "test", [], (passphrases ?? new(_ => Samples.Passphrase)).Decrypt);
    }
}

namespace RedisInfra.Operations.Tests;

/// <summary>A mistake in a YAML file is reported with its own line and cause, and no file can exhaust the reader.</summary>
public sealed class YamlFileTests
{
    private const string Before = "# It's a stack file { with a comment.\nconfig:\n  redisinfra:defaults:\n    topology: { kind: standalone }\n";
    private const string After = "\n\n    persistence: { mode: \"aof\" }\n    tls:\n      because: it's 'private'\n";

    [Theory]
    [InlineData("    auth:\n      password: &hunter2", 6, "yaml-empty-anchor")]
    [InlineData("    auth: { users: { shop: { channels: [&news] } } }", 5, "yaml-empty-anchor")]
    [InlineData("    auth:\n      password: “hunter2”", 6, "yaml-typographic-quotes")]
    [InlineData("    auth:\n      password: hunter2\uFFFD", 6, "yaml-encoding")]
    [InlineData("\u00A0\u00A0\u00A0\u00A0memory: { limit: 256Mi }", 5, "yaml-invisible-character")]
    [InlineData("    memory:\u00A0{ limit: 256Mi }", 5, "yaml-invisible-character")]
    [InlineData("    memory:\n      limit:\u00A0256Mi", 6, "yaml-invisible-character")]
    [InlineData("    memory:\n      limit: 256Mi\u200B", 6, "yaml-invisible-character")]
    [InlineData("    memory: { limit: 256Mi }\u200B", 5, "yaml-invisible-character")]
    [InlineData("    mem\u00ADory: { limit: 256Mi }", 5, "yaml-invisible-character")]
    [InlineData("\uFEFF    memory: { limit: 256Mi }", 5, "yaml-invisible-character")]
    [InlineData("\u00A0", 5, "yaml-invisible-character")]
    [InlineData("\u001A", 5, "yaml-invisible-character")]
    [InlineData("    auth:\n      password: *hunter2", 6, "yaml-unknown-alias")]
    [InlineData("    auth:\n      password: !hunter2", 6, "yaml-tag")]
    [InlineData("    <<: defaults", 5, "yaml-merge")]
    [InlineData("---\nconfig:\n  redisinfra:defaults:", 6, "yaml-second-document")]
    public void A_mistake_is_reported_with_its_line_and_cause(string lines, int line, string code)
    {
        var text = Before + lines;
        foreach (var file in new[] { text + After, (text + After).ReplaceLineEndings("\r\n"), text })
        {
            var message = Assert.Throws<CommandException>(() => YamlFile.Parse(file, "file")).Message;

            Assert.True(message.StartsWith($"file:{line}:", StringComparison.Ordinal) && message.Contains($"[{code}]", StringComparison.Ordinal), $"{message}\n{file}");
            Assert.DoesNotContain("hunter2", message, StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData("    memory: { limit: 256Mi")]
    [InlineData("    modules: [/opt/a.so")]
    [InlineData("    modules: [/opt/a.so }")]
    [InlineData("    memory: { limit: 256Mi } }")]
    [InlineData("    auth: {\n      users: { a: { keys: ['}'] },\n      enabled: true\n    }")]
    [InlineData("    memory: { limit: 256Mi policy: noeviction }")]
    [InlineData("    auth: {\n      enabled: true,\n      password: x\n      rotation: 1\n    }")]
    [InlineData("    auth:\n      password: \"hunter2")]
    [InlineData("    auth:\n      password: 'hunter2")]
    [InlineData("    auth: { password: \"hunter2' }")]
    [InlineData("    auth:\n      password: @hunter2")]
    [InlineData("    auth:\n      password: hunter2: x")]
    [InlineData("    directory: \"C:\\Users\\me\"")]
    [InlineData("\tmemory: { limit: 256Mi }")]
    [InlineData("    memory:\n      limit: 256Mi\n  \tpolicy: noeviction")]
    [InlineData("   memory: { limit: 256Mi }")]
    [InlineData("    memory:\n      limit: 256Mi\n       policy: noeviction")]
    [InlineData("    memory:\n      limit: 256Mi\n     policy: noeviction")]
    [InlineData("    memory\n      limit: 256Mi")]
    [InlineData("    memory:\n      limit:256Mi\n      policy: noeviction")]
    [InlineData("    memory:\n      limit: 256Mi\n      policy = noeviction")]
    [InlineData("<<<<<<< HEAD")]
    public void A_syntax_error_has_its_position_and_none_of_the_text(string lines)
    {
        var message = Assert.Throws<CommandException>(() => YamlFile.Parse(Before + lines + After, "file")).Message;

        Assert.Matches(@"^file:\d+:\d+: not valid YAML: ", message);
        Assert.DoesNotContain("hunter2", message, StringComparison.Ordinal);
    }

    [Fact]
    public void No_missing_or_added_character_crashes_the_reader()
    {
        const string Text = Before + "    keys: &k [a, { <<: { b: 'c' } }]\n    more:\n      - *k" + After;
        var edits = Enumerable.Range(0, Text.Length).SelectMany(i => "{}[]\"'\t:&*?-|\n".Select(c => Text.Insert(i, $"{c}")).Append(Text.Remove(i, 1)));

        Assert.All(edits, text => Assert.True(Record.Exception(() => YamlFile.Parse(text, "file")) is null or CommandException, text));
    }

    [Theory]
    [InlineData("a: \"\u00A0x\u200B\"", "\u00A0x\u200B")]
    [InlineData("a: no\u00A0break # \u200B", "no\u00A0break")]
    [InlineData("---\na: x\n...\n---\n# empty", "x")]
    [InlineData("b: &b a\n*b : x", "x")]
    [InlineData("b: &b { a: first }\nc: &c { a: second }\n<<: [*b, *c]", "first")]
    public void Unusual_but_intended_YAML_is_read(string text, string value) => Assert.Equal(value, (string?)YamlFile.Parse(text, "file")["a"]);

    [Theory]
    [InlineData("[x, x]", "[@, @, @, @, @, @]")]
    [InlineData("[x, x]", "{ ? [@, @, @, @, @, @] : x }")]
    [InlineData("{ x: x }", "{ <<: [@, @, @, @, @, @] }")]
    [InlineData("{ x: x }", "{ a: { <<: @ }, b: { <<: @ }, c: { <<: @ } }")]
    public void Nested_aliases_are_refused_in_any_position_and_in_a_kubeconfig(string first, string next)
    {
        var text = $"a0: &a0 {first}\n" + string.Concat(Enumerable.Range(1, 30).Select(i => $"a{i}: &a{i} {next.Replace("@", $"*a{i - 1}", StringComparison.Ordinal)}\n")) + "? *a30\n: x\n";

        Assert.Matches("yaml-too-large|yaml-complex-key", Assert.Throws<CommandException>(() => YamlFile.Parse(text, "file")).Message);
        Assert.Matches("yaml-too-large|yaml-complex-key", Assert.Throws<CommandException>(() => KubeconfigReader.Parse(text)).Message);
    }

    [Fact]
    public void Many_aliases_of_a_long_string_are_refused()
    {
        var text = $"a: &a {new string('x', 100_000)}\nb: [{string.Join(", ", Enumerable.Repeat("*a", 1000))}]";

        Assert.Contains("[yaml-too-large]", Assert.Throws<CommandException>(() => YamlFile.Parse(text, "file")).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_kubeconfig_with_a_syntax_error_is_reported_with_its_line() => Assert.StartsWith(
        "config:",
        Assert.Throws<CommandException>(() => KubeconfigReader.Parse("kind: Config\npreferences: { colors: true\nusers: []\nclusters: []\n", "config")).Message,
        StringComparison.Ordinal);
}

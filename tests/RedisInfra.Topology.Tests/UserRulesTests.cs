using System.Collections.Immutable;
using FsCheck;
using FsCheck.Fluent;

namespace RedisInfra.Topology.Tests;

/// <summary>Validation of the applications' ACL users and the disabled commands.</summary>
public sealed class UserRulesTests
{
    private static readonly UserSettings s_shop = new() { Keys = ["shop:*"] };

    public static TheoryData<string, string, AuthSettings> InvalidSettings { get; } = new()
    {
        { "auth.users.default", "[reserved-name]", With("default", s_shop) },
        { "auth.users.operator", "[reserved-name]", With("operator", s_shop) },
        { "auth.users.replication", "[reserved-name]", With("replication", s_shop) },
        { "auth.users.monitor", "[reserved-name]", With("monitor", s_shop) },
        { "auth.users.-shop", "[invalid-name]", With("-shop", s_shop) },
        { "auth.users.planned:shop", "[reserved-name]", With("planned:shop", s_shop) },
        { "auth.users.a b", "[invalid-name]", With("a b", s_shop) },
        { "auth.users.shop.keys", "[\"shop:*\"] ... [missing]", With("shop", new()) },
        { "auth.users.shop.keys[1]", "[invalid-pattern]", With("shop", s_shop with { Keys = ["a", "b c"] }) },
        { "auth.users.shop.keys[0]", "[invalid-pattern]", With("shop", s_shop with { Keys = ["\"a"] }) },
        { "auth.users.shop.keys[0]", "[invalid-pattern]", With("shop", s_shop with { Keys = ["[ab]*"] }) },
        { "auth.users.shop.channels[0]", "[invalid-pattern]", With("shop", s_shop with { Channels = ["a\nb"] }) },
        { "auth.users.shop.keys[0]", "[invalid-pattern]", With("shop", s_shop with { Keys = ["~"] }) },
        { "auth.users.shop.keys[0]", "[invalid-pattern]", With("shop", s_shop with { Keys = ["~a:* ~b:*"] }) },
        { "auth.users.shop.keys[0]", "`channels` ... ~&shop:* ... [misplaced-acl-rule]", With("shop", s_shop with { Keys = ["&shop:*"] }) },
        { "auth.users.shop.keys[0]", "`channels` ... [misplaced-acl-rule]", With("shop", s_shop with { Keys = ["allchannels"] }) },
        { "auth.users.shop.keys[0]", "%R~ ... [misplaced-acl-rule]", With("shop", s_shop with { Keys = ["%Rprice:*"] }) },
        { "auth.users.shop.keys[0]", "remove ... [misplaced-acl-rule]", With("shop", s_shop with { Keys = ["resetkeys", "~shop:*"] }) },
        { "auth.users.shop.keys[1]", "`commands` ... [misplaced-acl-rule]", With("shop", s_shop with { Keys = ["+49*", "+@all"] }) },
        { "auth.users.shop.channels[0]", "`keys` ... &~shop:* ... [misplaced-acl-rule]", With("shop", s_shop with { Channels = ["~shop:*"] }) },
        { "auth.users.shop.channels[0]", "`keys` ... [misplaced-acl-rule]", With("shop", s_shop with { Channels = ["allkeys"] }) },
        { "auth.users.shop.commands[0]", "`keys` ... [invalid-acl-rule]", With("shop", s_shop with { Commands = ["~shop:*"] }) },
        { "auth.users.shop.commands[0]", "+@all ... [invalid-acl-rule]", With("shop", s_shop with { Commands = ["allcommands"] }) },
        { "auth.users.shop.commands[0]", "[needs-all-keys]", With("shop", s_shop with { Commands = ["+flushdb"] }) },
        { "auth.users.shop.commands[0]", "[needs-all-keys]", With("shop", s_shop with { Keys = ["%R~*"], Commands = ["+swapdb"] }) },
        { "auth.users.shop.commands[0]", "+flushdb ... [operator-command]", With("shop", s_shop with { Keys = ["*"], Commands = ["+@dangerous"] }) },
        { "auth.users.shop.commands[0]", "[operator-command]", With("shop", s_shop with { Keys = ["*"], Commands = ["+migrate"] }) },
        { "auth.users.shop.commands", "readwrite", With("shop", s_shop with { Commands = [] }) },
        { "auth.users.shop.commands[0]", "queue ... read ... readwrite ... write ... [invalid-acl-rule]", With("shop", s_shop with { Commands = ["everything"] }) },
        { "auth.users.shop.commands[0]", "[invalid-acl-rule]", With("shop", s_shop with { Commands = ["get"] }) },
        { "auth.users.shop.commands[1]", "[unknown-acl-category]", With("shop", s_shop with { Commands = ["read", "+@hashes"] }) },
        { "auth.users.shop.commands[0]", "[unknown-redis-command]", With("shop", s_shop with { Commands = ["+gett"] }) },
        { "auth.users.shop.commands[0]", "[needs-all-keys]", With("shop", s_shop with { Commands = ["+flushall"] }) },
        { "auth.users.shop.commands[0]", "[operator-command]", With("shop", s_shop with { Commands = ["+@admin"] }) },
        { "auth.users.shop.commands[0]", "[operator-command]", With("shop", s_shop with { Commands = ["+client"] }) },
        { "auth.users.shop.commands[0]", "[operator-command]", With("shop", s_shop with { Commands = ["+function|load"] }) },
        { "auth.users.shop.commands[0]", "[operator-command]", With("shop", s_shop with { Commands = ["+script"] }) },
        { "auth.disabledCommands[1]", "[unknown-redis-command]", new() { DisabledCommands = ["eval", "EVAL"] } },
        { "auth.disabledCommands[0]", "[required-command]", new() { DisabledCommands = ["hello"] } },
        { "auth.disabledCommands[0]", "[required-command]", new() { DisabledCommands = ["client"] } },
        { "auth.users", "enabled: true ... [needs-auth]", With("shop", s_shop) with { Enabled = false } },
        { "auth.disabledCommands", "enabled: true ... [needs-auth]", new() { Enabled = false, DisabledCommands = ["eval"] } },
    };

    [Theory]
    [MemberData(nameof(InvalidSettings))]
    public void An_invalid_or_reserved_ACL_setting_is_refused_with_its_path_and_a_remedy(string path, string facts, AuthSettings auth)
    {
        var error = Assert.Single(Errors(auth));
        Assert.Equal(path, error.Path);
        MessageAssert.Verify(facts, error.Describe().ReplaceLineEndings(" "));
    }

    [Fact]
    public void All_invalid_user_settings_are_reported_together() => Assert.Equal(
        ["auth.users.-shop", "auth.users.-shop.keys[0]", "auth.users.-shop.commands[0]", "auth.users.monitor", "auth.disabledCommands[0]"],
        Errors(new()
        {
            Users = With("-shop", new() { Keys = [" "], Commands = ["x"] }).Users.Entries.Add("monitor", s_shop),
            DisabledCommands = ["nosuch"],
        }).Select(e => e.Path));

    [Fact]
    public void A_user_with_only_channels_can_access_no_keys()
    {
        var auth = With("chat", new() { Channels = ["room:*"] });
        Assert.Empty(Errors(auth));
        Assert.DoesNotContain("~", AclUsers.ApplicationsRules(NodeKind.Data, auth), StringComparison.Ordinal);
    }

    [Fact]
    public void Accepted_names_and_patterns_cannot_inject_rules_into_the_ACL_file() => Prop.ForAll(
        ArbMap.Default.ArbFor<NonEmptyString>(), ArbMap.Default.ArbFor<NonEmptyString>(), ArbMap.Default.ArbFor<NonEmptyString>(),
        (name, key, channel) =>
        {
            var auth = With(name.Get, new() { Keys = [key.Get], Channels = [channel.Get] });
            if (Errors(auth).Any())
                return true;

            var rules = AclUsers.ApplicationsRules(NodeKind.Data, auth);
            var patterns = $"{AclPattern.OfKeys(key.Get).KeyRule} &{AclPattern.OfChannels(channel.Get).Glob}";
            var isWrittenVerbatim = rules.StartsWith($"{name.Get} {patterns} +@connection ", StringComparison.Ordinal);
            var isOneLine = rules.IndexOf('\n', StringComparison.Ordinal) == rules.Length - 1;
            var hasSpecialCharacters = $"{name.Get}{key.Get}{channel.Get}".Any(c => char.IsWhiteSpace(c) || c is '"' or '\'' or '\\');
            return isWrittenVerbatim && isOneLine && !hasSpecialCharacters;
        }).QuickCheckThrowOnFailure();

    [Fact]
    public void Accepted_rules_never_grant_operator_or_disabled_commands() => Prop.ForAll(
        Gen.Elements(
            AclRules.Presets.Keys.Concat(AclCatalog.Commands.Select(c => $"+{c}")).Concat(AclCatalog.Commands.Select(c => $"-{c}"))
                .Concat(AclCatalog.Categories.SelectMany(c => new[] { $"+@{c}", $"-@{c}" })).ToArray()).ListOf().ToArbitrary(),
        Gen.Elements(AclCatalog.Commands.ToArray()).ToArbitrary(),
        (rules, disabled) =>
        {
            var user = s_shop with { Commands = [.. rules] };
            var auth = With("shop", user) with { DisabledCommands = [disabled] };
            var allowed = AclCatalog.Commands.Where(new AclRules(user, auth.DisabledCommands).Allows).ToList();
            if (Errors(auth).Any())
                return true;

            var allowsDisabled = allowed.Any(c => AclCatalog.IsWithin(c, disabled));
            var allowsSharedScripts = allowed.Any(c => AclCatalog.IsWithin(c, "function") || c is "script|flush" or "script|kill");
            var allowedOperatorCommands = allowed.Where(c => AclCatalog.IsIn(c, "admin") || AclCatalog.IsIn(c, "dangerous"));
            return !allowsDisabled && !allowsSharedScripts && allowedOperatorCommands.All(AclRules.GrantableCommands.Except(AclRules.WholeDatabaseCommands, StringComparer.Ordinal).Contains);
        }).QuickCheckThrowOnFailure();

    private static AuthSettings With(string name, UserSettings user) =>
        new() { Users = ImmutableSortedDictionary.Create<string, UserSettings>(StringComparer.Ordinal).Add(name, user) };

    private static IEnumerable<SettingError> Errors(AuthSettings auth) => SettingsRules.Validate(new StandaloneTopology(), new() { Auth = auth });
}

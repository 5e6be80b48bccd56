using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>All settings of a stack file. They are discovered from the configuration records, so a new setting appears here automatically.</summary>
internal static class StackSettings
{
    private static SettingPlace s_deployment = null!;
    private static SettingPlace s_stack = null!;

    static StackSettings() => Describe();

    /// <summary>The settings of a deployment, which <c>redisinfra:defaults</c> also accepts.</summary>
    public static ImmutableArray<Setting> Deployment { get; private set; }

    /// <summary>The top-level keys under <c>redisinfra:</c>.</summary>
    public static ImmutableArray<Setting> All { get; private set; }

    /// <summary>Builds the descriptions. Call it again after loading custom kinds.</summary>
    internal static void Describe()
    {
        Deployment = OfDeployment();
        All = OfStack();
        s_deployment = new([], new("", SettingType.Group) { Below = Deployment }) { OfDeployment = true };
        s_stack = new([], new("", SettingType.Group) { Below = All });
    }

    private static ImmutableArray<Setting> OfDeployment() =>
    [
        SettingDescriber.OfKinds<RedisTopology>("topology", "Which nodes exist, and how a failed primary is replaced.", "sentinel"),
        SettingDescriber.OfKinds<RedisPlatform>("platform", "Where the deployment runs.", "docker"),
        .. SettingDescriber.OfInstance(DeploymentConfig.CreateDefaults()).Where(setting => setting.Name != DeploymentConfig.SharedKey),
    ];

    private static ImmutableArray<Setting> OfStack() =>
    [
        new("defaults", SettingType.Group)
        {
            Description = "Settings for all deployments. They are merged key by key, and a deployment's own value wins.",
            Below = Deployment,
        },
        new("deployments", SettingType.Map)
        {
            Description = "Deployments by name: 1 to 40 lower-case letters, digits and hyphens, starting with a letter.",
            Below =
            [
                new(Setting.AnyName, SettingType.Group)
                {
                    Description = "A deployment. Settings that it omits come from `redisinfra:defaults`.",
                    Below = Deployment,
                },
            ],
        },
        SettingDescriber.Of("environment", typeof(StackEnvironment)) with
        {
            Description = "The stack's environment. Production has stricter rules. "
                + "Default: production if the stack's name has the word `prod`, `production` or `prd`, staging for `staging`, `stage`, `stag` or `stg`, and otherwise development.",
        },
        SettingDescriber.Of("cluster", typeof(ClusterConfig)),
        SettingDescriber.Of(ExtensionLoader.Key, typeof(ImmutableArray<string>)) with
        {
            Description = "Assemblies that contain custom topologies and platforms, as paths relative to the project directory (docs/how-to/csharp.md#custom-topologies-and-platforms).",
            Example = new JsonArray("House/bin/Release/net11.0/House.dll"),
        },
        Verification(),
        SettingDescriber.Of(StackConfig.ConfirmKey, typeof(ImmutableSortedDictionary<string, string>)) with
        {
            Description = "Tokens, by deployment name, that approve a change that discards data or cuts off applications, or accept a detected loss of keys. The refused update prints the token, which is valid for that change only.",
            Example = new JsonObject { ["cache"] = "remove-3fa9c1d2" },
        },
    ];

    /// <summary>Every setting with its position in a stack file. Each deployment setting is listed once.</summary>
    public static IEnumerable<SettingPlace> Places => s_deployment.All.Concat(All
        .Where(key => key.Name != "defaults" && key.Type != SettingType.Map)
        .SelectMany(key => s_stack.At(key.Name))
        .SelectMany(place => place.All.Prepend(place)));

    /// <summary>Finds a setting by its path from the deployment or from <c>redisinfra:</c>. The path may include a kind: <c>topology.sentinel.quorum</c>.</summary>
    /// <exception cref="FormatException">No such setting exists. The message suggests valid names.</exception>
    public static ImmutableArray<SettingPlace> Find(string path) =>
        Find(path.Replace(StackConfig.KeyPrefix, "", StringComparison.Ordinal).Split('.'));

    /// <inheritdoc cref="Find(string)"/>
    /// <param name="keys">The keys of the path.</param>
    public static ImmutableArray<SettingPlace> Find(IReadOnlyList<string> keys)
    {
        ImmutableArray<SettingPlace> found = [s_deployment, s_stack];
        foreach (var key in keys)
        {
            ImmutableArray<SettingPlace> next = [.. found.SelectMany(place => place.At(key))];
            if (next.IsEmpty)
                throw new FormatException(UnknownSettingMessage(keys[^1], key, found));
            found = next;
        }

        return found;
    }

    // If no key at this level is similar, suggest a setting from another level, such as `memory.maxmemory` for `maxmemory`.
    private static string UnknownSettingMessage(string lastKey, string unknownKey, ImmutableArray<SettingPlace> parents)
    {
        var siblings = parents.SelectMany(place => place.Setting.Below);
        if (parents[0].Setting.Type == SettingType.Kinds)
            siblings = siblings.SelectMany(kind => kind.Below);
        var keysAtThisLevel = siblings.Select(setting => setting.Name).Distinct(StringComparer.Ordinal).ToList();

        var similarElsewhere = NameSuggestions.Of(lastKey, Places.Select(place => place.Setting.Name));
        if (similarElsewhere is null || NameSuggestions.Of(unknownKey, keysAtThisLevel) is not null)
            return NameSuggestions.Message("setting", unknownKey, keysAtThisLevel);

        var paths = Places.Where(place => place.Setting.Name == similarElsewhere).Select(place => $"`{place.Path}`");
        return $"unknown setting; did you mean {string.Join(" or ", paths.Distinct(StringComparer.Ordinal))}?";
    }

    private static Setting Verification()
    {
        var verification = SettingDescriber.Of(DeploymentConfig.SharedKey, typeof(VerificationSettings));
        var budget = SettingDescriber.Of(BudgetSettingsReader.Key, typeof(DrillBudget));
        var drills = Enum.GetValues<DrillKind>().Select(kind => budget with
        {
            Name = WireName.Of(kind),
            Description = $"Limits for the `{WireName.Of(kind)}` drill. They override the limits for all drills.",
        });
        var budgets = budget with
        {
            Description = "Upper limits on what drills measure. A drill that exceeds one fails. Set them here for all drills, or under a drill's name for that drill.",
            Below = [.. budget.Below, .. drills],
        };
        return verification with
        {
            Description = "The drills and workloads that run after an update that changed something. The checks always run.",
            Below = verification.Below.RemoveAll(setting => setting.Name == budgets.Name).Add(budgets).Add(Workloads()),
        };
    }

    private static Setting Workloads()
    {
        var targets = SettingDescriber.Of("", typeof(WorkloadSettings));
        return new(WorkloadSettingsReader.Key, SettingType.Group)
        {
            Description = "Application workloads to run after a change, and the targets that they must meet.",
            Below =
            [
                .. from kind in Enum.GetValues<WorkloadKind>()
                   let keys = WorkloadRules.Keys(kind)
                   select targets with
                   {
                       Name = WireName.Of(kind),
                       Description = XmlDocumentationReader.Summary(typeof(WorkloadKind).GetField(kind.ToString())!),
                       Below = [.. targets.Below.Where(target => keys.Contains(target.Name, StringComparer.Ordinal))],
                   },
            ],
        };
    }
}

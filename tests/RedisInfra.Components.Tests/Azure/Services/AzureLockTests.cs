using RedisInfra.Components.Azure;
using static RedisInfra.Components.Tests.Azure.AzureMocks;
using static RedisInfra.Components.Tests.Azure.AzureSamples;

namespace RedisInfra.Components.Tests.Azure;

/// <summary>How the management lock of an Azure service guards its parts, and when it is deleted.</summary>
public sealed class AzureLockTests
{
    private static readonly AzureDiagnostics s_logs = new() { Workspace = "/subscriptions/0000/workspaces/logs" };

    [Fact]
    public async Task The_lock_of_Managed_Redis_is_deleted_before_every_part_that_inherits_it()
    {
        var deployed = await AzureDeployed.Of(Replicated, Small, With(Managed, "a", "b") with { Diagnostics = s_logs });

        Assert.Equal(
            ["orders-access-a", "orders-access-b", "orders-database", "orders-diagnostics", "orders-diagnostics-database", "orders-endpoint"],
            await deployed.Options.DependenciesAsync("orders-lock"));
    }

    [Fact]
    public async Task The_lock_of_a_cache_is_deleted_before_every_part_and_lists_each()
    {
        var platform = With(Cache, "app") with
        {
            Diagnostics = s_logs,
            Network = Cache.Network with { PublicAccess = true },
            Maintenance = [new() { Day = DayOfWeek.Sunday, StartHour = 3 }],
            Firewall = [new() { Name = "office", Start = "203.0.113.1", End = "203.0.113.9" }],
            Geo = new() { Secondary = OtherCache, Location = "northeurope", Sku = "Premium_P1" },
        };
        var deployed = await AzureDeployed.Of(Replicated, WithoutPersistence, platform);

        string[] parts = ["access-app", "diagnostics", "endpoint", "firewall-office", "link", "patches"];
        Assert.Equal(parts.Select(part => $"orders-{part}"), await deployed.Options.DependenciesAsync("orders-lock"));
        var notes = (string)Assert.Single(deployed.Mocks.OfType("authorization:ManagementLockByScope")).Inputs["notes"];
        Assert.All(parts, part => Assert.Contains($" {part}", notes, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_identity_is_removed_only_in_an_update_that_lifts_the_lock(bool managed)
    {
        var (platform, settings) = managed ? ((AzurePlatform)Managed, Small) : (Cache, WithoutPersistence);
        var locked = Locked(AzureLock.NotesOf(With(platform, "stays", "leaves").PlanOf("orders", Replicated, settings)));

        MessageAssert.Contains(
            "orders.Platform.Lock: true: ... access-leaves ... [locked-part]",
            await AzureDeployed.RefusalOf(Replicated, settings, With(platform, "stays"), locked));
        Assert.DoesNotContain(
            "orders-lock",
            (await AzureDeployed.Of(Replicated, settings, With(platform, "stays") with { Lock = false }, prepare: locked)).Options.Names);
        Assert.Contains(
            "orders-access-joins",
            (await AzureDeployed.Of(Replicated, settings, With(platform, "leaves", "stays", "joins"), prepare: locked)).Options.Names);
    }

    [Fact]
    public async Task Child_resources_are_guarded_even_if_their_names_overflow_the_lock_notes()
    {
        string[] names = [.. Enumerable.Range(0, 12).Select(i => $"{new string('a', 50)}{i}")];
        var notes = AzureLock.NotesOf(ManagedPlan(platform: With(Managed, names)));

        Assert.InRange(notes.Length, 1, 512);
        Assert.Contains("orders-lock", (await AzureDeployed.Of(Replicated, Small, With(Managed, names), prepare: Locked(notes))).Options.Names);
        MessageAssert.Contains("[locked-part]", await AzureDeployed.RefusalOf(Replicated, Small, With(Managed, names[..^1]), Locked(notes)));
    }

    [Fact]
    public async Task The_lock_of_an_earlier_release_keeps_its_name_and_refuses_nothing()
    {
        var deployed = await AzureDeployed.Of(
            Replicated,
            Small,
            With(Managed) with { Name = "shop" },
            prepare: Locked("Holds data. Take `platform.lock` out of the stack file before it is deleted."));

        Assert.Equal("shop-lock", Assert.Single(deployed.Mocks.OfType("authorization:ManagementLockByScope")).Inputs["lockName"]);
    }

    private static T With<T>(T platform, params string[] identities)
        where T : AzurePlatform => platform with
        {
            Lock = true,
            Access = new()
            {
                Entra = [.. identities.Select(name => new EntraAssignment { Name = name, ObjectId = "6f9619ff-8b86-d011-b42d-00c04fc964ff" })],
            },
        };

    private static Action<AzureMocks> Locked(string notes) => mocks =>
    {
        ExistingServices.Add(mocks);
        mocks.Existing["getManagementLockByScope"] = Map(("notes", notes));
    };
}

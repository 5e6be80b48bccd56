using System.IO.Compression;

namespace RedisInfra.Offline.Tests;

/// <summary>Runs build/packages.sh in a temporary checkout with its own feed and NuGet cache.</summary>
[Runs(Needs.Linux)]
public sealed class PackagesScriptTests : IDisposable
{
    private const string OldStandIn = "A stand-in for the package of this name, for feeds that lack it. Not for publishing.";

    private readonly string _tree = Directory.CreateTempSubdirectory("packages-").FullName;

    public PackagesScriptTests()
    {
        Directory.CreateDirectory(Path.Combine(_tree, "build"));
        Directory.CreateDirectory(Path.Combine(_tree, "feed"));
        foreach (var file in new[] { "build/packages.sh", "Directory.Packages.props" })
            File.Copy(Repository.Path(file), Path.Combine(_tree, file));

        UseFeed(Path.Combine(_tree, "feed"));
    }

    private string PackagesProps => Path.Combine(_tree, "packages.props");

    private string Cache => Path.Combine(_tree, "cache");

    public void Dispose() => Directory.Delete(_tree, recursive: true);

    [Fact, Runs(Tier.Ci)]
    public async Task A_feed_without_the_packages_gets_the_stand_ins_and_is_not_asked_again()
    {
        Assert.Equal((0, "packages: offline stand-ins (this feed has no Pulumi packages)\n", ""), await RunAsync());
        Assert.Contains("<PulumiPackages>offline</PulumiPackages>", await File.ReadAllTextAsync(PackagesProps), StringComparison.Ordinal);

        UseFeed("https://127.0.0.1:1/index.json");
        Assert.Equal((0, "", ""), await RunAsync());
    }

    [Fact, Runs(Tier.Thorough)]
    public async Task A_plain_build_does_not_choose_the_stand_ins()
    {
        Assert.Equal((3, "", ""), await RunAsync(arguments: "official"));
        Assert.False(File.Exists(PackagesProps));
    }

    [Fact, Runs(Tier.Thorough)]
    public async Task An_unreachable_feed_selects_no_package_set_and_prints_the_remedy()
    {
        UseFeed("https://127.0.0.1:1/index.json");

        var (status, output, error) = await RunAsync();

        Assert.Equal((1, ""), (status, output));
        Assert.StartsWith("packages: the NuGet feed could not be asked", error, StringComparison.Ordinal);
        Assert.Contains("with PULUMI_PACKAGES=offline it goes on with the stand-ins, from what this machine has restored before", error, StringComparison.Ordinal);
        Assert.Contains("NU1301", error, StringComparison.Ordinal);
        Assert.False(File.Exists(PackagesProps));
    }

    [Fact, Runs(Tier.Ci)]
    public async Task A_feed_with_the_official_package_gets_the_official_set()
    {
        await AddPulumiToFeedAsync("The Pulumi .NET SDK");

        Assert.Equal((0, "packages: official\n", ""), await RunAsync());
    }

    [Theory]
    [InlineData("official", "packages: official (PULUMI_PACKAGES)\n")]
    [InlineData("offline", "packages: offline stand-ins (PULUMI_PACKAGES)\n")]
    public async Task PULUMI_PACKAGES_overrides_the_feed_and_the_cached_answer(string set, string expectedOutput)
    {
        await File.WriteAllTextAsync(PackagesProps, "<Project />");

        Assert.Equal((0, expectedOutput, ""), await RunAsync(set));
        Assert.Equal((0, "", ""), await RunAsync(set));
        Assert.Contains($">{set}<", await File.ReadAllTextAsync(PackagesProps), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_unknown_package_set_fails_and_lists_the_valid_values()
    {
        Assert.Equal((2, "", "packages: PULUMI_PACKAGES is 'both': write official or offline\n"), await RunAsync("both"));
    }

    private static string Nuspec(string id, string description, string version) =>
        $"<package><metadata><id>{id}</id><version>{version}</version><authors>Pulumi</authors><description>{description}</description></metadata></package>";

    private string AddToCache(string id, string description)
    {
        var directory = Directory.CreateDirectory(Path.Combine(Cache, id, "1.0.0")).FullName;
        File.WriteAllText(Path.Combine(directory, $"{id}.nuspec"), Nuspec(id, description, "1.0.0"));
        return directory;
    }

    private async Task AddPulumiToFeedAsync(string description)
    {
        var version = OfficialVersions.Of("Pulumi");
        await using var package = await ZipFile.OpenAsync(Path.Combine(_tree, $"feed/Pulumi.{version}.nupkg"), ZipArchiveMode.Create);
        await using var nuspec = new StreamWriter(await package.CreateEntry("Pulumi.nuspec").OpenAsync());
        await nuspec.WriteAsync(Nuspec("Pulumi", description, version));
    }

    private void UseFeed(string source) => File.WriteAllText(
        Path.Combine(_tree, "nuget.config"),
        $"""<configuration><packageSources><clear /><add key="feed" value="{source}" /></packageSources></configuration>""");

    private async Task<(int Status, string Output, string Error)> RunAsync(string set = "", string arguments = "", string script = "packages.sh")
    {
        string[] command = ["sh", $"build/{script}", .. arguments.Split(' ', StringSplitOptions.RemoveEmptyEntries)];
        var environment = new Dictionary<string, string> { ["PULUMI_PACKAGES"] = set, ["NUGET_PACKAGES"] = Cache };
        var run = await ChildProcess.RunAsync(command, environment, directory: _tree);
        return (run.ExitCode, run.Output, run.Error);
    }
}

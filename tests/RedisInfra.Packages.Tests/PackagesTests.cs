using System.IO.Compression;
using System.Runtime.InteropServices;
using System.Text.Json.Nodes;
using System.Xml.Linq;

namespace RedisInfra.Packages.Tests;

/// <summary>Uses the NuGet packages as a user without this repository would.</summary>
[Collection(nameof(PackageWorkspace))]
public sealed class PackagesTests(PackageWorkspace workspace) : IClassFixture<PackageWorkspace>
{
    // build/pack.sh has written this file by the time a test runs.
    private static bool IsOffline => Repository.Read("packages.props").Contains(">offline<", StringComparison.Ordinal);

    [Fact, Runs(Needs.Redis)]
    public async Task A_project_from_the_template_is_tested_deployed_and_drilled()
    {
        await workspace.CreateProjectAsync("plain", "--feed", "empty");
        await workspace.CreateProjectAsync("shop", "--aks");
        Assert.Contains("context: prod", await File.ReadAllTextAsync(workspace.PathOf("plain/Pulumi.prod.yaml")), StringComparison.Ordinal);
        Assert.Contains("name: redis-staging", await File.ReadAllTextAsync(workspace.PathOf("shop/Pulumi.staging.yaml")), StringComparison.Ordinal);
        Assert.Contains("backups: { enabled: true,", await File.ReadAllTextAsync(workspace.PathOf("shop/Pulumi.prod.yaml")), StringComparison.Ordinal);
        Assert.Contains("Passed: ", await workspace.Succeeds("shop", "dotnet", "test", "Infra.Tests"), StringComparison.Ordinal);

        // The workspace's own source has the CLI, and plays a public feed here.
        Directory.CreateDirectory(workspace.PathOf("plain/empty"));
        Assert.NotEqual(0, (await workspace.Run("plain", workspace.PathOf("plain/redisinfra"), "--version")).ExitCode);

        var command = workspace.PathOf("shop/redisinfra");
        Assert.Equal(2, (await workspace.Run("", command, "--version")).ExitCode);
        await workspace.Succeeds("shop", command, "config", "set", "--stack", "local", "deployments.sessions.networking", "{ port: 12460, sentinelPort: 12470 }");
        await workspace.Succeeds("shop", command, "config", "set", "--stack", "local", "verification.budgets.writeGap", NoBudget.WriteGap);
        try
        {
            await workspace.Succeeds("shop", command, "up", "--stack", "local");
            var verification = await workspace.Succeeds("shop", command, "verify", "--stack", "local", "--drill", "graceful");
            Assert.Contains("passed", verification, StringComparison.Ordinal);
        }
        finally
        {
            await workspace.Succeeds("shop", command, "destroy", "--stack", "local", "--yes");
        }
    }

    [Fact]
    public async Task The_program_in_the_readme_builds()
    {
        var program = Repository.Read("README.md").Split("```csharp\n")[1].Split("```")[0];
        await WriteProjectAsync("own");
        await File.WriteAllTextAsync(workspace.PathOf("own/Program.cs"), program);
        await workspace.Succeeds("own", "dotnet", "build");

        // The NuGet cache holds Pulumi packages only where they are the official ones.
        Assert.Equal(!IsOffline, Directory.GetDirectories(workspace.PathOf("unpacked"), "pulumi*").Length > 0);
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task An_application_on_NET_8_needs_only_the_client_package()
    {
        Directory.CreateDirectory(workspace.PathOf("web"));
        await File.WriteAllTextAsync(workspace.PathOf("web/web.csproj"), $"""
            <Project Sdk="Microsoft.NET.Sdk.Web">
              <PropertyGroup>
                <TargetFramework>net8.0</TargetFramework>
                <SelfContained>true</SelfContained>
                <AppendRuntimeIdentifierToOutputPath>false</AppendRuntimeIdentifierToOutputPath>
                <ImplicitUsings>enable</ImplicitUsings>
              </PropertyGroup>
              <ItemGroup><PackageReference Include="RedisInfra.Client" Version="{workspace.Version}" /></ItemGroup>
            </Project>
            """);
        await File.WriteAllTextAsync(workspace.PathOf("web/Program.cs"), $"""
            var builder = WebApplication.CreateBuilder(args);
            {Repository.Read("README.md").Split("```csharp\n")[2].Split("```")[0]}
            Console.WriteLine(string.Join(' ', builder.Services.Select(service => service.ServiceType.Name)));
            """);

        var services = await workspace.Succeeds("web", "dotnet", "run", "--", "ConnectionStrings:sessions=127.0.0.1:12490");

        Assert.Contains(" IConnectionMultiplexer ", services, StringComparison.Ordinal);
        Assert.Equal(["RedisInfra.Client.dll"], Directory.GetFiles(workspace.PathOf("web/bin/Debug/net8.0"), "RedisInfra.*.dll").Select(Path.GetFileName));
    }

    [Theory]
    [InlineData("RedisInfra.Components")]
    [InlineData("RedisInfra.Stacks")]
    [InlineData("RedisInfra.Testing")]
    public void A_package_for_programs_brings_neither_the_operators_tools_nor_the_storage_SDKs(string id) =>
        Assert.DoesNotContain(DependenciesOf(id), name => name is "RedisInfra.Engine" or "Azure.Storage.Blobs" || name.StartsWith("AWSSDK", StringComparison.Ordinal));

    [Theory]
    [InlineData("RedisInfra.Components", "Backups Operations Topology Verification Workloads")]
    [InlineData("RedisInfra.Engine", "DayTwo")]
    public async Task A_package_has_its_further_assemblies_and_their_dependencies(string id, string assemblies)
    {
        await using var package = await ZipFile.OpenReadAsync(workspace.PackageOf(id));
        var brought = DependenciesOf(id).ToList();

        Assert.All(assemblies.Split(' ').Select(name => $"RedisInfra.{name}"), assembly =>
        {
            Assert.NotNull(package.GetEntry($"lib/{Repository.Framework}/{assembly}.dll"));
            var needed = XElement.Load(Repository.Path($"components/{assembly}/{assembly}.csproj")).Descendants("PackageReference");
            Assert.All(needed, reference => Assert.Contains((string)reference.Attribute("Include")!, brought));
        });
    }

    [Fact]
    public void Every_package_has_an_id_of_ours_and_a_version_that_names_its_package_set()
    {
        var packages = Directory.GetFiles(workspace.PathOf("feed"), "*.nupkg").Select(Manifest).ToList();
        var ids = packages.ConvertAll(package => Element(package, "id"));

        Assert.All(ids, id => Assert.Matches(@"^(redisinfra|RedisInfra\..+)\z", id));
        Assert.Equal(7, ids.Count(id => !id.StartsWith("RedisInfra.Offline.", StringComparison.Ordinal)));
        Assert.Equal(IsOffline, ids.Contains("RedisInfra.Offline.Pulumi"));
        Assert.Equal(IsOffline, workspace.Version.EndsWith("offline", StringComparison.Ordinal));
        Assert.All(packages, package => Assert.Equal(workspace.Version, Element(package, "version")));
        Assert.All(packages, package => Assert.Equal(IsOffline, Element(package, "description").Contains("Offline build", StringComparison.Ordinal)));

        var dependencies = packages.SelectMany(package => package.Descendants(package.Name.Namespace + "dependency"))
            .Select(dependency => (Id: (string)dependency.Attribute("id")!, Version: (string)dependency.Attribute("version")!)).ToList();
        Assert.Equal(!IsOffline, dependencies.Exists(dependency => dependency.Id.StartsWith("Pulumi", StringComparison.Ordinal)));
        Assert.All(
            dependencies.Where(dependency => dependency.Id.StartsWith("RedisInfra", StringComparison.Ordinal)),
            dependency => Assert.Equal((true, workspace.Version), (ids.Contains(dependency.Id), dependency.Version)));
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task A_project_may_also_reference_Pulumi_itself_unless_the_packages_were_built_on_stand_ins()
    {
        // A closed feed lacks the official package. This imitation has its own cache, so that no other test sees it.
        var pulumi = OfficialVersions.Of("Pulumi");
        await WriteProjectAsync("mixed", $"""<PackageReference Include="Pulumi" Version="{pulumi}" />""");
        await File.WriteAllTextAsync(workspace.PathOf("mixed/Program.cs"), "return 0;");
        string[] isolated = [];
        if (IsOffline)
        {
            await using var package = await ZipFile.OpenAsync(workspace.PathOf($"mixed/Pulumi.{pulumi}.nupkg"), ZipArchiveMode.Create);
            package.CreateEntry($"lib/{Repository.Framework}/Pulumi.dll");
            await using var nuspec = new StreamWriter(await package.CreateEntry("Pulumi.nuspec").OpenAsync());
            await nuspec.WriteAsync($"<package><metadata><id>Pulumi</id><version>{pulumi}</version><authors>a</authors><description>d</description></metadata></package>");
            isolated = [$"-p:RestoreAdditionalProjectSources={workspace.PathOf("mixed")}", $"-p:RestorePackagesPath={workspace.PathOf("mixed-cache")}"];
        }

        var build = await workspace.Run("mixed", "dotnet", ["build", .. isolated]);

        Assert.True(IsOffline ? build.Output.Contains("error OFFLINE003", StringComparison.Ordinal) : build.ExitCode == 0, build.ToString());
    }

    [Fact]
    public async Task The_bill_of_materials_lists_the_CLIs_dependencies()
    {
        var bill = JsonNode.Parse(await File.ReadAllTextAsync(workspace.PathOf("feed/redisinfra.bom.json")))!;
        Assert.Equal(workspace.Version, (string?)bill["metadata"]!["component"]!["version"]);
        Assert.Contains(bill["components"]!.AsArray(), c => (string?)c!["name"] == "StackExchange.Redis" && c["licenses"] is not null);
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task The_CLI_installs_as_a_ReadyToRun_tool_for_this_platform()
    {
        var platform = RuntimeInformation.RuntimeIdentifier;
        await workspace.Succeeds("", "sh", Repository.Path("build/pack.sh"), workspace.PathOf("ready-to-run"), platform);
        var toolPackages = Directory.GetFiles(workspace.PathOf("ready-to-run"), $"redisinfra.*.{workspace.Version}.nupkg");
        Assert.Equal(["any", platform], toolPackages.Select(f => Path.GetFileName(f).Split('.')[1]).Order(StringComparer.Ordinal));

        string[] from = ["--prerelease", "--source", workspace.PathOf("ready-to-run"), "--tool-path", workspace.PathOf("tools")];
        await workspace.Succeeds("", "dotnet", ["tool", "install", "redisinfra", .. from]);
        Directory.CreateDirectory(workspace.PathOf("alone"));
        var command = workspace.PathOf("tools/redisinfra");
        await workspace.Succeeds("alone", command, "init", "--stack", "first", "--platform", "local", "--topology", "standalone", "--memory", "64Mi");
        await workspace.Succeeds("alone", command, "up", "--stack", "first", "-c", "redisinfra:defaults.networking.port=12480");
        await workspace.Succeeds("alone", command, "destroy", "--stack", "first", "--yes");
    }

    [Theory]
    [InlineData("RedisInfra.Client", "net8.0")]
    [InlineData("RedisInfra.Components")]
    [InlineData("RedisInfra.Engine")]
    [InlineData("RedisInfra.Stacks")]
    [InlineData("RedisInfra.Testing")]
    public async Task A_package_includes_its_XML_docs_readme_and_symbols(string id, string? framework = null)
    {
        await using var package = await ZipFile.OpenReadAsync(workspace.PackageOf(id));
        var files = package.Entries.Select(e => e.FullName).ToList();
        Assert.Contains($"lib/{framework ?? Repository.Framework}/{id}.xml", files);
        Assert.Contains("package.md", files);
        Assert.True(File.Exists(Path.ChangeExtension(workspace.PackageOf(id), "snupkg")));
    }

    private static XElement Manifest(string path)
    {
        using var package = ZipFile.OpenRead(path);
        using var nuspec = package.Entries.Single(entry => entry.FullName.EndsWith(".nuspec", StringComparison.Ordinal)).Open();
        return XElement.Load(nuspec);
    }

    private static string Element(XElement manifest, string name) => manifest.Descendants(manifest.Name.Namespace + name).Single().Value;

    /// <summary>Lists the packages that this one and our packages below it name.</summary>
    private IEnumerable<string> DependenciesOf(string id)
    {
        var manifest = Manifest(workspace.PackageOf(id));
        return from dependency in manifest.Descendants(manifest.Name.Namespace + "dependency")
               let name = (string)dependency.Attribute("id")!
               from brought in name.StartsWith("RedisInfra.", StringComparison.Ordinal) ? DependenciesOf(name).Prepend(name) : [name]
               select brought;
    }

    private Task WriteProjectAsync(string name, string moreReferences = "")
    {
        Directory.CreateDirectory(workspace.PathOf(name));
        return File.WriteAllTextAsync(workspace.PathOf($"{name}/{name}.csproj"), $"""
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup>
                <OutputType>Exe</OutputType>
                <TargetFramework>{Repository.Framework}</TargetFramework>
                <ImplicitUsings>enable</ImplicitUsings>
                <Nullable>enable</Nullable>
              </PropertyGroup>
              <ItemGroup>
                <PackageReference Include="RedisInfra.Components" Version="{workspace.Version}" />
                {moreReferences}
              </ItemGroup>
            </Project>
            """);
    }
}

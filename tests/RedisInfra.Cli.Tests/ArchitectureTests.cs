using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using System.Text.RegularExpressions;
using ArchUnitNET.Domain;
using ArchUnitNET.Fluent.Slices;
using ArchUnitNET.Loader;
using ArchUnitNET.xUnitV3;
using RedisInfra.Backups;
using RedisInfra.Client;
using RedisInfra.Components;
using RedisInfra.Engine.Core;
using RedisInfra.Operations;
using RedisInfra.Stacks;
using RedisInfra.Topology;
using RedisInfra.Verification;
using RedisInfra.Workloads;
using static ArchUnitNET.Fluent.ArchRuleDefinition;

namespace RedisInfra.Cli.Tests;

/// <summary>Enforces the dependency rules in docs/internals/architecture.md.</summary>
public sealed class ArchitectureTests
{
    private static readonly Architecture s_components = new ArchLoader().LoadAssemblies(typeof(Redis).Assembly, typeof(RedisTopology).Assembly).Build();

    private static readonly Architecture s_cli = new ArchLoader().LoadAssemblies(typeof(App).Assembly, typeof(StackEngine).Assembly).Build();

    public static TheoryData<System.Reflection.Assembly, string[]> Projects { get; } = new()
    {
        { typeof(RedisTopology).Assembly, [] },
        { typeof(Redis).Assembly, ["Backups", "Operations", "Topology", "Verification"] },
        { typeof(RedisClientSettings).Assembly, [] },
        { typeof(Verifier).Assembly, ["Client", "Topology"] },
        { typeof(BackupManifest).Assembly, ["Client", "Topology", "Verification"] },
        { typeof(WorkloadRun).Assembly, ["Client", "Topology", "Verification"] },
        { typeof(StackProgram).Assembly, ["Components", "Operations", "Topology", "Verification"] },
        { typeof(VerificationRun).Assembly, ["Client", "Topology", "Verification", "Workloads"] },
        { typeof(RollingRestart).Assembly, ["Backups", "Client", "Operations", "Topology", "Verification"] },
        { typeof(StackEngine).Assembly, ["Backups", "Components", "DayTwo", "Operations", "Stacks", "Topology", "Verification"] },
    };

    [Theory]
    [MemberData(nameof(Projects))]
    public void A_project_references_only_the_expected_projects(System.Reflection.Assembly project, string[] others)
    {
        const string Prefix = "RedisInfra.";
        var referenced = project.GetReferencedAssemblies()
            .Select(assembly => assembly.Name!)
            .Where(name => name.StartsWith(Prefix, StringComparison.Ordinal))
            .Select(name => name[Prefix.Length..]);
        Assert.Equal(others, referenced.Order(StringComparer.Ordinal));
    }

    [Fact]
    public void A_topology_is_plain_data() => Assert.All(
        typeof(RedisTopology).Assembly.GetReferencedAssemblies(), a => Assert.Matches(@"^(System\.|Fastenshtein$|Pulumi$)", a.Name));

    [Fact]
    public void The_verifier_runs_without_Pulumi() =>
        Assert.DoesNotContain(Directory.GetFiles(Path.Combine(AppContext.BaseDirectory, "verifier")), file => Path.GetFileName(file).StartsWith("Pulumi", StringComparison.Ordinal));

    [Fact]
    public void The_component_needs_backups_only_for_the_restore_drill()
    {
        using var assembly = new PEReader(File.OpenRead(typeof(Redis).Assembly.Location));
        var metadata = assembly.GetMetadataReader();
        var used = from type in metadata.TypeReferences.Select(metadata.GetTypeReference)
                   where metadata.GetString(type.Namespace) == typeof(RestoreDrill).Namespace
                   select metadata.GetString(type.Name);
        Assert.Equal([nameof(RestoreDrill)], used);
    }

    [Theory]
    [InlineData(typeof(UpdateSequence))]
    [InlineData(typeof(RollingRestart))]
    public void Operations_need_neither_pulumi_nor_a_terminal(System.Type operation) => Assert.DoesNotContain(
        operation.Assembly.GetReferencedAssemblies(),
        a => a.Name!.Contains("Pulumi", StringComparison.Ordinal) || a.Name is "System.Console" or "System.CommandLine" or "Spectre.Console");

    [Fact]
    public void The_embedded_engine_needs_no_terminal() => Assert.DoesNotContain(
        typeof(StackEngine).Assembly.GetReferencedAssemblies(), a => a.Name is "System.Console" or "System.CommandLine" or "Spectre.Console");

    [Fact]
    public void No_platform_names_a_topology() => Types().That().ResideInAssembly(typeof(Redis).Assembly)
        .Should().NotDependOnAny(typeof(StandaloneTopology), typeof(ReplicationTopology), typeof(SentinelTopology), typeof(ClusterTopology))
        .Check(s_components);

    [Fact]
    public void No_platform_depends_on_another_platform() =>
        SliceRuleDefinition.Slices().Matching("RedisInfra.Components.(*)").Should().NotDependOnEachOther().Check(s_components);

    [Fact]
    public void Only_the_process_runner_starts_a_process()
    {
        string[] markers = ["Process.Start(", "ProcessStartInfo", "new Process(", "new Process {"];
        var starting = from file in SourceFiles()
                       let source = File.ReadAllText(file)
                       where markers.Any(marker => source.Contains(marker, StringComparison.Ordinal))
                       select Path.GetFileName(file);
        Assert.Equal(["ProcessRunner.cs"], starting);
    }

    [Fact]
    public void Outside_its_own_folders_only_its_registration_names_a_platform()
    {
        string[] ownFolders = ["Local", "Docker", "Kubernetes", "Azure", "Aks"];
        string[] registrations = ["KnownMaintenance.cs", "KnownPlatforms.cs", "PlatformAccess.cs"];
        var naming = from file in SourceFiles()
                     let path = Path.GetRelativePath(Repository.Path(""), file)
                     where !path.Split(Path.DirectorySeparatorChar).Any(part => ownFolders.Concat(registrations).Contains(part, StringComparer.Ordinal))
                     from line in File.ReadLines(file)
                     where NamesPlatform(line)
                     select $"{path}: {line.Trim()}";
        Assert.Empty(naming);
    }

    [Theory]
    [InlineData("if (platform is KubernetesPlatform { Protect: false })", true)]
    [InlineData("var docker = access as DockerAccess;", true)]
    [InlineData("running.Platform == DeploymentSpec.Local", true)]
    [InlineData("Platform is \"local\" or \"docker\"", true)]
    [InlineData("\"azure-cache\" => 1,", true)]
    [InlineData("platform is NodePlatform", false)]
    [InlineData("/// See <see cref=\"KubernetesPlatform\"/>.", false)]
    public void A_test_of_the_platforms_kind_is_recognized(string line, bool namesPlatform) => Assert.Equal(namesPlatform, NamesPlatform(line));

    [Fact]
    public void CLI_folders_have_no_dependency_cycles() =>
        SliceRuleDefinition.Slices().Matching("RedisInfra.Cli.(*)").Should().BeFreeOfCycles().Check(s_cli);

    [Fact]
    public void Folders_of_the_embedded_engine_depend_one_way() =>
        SliceRuleDefinition.Slices().Matching("RedisInfra.Engine.(*)").Should().BeFreeOfCycles().Check(s_cli);

    private static IEnumerable<string> SourceFiles() => ((string[])["components", "stacks", "cli"])
        .SelectMany(folder => Directory.EnumerateFiles(Repository.Path(folder), "*.cs", SearchOption.AllDirectories));

    // A platform's constants and comments are no test of its kind. Neither is the name of a Pulumi package.
    private static bool NamesPlatform(string line)
    {
        const string Type = @"\b(Local|Docker|Kubernetes|Azure|Cache|ManagedRedis)(Platform|Access)\b(?!\.)";
        const string Kind = "\"(local|docker|kubernetes|azure-cache|azure-managed-redis)\"";
        const string Pattern = $@"{Type}|DeploymentSpec\.(Local|Docker|Kubernetes)\b|(?<!package )([=!]=|\b(is|not|or|case)) {Kind}|{Kind} (=>|[=!]=)";
        return Regex.IsMatch(line.Split("//")[0], Pattern, RegexOptions.ExplicitCapture, TimeSpan.FromSeconds(5));
    }
}

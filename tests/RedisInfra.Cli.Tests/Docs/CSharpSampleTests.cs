using System.Collections.Immutable;
using System.Globalization;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace RedisInfra.Cli.Tests.Docs;

/// <summary>The C# samples in the documentation compile against the public API.</summary>
public sealed class CSharpSampleTests
{
    private const string ImplicitUsings = """
        global using System;
        global using System.Collections.Generic;
        global using System.Linq;
        global using System.Threading;
        global using System.Threading.Tasks;
        """;

    // What a sample may use if it has no `using` of its own, and is therefore not a whole program.
    private const string Surroundings = """
        global using Azure.Identity;
        global using Microsoft.Extensions.DependencyInjection;
        global using Microsoft.Extensions.Hosting;
        global using OpenTelemetry.Trace;
        global using Pulumi;
        global using Pulumi.Kubernetes.Types.Inputs.Core.V1;
        global using RedisInfra.Components;
        global using RedisInfra.Stacks;
        global using RedisInfra.Testing;
        global using RedisInfra.Topology;
        global using StackExchange.Redis;
        global using Xunit;
        global using static Given;

        static class Given
        {
            public static IHostApplicationBuilder builder;
            public static Redis sessions;
        }

        // A stand-in for the package Microsoft.Azure.StackExchangeRedis.
        static class AzureCacheForRedis
        {
            public static Task<ConfigurationOptions> ConfigureForAzureWithTokenCredentialAsync(
                this ConfigurationOptions options, Azure.Core.TokenCredential credential) => null;
        }

        static class Project
        {
            public static RedisDeployments Define() => null;
        }
        """;

    // FileBasedProgram allows the `#:package` lines of a program that `dotnet run FILE` builds.
    private static readonly CSharpParseOptions s_language = new CSharpParseOptions(LanguageVersion.Latest).WithFeatures([new("FileBasedProgram", "true")]);

    private static readonly ImmutableArray<MetadataReference> s_assemblies =
        [.. ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!).Split(Path.PathSeparator).Select(path => MetadataReference.CreateFromFile(path))];

    public static TheoryData<string> Pages { get; } = [.. Manual.Pages.Where(page => Manual.Samples(page, "csharp").Any())];

    [Theory]
    [MemberData(nameof(Pages))]
    public void Every_sample_compiles(string page) => Assert.All(Manual.Samples(page, "csharp"), sample => Assert.Empty(ErrorsOf(sample)));

    [Fact]
    public void A_wrong_member_and_a_missing_using_are_found()
    {
        Assert.Contains("ConectionString", Assert.Single(ErrorsOf("var text = sessions.ConectionString;")), StringComparison.Ordinal);
        Assert.Contains("SentinelTopology", Assert.Single(ErrorsOf("using Pulumi;\nvar topology = new SentinelTopology();")), StringComparison.Ordinal);
    }

    [Fact]
    public void The_samples_of_the_last_release_compile_unless_the_changelog_has_their_upgrade_step()
    {
        Requires.That(Release.IsInHistory, "this clone does not have the released commit: run `git fetch --unshallow`");
        var commit = Repository.Read("build/released-commits.txt").Trim().Split('\n')[^1];
        var pages = Release.Git("ls-tree", "-r", "--name-only", commit).Split('\n').Where(file => file.EndsWith(".md", StringComparison.Ordinal));
        var samples = pages.SelectMany(page => Manual.SamplesIn(Release.Git("show", $"{commit}:{page}"), "csharp")).ToList();
        var changelog = Repository.Read("CHANGELOG.md");

        // The compiler quotes the name that is gone last.
        bool HasStep(string error) => error.Split('\'') is [.., var name, _] && changelog.Contains($"`{name}", StringComparison.Ordinal);

        Assert.NotEmpty(samples);
        Assert.All(samples.SelectMany(ErrorsOf), error => Assert.True(HasStep(error), error));
    }

    private static IEnumerable<string> ErrorsOf(string sample)
    {
        var tree = CSharpSyntaxTree.ParseText(sample, s_language);
        var root = tree.GetCompilationUnitRoot();
        var context = CSharpSyntaxTree.ParseText(ImplicitUsings + (root.Usings.Count == 0 ? Surroundings : ""), s_language);
        var kind = root.Members.OfType<GlobalStatementSyntax>().Any() ? OutputKind.ConsoleApplication : OutputKind.DynamicallyLinkedLibrary;
        var compilation = CSharpCompilation.Create("Sample", [tree, context], s_assemblies, new(kind));
        return compilation.GetDiagnostics()
            .Where(diagnostic => diagnostic.Severity == DiagnosticSeverity.Error)
            .Select(diagnostic => diagnostic.GetMessage(CultureInfo.InvariantCulture));
    }
}

using System.Collections.Immutable;
using System.Globalization;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using RedisInfra.Analyzers;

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

    [Theory]
    [InlineData("""new KubernetesPlatform { Labels = { { "a", "b" } } }""", "`Labels = new SettingsMap<string> {")]
    [InlineData("""new KubernetesPlatform { Labels = { ["a"] = "b" } }""", "`Labels = new SettingsMap<string> {")]
    [InlineData("""new KubernetesPlatform { Labels = new() { ["a"] = "b" } }""", "`Labels = new SettingsMap<string> {")]
    [InlineData("""new RedisSettings { Auth = { Users = { { "a", new() } } } }""", "`Users = new SettingsMap<UserSettings> {")]
    [InlineData("""new RedisArgs { UserPasswords = { { "a", "b" } } }""", "`UserPasswords = new SettingsMap<Input<string>> {")]
    [InlineData("""new UserSettings { Keys = new() { "a" } }""", "`Keys = [")]
    [InlineData("""new UserSettings { Keys = { "a" } }""", "`Keys = [")]
    [InlineData("""new AuthSettings { DefaultCommands = new() { "a" } }""", "`DefaultCommands = [")]
    public void An_initializer_that_cannot_set_a_collection_is_refused_with_the_form_that_can(string value, string form) =>
        Assert.Contains(ErrorsOf($"var value = {value};"), error => error.Contains(form, StringComparison.Ordinal));

    [Theory]
    [InlineData("""new KubernetesPlatform { LabelsFrom = { { "a", "b" } }, ImagePullSecretsFrom = { "a" } }""")]
    [InlineData("""new KubernetesPlatform { Labels = new SettingsMap<string> { { "a", "b" } }, Storage = new() { Size = "1Gi" } }""")]
    public void An_initializer_that_works_is_accepted(string value) => Assert.Empty(ErrorsOf($"var value = {value};"));

    private static IEnumerable<string> ErrorsOf(string sample)
    {
        var tree = CSharpSyntaxTree.ParseText(sample, s_language);
        var root = tree.GetCompilationUnitRoot();
        var context = CSharpSyntaxTree.ParseText(ImplicitUsings + (root.Usings.Count == 0 ? Surroundings : ""), s_language);
        var kind = root.Members.OfType<GlobalStatementSyntax>().Any() ? OutputKind.ConsoleApplication : OutputKind.DynamicallyLinkedLibrary;
        var compilation = CSharpCompilation.Create("Sample", [tree, context], s_assemblies, new(kind));
        var checks = CSharpGeneratorDriver.Create(new ImmutableInitializerCheck()).RunGenerators(compilation).GetRunResult();
        return compilation.GetDiagnostics().Concat(checks.Diagnostics)
            .Where(diagnostic => diagnostic.Severity == DiagnosticSeverity.Error)
            .Select(diagnostic => diagnostic.GetMessage(CultureInfo.InvariantCulture));
    }
}

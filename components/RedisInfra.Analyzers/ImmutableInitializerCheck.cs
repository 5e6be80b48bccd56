using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace RedisInfra.Analyzers;

/// <summary>
/// Refuses <c>Labels = { { "team", "shop" } }</c>. That is how Pulumi's own maps are filled, but on an immutable
/// collection it calls <c>Add</c> and discards the result, which no code can notice at run time.
/// </summary>
/// <remarks>It is a generator because those also run in a build without analyzers, such as the template's.</remarks>
[Generator(LanguageNames.CSharp)]
internal sealed class ImmutableInitializerCheck : IIncrementalGenerator
{
    private static readonly DiagnosticDescriptor s_setsNothing = new(
        "REDISINFRA001",
        "This initializer cannot set an immutable collection",
        "{0} is immutable, so this initializer cannot set it. Write `{0} = {1}`.",
        "Usage",
        DiagnosticSeverity.Error,
        isEnabledByDefault: true);

    public void Initialize(IncrementalGeneratorInitializationContext context)
    {
        var problems = context.SyntaxProvider.CreateSyntaxProvider((node, _) => FillsCollection(node), FindProblem);
        context.RegisterSourceOutput(problems.Where(problem => problem is not null), (output, problem) => output.ReportDiagnostic(problem!));
    }

    /// <summary>Whether the node is <c>X = { ... }</c> or <c>X = new() { ... }</c>, with at least one entry.</summary>
    private static bool FillsCollection(SyntaxNode node)
    {
        var value = (node as AssignmentExpressionSyntax)?.Right;
        var initializer = value as InitializerExpressionSyntax ?? (value as ImplicitObjectCreationExpressionSyntax)?.Initializer;
        return initializer?.Expressions.Count > 0;
    }

    private static Diagnostic? FindProblem(GeneratorSyntaxContext context, CancellationToken cancellation)
    {
        var assignment = (AssignmentExpressionSyntax)context.Node;
        var target = context.SemanticModel.GetSymbolInfo(assignment.Left, cancellation);
        if ((target.Symbol ?? target.CandidateSymbols.FirstOrDefault()) is not IPropertySymbol property)
            return null;

        var isOurs = property.ContainingAssembly.Name is "RedisInfra.Topology" or "RedisInfra.Components";
        if (!isOurs || WorkingFormOf(property.Type) is not { } form)
            return null;
        return Diagnostic.Create(s_setsNothing, assignment.GetLocation(), property.Name, form);
    }

    /// <summary>Returns null for a type that an initializer can fill.</summary>
    private static string? WorkingFormOf(ITypeSymbol type) => type switch
    {
        INamedTypeSymbol { Name: "Nullable", TypeArguments.Length: 1 } nullable => WorkingFormOf(nullable.TypeArguments[0]),
        INamedTypeSymbol { Name: "ImmutableArray" } => "[first, second]",
        INamedTypeSymbol { Name: "ImmutableSortedDictionary" } map =>
            $"new SettingsMap<{map.TypeArguments[1].ToDisplayString(SymbolDisplayFormat.MinimallyQualifiedFormat)}> {{ [key] = value }}",
        _ => null,
    };
}

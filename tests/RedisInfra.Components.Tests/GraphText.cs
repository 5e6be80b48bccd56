using Pulumi.Testing;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Components.Tests;

/// <summary>A recorded graph as text.</summary>
internal static class GraphText
{
    /// <summary>All resources with their inputs, but without the contents of files.</summary>
    public static string Of(Deployed deployed) => string.Concat(deployed.Mocks.Resources
        .OrderBy(r => r.Type, StringComparer.Ordinal).ThenBy(r => r.Name, StringComparer.Ordinal)
        .Select(r => $"{r.Type} {r.Name}\n" + string.Concat(r.Inputs
            .Where(i => i.Key is not "stdin" || IsShellText(i.Value)).OrderBy(i => i.Key, StringComparer.Ordinal)
            .Select(i => $"  {i.Key} = {(i.Key == "uploads" ? Files(i.Value) : WithoutReconciler(Of(i.Value)))}\n"))))
        .Replace(deployed.Redis.Plan.Fingerprint, "[fingerprint]", StringComparison.Ordinal)
        .Replace(ShellWord.Of(InstalledScripts.Sources["remove.sh"]), "[remove.sh]", StringComparison.Ordinal);

    public static IEnumerable<string> Names(Deployed deployed) =>
        deployed.Mocks.Resources.Select(r => $"{r.Type} {r.Name}").Order(StringComparer.Ordinal);

    public static string Of(object value) => value switch
    {
        string variable when variable.StartsWith($"{CommandRevision.Variable}=", StringComparison.Ordinal) =>
            $"{CommandRevision.Variable}=[revision]",
        IReadOnlyDictionary<string, object> map => string.Join(
            ", ",
            map.OrderBy(e => e.Key, StringComparer.Ordinal)
                .Select(e => $"{e.Key}: {(e.Key == CommandRevision.Variable ? "[revision]" : Of(e.Value))}")),
        IEnumerable<object> list => string.Join(", ", list.Select(Of)),
        _ => value.ToString()!,
    };

    // A Docker Command's standard input is its script. A local Command's is files.
    private static bool IsShellText(object input) => input is string text && text.StartsWith("export MSYS", StringComparison.Ordinal);

    private static string WithoutReconciler(string text) => text.Replace(
        ShellWord.WithinQuotes(NodeScripts.Read(typeof(DockerPlatform).Assembly)["docker-reconcile.sh"]), "[docker-reconcile.sh]", StringComparison.Ordinal);

    private static string Files(object uploads) => string.Concat(
        from upload in ((IEnumerable<object>)uploads).Cast<IReadOnlyDictionary<string, object>>()
        let file = (string)upload["file"]
        where !file.Contains("/bin/", StringComparison.Ordinal)
        select $"\n    {upload["permissions"]} {file}");
}

using System.Collections.Immutable;
using Pulumi;
using Pulumi.Utilities;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>The values of the references that a component got as outputs.</summary>
internal sealed record ResolvedReferences(ImmutableArray<ReferenceValue> Values)
{
    public static ResolvedReferences None { get; } = new([]);

    /// <summary>Whether this is a preview that lacks a value that the guards need.</summary>
    public bool PostponesGuards => Values.Any(value => value.IsPlaceholder && value.Reference.Setting.Reference!.IsGuarded);

    /// <summary>Whether an input that uses a value may have to be unknown or secret.</summary>
    public bool HasMarks => Values.Any(value => value.IsPlaceholder || value.IsSecret);

    public IEnumerable<string> SecretPaths => Values.Where(value => value.IsSecret).Select(value => value.Reference.Path);

    /// <summary>Keeps plain hashes of secret references out of the deployment's record.</summary>
    public PlannedDeployment Protect(PlannedDeployment planned) => SecretPaths.Any() ? planned with { PlatformMayHoldSecret = true } : planned;

    public bool Has(string path) => Values.Any(value => value.Reference.Path == path);

    /// <summary>Returns a copy of a component's arguments in which the values are plain, as if the user had written them.</summary>
    public T ApplyTo<T>(T args)
        where T : ResourceArgs => Values.IsEmpty
            ? args
            : ArgumentCopy.Of(args, path => Values.FirstOrDefault(each => each.Reference.Path == path) is { } value ? value.Reference.Combine(value.Json) : null);

    /// <summary>Leaves out the errors that a placeholder may have caused. The update checks the real value.</summary>
    public IEnumerable<SettingError> Checkable(IEnumerable<SettingError> errors) =>
        errors.Where(error => error.Code == "unsupported-on-platform" || !IsAboutPlaceholder(error.Path, error.ToString()));

    /// <inheritdoc cref="Checkable(IEnumerable{SettingError})"/>
    public IEnumerable<SettingAdvice> Checkable(IEnumerable<SettingAdvice> advice) => advice.Where(each => !IsAboutPlaceholder(each.Path, each.Message));

    /// <summary>Returns a value that may derive from any reference. It is unknown or secret if one of them is.</summary>
    public Output<T> Mark<T>(T value) => Mark(value, Values.Any(each => each.IsPlaceholder), Values.Any(each => each.IsSecret));

    /// <summary>Returns a value that is unknown if its texts contain a placeholder, and secret if they contain a secret reference.</summary>
    public Output<T> Mark<T>(T value, IReadOnlyCollection<string> texts) =>
        Mark(value, texts.Any(Placeholder.IsIn), Values.SelectMany(each => each.SecretTexts).Any(secret => texts.Any(text => Reveals(text, secret))));

    private static Output<T> Mark<T>(T value, bool isUnknown, bool isSecret)
    {
        var output = isUnknown ? OutputUtilities.CreateUnknown(value) : Output.Create(value);
        return isSecret ? Output.CreateSecret(output) : output;
    }

    // A virtual network's id is the beginning of its subnet's.
    private static bool Reveals(string text, string secret) =>
        text.Contains(secret, StringComparison.OrdinalIgnoreCase) || (text.Length > 0 && secret.StartsWith($"{text}/", StringComparison.OrdinalIgnoreCase));

    private bool IsAboutPlaceholder(string path, string text) =>
        Values.Any(value => value.IsPlaceholder && (Placeholder.IsIn(text) || value.Reference.Path == path));
}

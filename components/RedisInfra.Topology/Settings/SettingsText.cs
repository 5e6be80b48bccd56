using System.Diagnostics.CodeAnalysis;
using System.Text.Json.Serialization;
using Pulumi;

namespace RedisInfra.Topology;

/// <summary>A string argument that also takes another resource's output: <c>Namespace = "shop"</c> or <c>Namespace = output</c>.</summary>
/// <remarks>Only the conversions name Pulumi's types, so the verifier runs without Pulumi.dll.</remarks>
[JsonConverter(typeof(SettingValueConverter))]
public sealed record SettingsText : ISettingValue<string>
{
    private readonly string? _text;

    internal SettingsText(string text) => _text = text;

    /// <summary>The plain string.</summary>
    /// <exception cref="InvalidOperationException">The argument is an output.</exception>
    public string Value => _text ?? throw new InvalidOperationException("this argument is an output, so it has no plain value. Convert it to Input<string>");

    object ISettingValue.Plain => ToString();

    object? ISettingValue.Input => Input;

    internal object? Input { get; private init; }

    [return: NotNullIfNotNull(nameof(text))]
    public static implicit operator SettingsText?(string? text) => text is null ? null : new(text);

    [return: NotNullIfNotNull(nameof(input))]
    public static implicit operator SettingsText?(Input<string>? input) => input is null ? null : new(text: null!) { Input = input };

    [return: NotNullIfNotNull(nameof(output))]
    public static implicit operator SettingsText?(Output<string>? output) => output is null ? null : (SettingsText)(Input<string>)output;

    [return: NotNullIfNotNull(nameof(text))]
    public static implicit operator string?(SettingsText? text) => text?.Value;

    [return: NotNullIfNotNull(nameof(text))]
    public static implicit operator Input<string>?(SettingsText? text) => text is null ? null : (Input<string>?)text.Input ?? text.Value;

    public override string ToString() => _text ?? ReferenceAttribute.Unknown;
}

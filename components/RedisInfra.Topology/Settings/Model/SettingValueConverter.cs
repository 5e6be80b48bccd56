using System.Text.Json;
using System.Text.Json.Serialization;

namespace RedisInfra.Topology;

/// <summary>Stores an <see cref="ISettingValue"/> as its plain value.</summary>
internal sealed class SettingValueConverter : JsonConverterFactory
{
    public override bool CanConvert(Type typeToConvert) => true;

    public override JsonConverter CreateConverter(Type typeToConvert, JsonSerializerOptions options) =>
        (JsonConverter)Activator.CreateInstance(typeof(Of<>).MakeGenericType(typeToConvert))!;

    private sealed class Of<T> : JsonConverter<T>
        where T : ISettingValue
    {
        private readonly Type _plain = SettingsModel.PlainTypeOf(typeof(T));

        public override T Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            (T)SettingsModel.Wrap(typeof(T), JsonSerializer.Deserialize(ref reader, _plain, options)!);

        public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options) =>
            JsonSerializer.Serialize(writer, value.Plain, _plain, options);
    }
}

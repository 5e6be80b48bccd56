using System.Text.Json.Nodes;

namespace RedisInfra.Stacks;

/// <summary>The JSON Schema of a stack file, which editors use for completion, hover text and validation.</summary>
internal static class StackSchema
{
    /// <summary>Creates the schema for <c>Pulumi.STACK.yaml</c>, and for the configuration that <c>Pulumi.yaml</c> gives all stacks.</summary>
    public static JsonObject Create() => new()
    {
        ["$schema"] = "http://json-schema.org/draft-07/schema#",
        ["title"] = "RedisInfra stack file",
        ["type"] = "object",
        // Only Pulumi.yaml has a `name`.
        ["if"] = new JsonObject { ["required"] = new JsonArray("name") },
        ["then"] = new JsonObject { ["properties"] = new JsonObject { ["config"] = Config(ProjectKeySchema) } },
        ["else"] = new JsonObject
        {
            ["properties"] = new JsonObject
            {
                ["config"] = Config(setting => Key(setting)),
                ["encryptionsalt"] = StringSchema(
                    "The salt that, with the passphrase, decrypts `secure:` values. Pulumi and `redisinfra config set --secret` write it."),
                ["encryptedkey"] = StringSchema("The key that decrypts `secure:` values, itself encrypted by the secrets provider."),
                ["secretsprovider"] = StringSchema("The secrets provider that decrypts `secure:` values. Default: the passphrase."),
                ["environment"] = new JsonObject { ["description"] = "Pulumi ESC environments. Only the Pulumi CLI reads them." },
            },
            ["additionalProperties"] = false,
        },
        ["definitions"] = new JsonObject([
            new("deployment", SettingSchema.Group(StackSettings.Deployment)),
            new("text", SettingSchema.Text()),
            new("size", SettingSchema.Size()),
            new("duration", SettingSchema.Duration()),
            .. StackSettings.All.Select(s => KeyValuePair.Create(s.Name, (JsonNode?)SettingSchema.Of(s))),
        ]),
    };

    // Keys outside the `redisinfra:` namespace are not validated.
    private static JsonObject Config(Func<Setting, JsonNode> schemaOf) => new()
    {
        ["description"] = "Configuration by key. Keys in other namespaces, such as `pulumi:`, are not validated.",
        ["type"] = "object",
        ["properties"] = new JsonObject(
            StackSettings.All.Select(s => KeyValuePair.Create(StackConfig.KeyPrefix + s.Name, (JsonNode?)schemaOf(s)))),
        ["patternProperties"] = new JsonObject { [$"^(?!{StackConfig.KeyPrefix})"] = new JsonObject() },
        ["additionalProperties"] = false,
    };

    private static JsonObject Key(Setting setting) => new() { ["$ref"] = $"#/definitions/{setting.Name}", ["description"] = setting.Description };

    /// <summary>Returns the schema of a key in <c>Pulumi.yaml</c>, where the setting may also be nested under <c>value</c> or <c>default</c>.</summary>
    private static JsonObject ProjectKeySchema(Setting setting) => new()
    {
        ["description"] = setting.Description,
        ["if"] = new JsonObject { ["anyOf"] = new JsonArray(ObjectWithKey("value"), ObjectWithKey("default")) },
        ["then"] = new JsonObject { ["properties"] = new JsonObject { ["value"] = Key(setting), ["default"] = Key(setting) } },
        ["else"] = Key(setting),
    };

    private static JsonObject ObjectWithKey(string key) => new() { ["type"] = "object", ["required"] = new JsonArray(key) };

    private static JsonObject StringSchema(string description) => new() { ["type"] = "string", ["description"] = description };
}

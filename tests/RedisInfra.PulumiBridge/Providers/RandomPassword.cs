using System.Security.Cryptography;
using System.Text.Json.Nodes;

namespace RedisInfra.PulumiBridge.Providers;

/// <summary><c>random.RandomPassword</c>, without the minimum counts and the bcrypt hash.</summary>
internal sealed class RandomPassword : ResourceDouble
{
    protected override string[] Computed => ["result"];

    // Without a state this is an import, whose id is the password.
    public override Task<JsonObject?> ReadAsync(Operation operation) => Task.FromResult<JsonObject?>(
        operation.State.Count > 0 ? operation.State : new() { ["length"] = (double)operation.Id.Length, ["result"] = operation.Id });

    public override Task<(string Id, JsonObject State)> CreateAsync(Operation operation)
    {
        var inputs = operation.Inputs;
        string Class(string name, string characters) => (bool?)inputs[name] is false ? "" : characters;
        var alphabet = Class("lower", "abcdefghijklmnopqrstuvwxyz") + Class("upper", "ABCDEFGHIJKLMNOPQRSTUVWXYZ") + Class("numeric", "0123456789")
            + Class("special", (string?)inputs["overrideSpecial"] ?? "!@#$%&*()-_=+[]{}<>:?");
        return Task.FromResult(("none", inputs.With(new() { ["result"] = RandomNumberGenerator.GetString(alphabet, (int)(double)inputs["length"]!) })));
    }
}

using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using RedisInfra.Engine.Core;
using RedisInfra.Stacks;
using RedisInfra.Verification;

namespace RedisInfra.Cli.Changes;

/// <summary>A saved plan, which limits <c>up</c> to the changes that were reviewed. It holds no setting values.</summary>
internal sealed record PlanFile
{
    private const int CurrentSchema = 1;

    /// <summary>Makes the digest slow to compute, so that a weak password among the values cannot be brute-forced from it.</summary>
    private const int Iterations = 600_000;

    private static readonly JsonSerializerOptions s_json = new(JsonSerializerDefaults.Web) { WriteIndented = true };

    public int Schema { get; init; } = CurrentSchema;

    public required string Stack { get; init; }

    /// <summary>The planned operations, one per line, sorted by resource.</summary>
    public required ImmutableArray<string> Operations { get; init; }

    /// <summary>A random salt, so that equal plans have different digests.</summary>
    public required byte[] Salt { get; init; }

    /// <summary>A hash of the planned resources and of the stack file, which also configures the verification after the update.</summary>
    public required byte[] Digest { get; init; }

    public static PlanFile Of(string stack, Preview preview, RandomNumberGenerator random)
    {
        var salt = new byte[16];
        random.GetBytes(salt);
        return new() { Stack = stack, Operations = OperationsOf(preview.Plan), Salt = salt, Digest = DigestOf(preview.Plan, preview.File, salt) };
    }

    /// <exception cref="CommandException">The file is unreadable, is not a plan, or has another schema version.</exception>
    public static PlanFile Read(string path)
    {
        try
        {
            return JsonSerializer.Deserialize<PlanFile>(SmallFile.ReadText(path, SmallFile.MaxDocumentBytes), s_json) is { Schema: CurrentSchema } file
                ? file
                : throw CommandException.Usage("plan-version", $"--plan {path}: the plan was written by a different version of redisinfra: run `redisinfra preview --plan {ShellWord.ForMessage(path)}` again");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or JsonException)
        {
            throw CommandException.Usage("plan-unreadable", $"--plan {path}: not a plan file written by `redisinfra preview --plan` ({e.Message.ReplaceLineEndings(" ")})");
        }
    }

    public string ToJson() => JsonSerializer.Serialize(this, s_json) + "\n";

    /// <exception cref="CommandException">The plan is for another stack, or the stack file, the program or the deployment has changed since it was saved.</exception>
    public void Check(string stack, Plan now, StackFile file)
    {
        if (!string.Equals(stack, Stack, StringComparison.Ordinal))
            throw CommandException.Usage("plan-of-other-stack", $"--plan: the plan is for stack '{Stack}', not for '{stack}'");
        if (CryptographicOperations.FixedTimeEquals(DigestOf(now, file, Salt), Digest))
            return;

        var operations = OperationsOf(now);
        List<string> differences =
        [
            .. Operations.Except(operations, StringComparer.Ordinal).Select(line => $"  no longer needed: {line} [no-longer-needed]"),
            .. operations.Except(Operations, StringComparer.Ordinal).Select(line => $"  not in the plan: {line} [not-planned]"),
        ];
        if (differences.Count == 0)
            differences.Add("  a value has changed [value-changed]");

        const string Heading = "--plan: the stack has changed since the plan was saved, so nothing was applied: run `redisinfra preview` again";
        throw CommandException.Usage("plan-outdated", string.Join(Environment.NewLine, differences.Prepend(Heading)));
    }

    private static ImmutableArray<string> OperationsOf(Plan plan) =>
        [.. Operation.Sorted(plan.Changes).Select(o => $"{o.Kind.ToString().ToLowerInvariant()} {o.Resource}")];

    private static byte[] DigestOf(Plan plan, StackFile file, byte[] salt)
    {
        var lines = file.Values.Select(setting => $"{setting.Key} {setting.Value}").Append(plan.Digest.Value);
        var content = Encoding.UTF8.GetBytes(string.Join('\n', lines));
        return Rfc2898DeriveBytes.Pbkdf2(content, salt, Iterations, HashAlgorithmName.SHA256, SHA256.HashSizeInBytes);
    }
}

using System.Text.Json.Nodes;
using RedisInfra.Verification;

namespace RedisInfra.Engine;

/// <summary>Signs proofs of a stack, and checks another stack's proof against it.</summary>
internal sealed class StackProofs(EngineSession session)
{
    private readonly ProofKey _key = ProofKey.Read(session.Services.Environment);

    /// <summary>Checks the key and the commit now, so that no drill runs in vain. Returns the function that turns a report into a signed proof.</summary>
    /// <param name="readOutputs">Reads the stack's outputs after the verification. A targets file has none, so its settings are not compared.</param>
    /// <param name="remedy">What to run if the deployed settings differ from the stack file.</param>
    public async Task<Func<VerificationReport, string>> CreateSignerAsync(Func<JsonObject> readOutputs, string remedy)
    {
        var commit = await ReadCommitAsync();
        var (file, config) = session.ReadConfiguration();
        var settings = SealedSettings.Of(file, config, _key);
        return report =>
        {
            if (readOutputs()["settings"] is JsonObject deployed && !DeployedSettings.Match(deployed, config))
                throw CommandException.Usage("changes-not-applied", $"--proof: the deployed settings differ from the stack file, so no proof can be written. Run {remedy}");
            var unverified = settings.Keys.Where(name => !report.Deployments.ContainsKey(name));
            var proof = new Proof
            {
                Stack = session.Stack,
                Commit = commit,
                Version = report.Version ?? VerificationRun.Version,
                At = report.At ?? session.Time.GetUtcNow(),
                Settings = settings.RemoveRange(unverified),
                Report = JsonNode.Parse(report.ToJson())!,
            };
            return proof.Sign(_key);
        };
    }

    /// <summary>Checks whether the proof in a file allows deploying this stack.</summary>
    /// <param name="from">The stack that the proof must be for.</param>
    public async Task<StackPromotion> EvaluateAsync(string path, string from, TimeSpan maxAge, CancellationToken stop)
    {
        var proof = Proof.Read(path, _key);
        var (file, config) = session.ReadConfiguration();
        var commit = await ReadCommitAsync();
        var settings = SealedSettings.Of(file, config, _key);
        config = await KeptImages.ReadAsync(session, config, proof, stop);
        return StackPromotion.Evaluate(proof, from, commit, VerificationRun.Version, config, settings, session.Time.GetUtcNow(), maxAge);
    }

    private Task<string> ReadCommitAsync() => Commit.ReadAsync(session.Project.Directory, session.Project.StackFile(session.Stack));
}

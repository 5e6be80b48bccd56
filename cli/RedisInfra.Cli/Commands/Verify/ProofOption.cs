using System.CommandLine;
using System.CommandLine.Parsing;
using RedisInfra.Engine;
using RedisInfra.Verification;

namespace RedisInfra.Cli.Commands;

/// <summary>The <c>--proof</c> option, which writes a signed verification report for <c>promote</c>.</summary>
internal sealed class ProofOption
{
    private readonly Option<string?> _file = new("--proof")
    {
        Description = $"Write a proof for `promote`: the report, commit and settings, signed with {ProofKey.Variable}",
        HelpName = "FILE",
    };

    public void AddTo(Command command) => command.Options.Add(_file);

    public bool IsGiven(CommandResult result) => result.GetValue(_file) is not null;

    /// <summary>Returns the proof file, if one was requested.</summary>
    /// <param name="found">The stack as <c>verify</c> found it. Null for an update by the embedded engine.</param>
    public async Task<ReportFile<VerificationReport>[]> OpenAsync(ParseResult parsed, Session session, DeployedStack? found = null)
    {
        if (parsed.GetValue(_file) is not { } file)
            return [];
        var proofs = new StackProofs(session);
        var sign = await (found?.Source == StackSource.Pulumi
            ? proofs.CreateSignerAsync(() => found.Outputs, $"`{found.UpCommand}` first")
            : proofs.CreateSignerAsync(() => session.ReadStateOfKnownStack().State.Outputs.Plain, $"`redisinfra up --stack {session.Stack} --proof FILE`"));
        return [new(_file.Name, session.Services.PathOf(file), sign)];
    }
}

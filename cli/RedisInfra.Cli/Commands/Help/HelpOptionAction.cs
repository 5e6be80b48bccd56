using System.CommandLine;
using System.CommandLine.Invocation;

namespace RedisInfra.Cli.Commands;

/// <summary>Answers <c>--help</c>, because the parser's own help has neither groups nor examples.</summary>
internal sealed class HelpOptionAction(Terminal terminal) : SynchronousCommandLineAction
{
    public override bool ClearsParseErrors => true;

    public override int Invoke(ParseResult parseResult)
    {
        HelpText.Write(terminal.Ansi(), parseResult.CommandResult.Command);
        return ExitCodes.Done;
    }
}

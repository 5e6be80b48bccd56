using System.CommandLine;

namespace RedisInfra.Cli.Commands;

/// <summary>The argument <c>NAME</c> and the option <c>--deployment</c>, either of which limits a command to one deployment.</summary>
internal sealed class DeploymentChoice
{
    private readonly Argument<string?> _name = new("NAME") { Description = "Only this deployment", Arity = ArgumentArity.ZeroOrOne };
    private readonly Option<string?> _deployment = new("--deployment") { Description = "Same as NAME", HelpName = "NAME" };

    public void AddTo(Command command)
    {
        command.Arguments.Add(_name);
        command.Options.Add(_deployment);
        command.Validators.Add(result =>
        {
            // The parser takes a mistyped option for the argument.
            if (result.GetResult(_name)?.Tokens is not [{ Value: var name }])
                return;
            if (name.StartsWith('-'))
                result.AddError(UsageErrors.UnknownOption(name, result));
            else if (result.GetResult(_deployment)?.Tokens is [{ Value: var other }] && other != name)
                result.AddError($"--deployment {other}: conflicts with the argument {name}. Remove one of them");
        });
    }

    /// <summary>Returns the stack with only the chosen deployment, even if its cluster cannot be reached.</summary>
    /// <exception cref="CommandException">There is no deployment of that name.</exception>
    public DeployedStack Narrow(ParseResult parsed, DeployedStack stack)
    {
        if ((parsed.GetValue(_name) ?? parsed.GetValue(_deployment)) is not { } name)
            return stack;

        var known = stack.Deployments.Select(d => d.Name).Union(stack.Unreachable.Keys, StringComparer.Ordinal).ToList();
        if (!known.Contains(name))
            throw DeployedStack.UnknownDeployment(name, known);
        return stack with
        {
            Deployments = stack.Deployments.RemoveAll(d => d.Name != name),
            Unreachable = stack.Unreachable.RemoveRange(known.Where(other => other != name)),
        };
    }
}

using System.CommandLine;
using RedisInfra.Engine;

namespace RedisInfra.Cli.Commands;

/// <summary><c>--kubeconfig</c> and <c>--context</c>, which take precedence over the stack's <c>redisinfra:cluster</c>.</summary>
internal sealed class ClusterOptions
{
    private readonly Option<string?> _kubeconfig = new("--kubeconfig")
    {
        Description = "The kubeconfig for deployments on Kubernetes. Defaults to the stack's `redisinfra:cluster`, then KUBECONFIG, then ~/.kube/config",
        HelpName = "FILE",
    };

    private readonly Option<string?> _context = new("--context") { Description = "The kubeconfig's context. Defaults to the stack's `redisinfra:cluster`", HelpName = "NAME" };

    public void AddTo(Command command)
    {
        command.Options.Add(_kubeconfig);
        command.Options.Add(_context);
    }

    public ClusterSelector Read(ParseResult parsed, Services services)
    {
        var kubeconfig = parsed.GetValue(_kubeconfig) is { } file ? services.PathOf(file) : null;
        return new(kubeconfig, parsed.GetValue(_context), services.Environment);
    }
}

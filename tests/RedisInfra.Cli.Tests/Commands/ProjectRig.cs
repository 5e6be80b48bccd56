using RedisInfra.Operations;
using RedisInfra.Stacks;

namespace RedisInfra.Cli.Tests.Commands;

/// <summary>Runs the CLI with the real Pulumi program in a temporary project, without deploying.</summary>
internal sealed class ProjectRig : IDisposable
{
    private readonly Scratch _scratch = new();

    /// <summary>The user's answers to prompts, in order. Null means that there is no terminal.</summary>
    public Queue<string>? Answers { get; set; }

    /// <summary>The input for a hidden prompt, or from a pipe.</summary>
    public string Secret { get; set; } = "";

    public string? Passphrase { get; set; }

    public string? ProofKey { get; set; }

    /// <summary>Where the command looks for the Pulumi CLI. By default it finds none.</summary>
    public string? SearchPath { get; set; }

    /// <summary>By default, any verification throws.</summary>
    public VerificationRun? Verification { get; set; }

    /// <summary>Cancelling this token simulates Ctrl-C.</summary>
    public CancellationToken Stop { get; set; }

    public string Out { get; private set; } = "";

    public string Error { get; private set; } = "";

    public string this[string name]
    {
        get => File.ReadAllText(_scratch[name]);
        set => _scratch.Write(name, value);
    }

    public string PathOf(string name) => _scratch[name];

    public async Task<int> RunAsync(params string[] args)
    {
        await using var output = new StringWriter { NewLine = "\n" };
        await using var error = new StringWriter { NewLine = "\n" };
        var code = await App.RunAsync(args, new()
        {
            Definition = StackDefinition.Redis,
            Verification = Verification ?? new VerificationRun(
                (_, _) => throw new NotSupportedException(),
                _ => throw new NotSupportedException(),
                (_, _, _, _) => throw new NotSupportedException(),
                (_, _, _) => throw new NotSupportedException(),
                (_, _, _) => throw new NotSupportedException(),
                _ => throw new NotSupportedException(),
                TimeProvider.System),
            Terminal = new Terminal(output, error, () => Answers?.Dequeue(), Interactive: Answers is not null, Colour: false) { ReadSecret = _ => Secret },
            Environment = name => name switch
            {
                "PULUMI_CONFIG_PASSPHRASE" => Passphrase,
                "REDISINFRA_PROOF_KEY" => ProofKey,
                "PATH" => SearchPath,
                _ => null,
            },
            WorkingDirectory = _scratch.Path,
        }, Stop);
        (Out, Error) = (output.ToString(), error.ToString());
        return code;
    }

    public void Dispose() => _scratch.Dispose();
}

using Pulumi;
using Command = Pulumi.Command.Local.Command;
using CommandArgs = Pulumi.Command.Local.CommandArgs;

namespace RedisInfra.Components.Docker;

/// <summary>A Command that runs POSIX shell text on every operating system, with the same inputs on all of them.</summary>
/// <remarks>
/// The provider uses <c>/bin/sh -c</c>, or <c>cmd /C</c> on Windows. An <c>interpreter</c> would put one machine's path into the state. So the command is
/// a line that both accept, and the text is its standard input, which has no length limit and needs no quoting for cmd.
/// </remarks>
/// <param name="apply">The text that creates and updates.</param>
internal sealed class DockerCommand(string apply)
{
    /// <summary>The text that creates and updates.</summary>
    public string Apply { get; set; } = apply;

    /// <summary>The text that deletes, if there is any.</summary>
    public string? Delete { get; set; }

    public InputMap<string> Environment { get; } = new();

    public Command Register(string name, CustomResourceOptions options)
    {
        options.Provider = null; // the Docker provider is not a Command's
        var args = new CommandArgs { Create = Launcher("apply"), Update = Launcher("apply"), Stdin = Script(), Environment = Environment };
        if (Delete is not null)
        {
            args.Delete = Launcher("delete");
        }

        return new(name, args, options);
    }

    // sh runs `exec`, and the rest is a comment. cmd sets a variable and runs what follows `&`. Git for Windows puts only git on the PATH, and a shell
    // alias starts its sh.
    private static string Launcher(string function) => $"set redisinfra=;exec /bin/sh -s {function} #& git -c alias.redisinfra-sh=!sh redisinfra-sh -s {function}";

    // The variables stop Git for Windows from rewriting a container's paths in the arguments of docker.exe.
    private string Script() => string.Join(
        '\n',
        "export MSYS_NO_PATHCONV=1 MSYS2_ARG_CONV_EXCL='*'",
        $"apply() {{\n{Apply}\n}}",
        $"delete() {{\n{Delete ?? ":"}\n}}",
        "\"$1\" </dev/null\n").Replace("\r\n", "\n", StringComparison.Ordinal);
}

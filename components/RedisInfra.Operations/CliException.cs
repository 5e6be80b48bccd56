using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>A run that can't go on, told in words for the user.</summary>
internal sealed class CliException : Exception
{
    private CliException(int exitCode, string message)
        : base(message) => ExitCode = exitCode;

    public int ExitCode { get; }

    /// <summary>Reports bad usage or configuration under a stable code.</summary>
    public static CliException Usage(string code, string message) => Usage(MessageCode.Append(message, code));

    /// <summary>Passes on usage errors that were worded elsewhere, with the codes they have.</summary>
    public static CliException Usage(string messages) => new(ExitCodes.Usage, messages);

    /// <summary>Reports a failed deployment or verification, or an unusable state, under a stable code.</summary>
    public static CliException Failed(string code, string message) => Failed(MessageCode.Append(message, code));

    /// <summary>Passes on failures that were worded elsewhere, with the codes they have.</summary>
    public static CliException Failed(string messages) => new(ExitCodes.Failed, messages);
}

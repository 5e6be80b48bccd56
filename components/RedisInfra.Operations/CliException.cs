using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>A run that can't go on, told in words for the user.</summary>
internal sealed class CliException : Exception
{
    private CliException(int exitCode, string message)
        : base(message) => ExitCode = exitCode;

    public int ExitCode { get; }

    /// <summary>The stable code. Null for messages that were worded elsewhere.</summary>
    public string? Code { get; private init; }

    /// <summary>Reports bad usage or configuration under a stable code.</summary>
    public static CliException Usage(string code, string message) => new(ExitCodes.Usage, MessageCode.Append(message, code)) { Code = code };

    /// <summary>Passes on usage errors that were worded elsewhere, with the codes they have.</summary>
    public static CliException Usage(string messages) => new(ExitCodes.Usage, messages);

    /// <summary>Reports a failed deployment or verification, or an unusable state, under a stable code.</summary>
    public static CliException Failed(string code, string message) => new(ExitCodes.Failed, MessageCode.Append(message, code)) { Code = code };

    /// <summary>Passes on failures that were worded elsewhere, with the codes they have.</summary>
    public static CliException Failed(string messages) => new(ExitCodes.Failed, messages);
}

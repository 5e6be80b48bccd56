namespace RedisInfra.Engine;

/// <summary>An operation of <see cref="StackClient"/> was refused or has failed. The message is the CLI's, with its code, such as <c>[stack-locked]</c>.</summary>
public sealed class StackOperationException : Exception
{
    internal StackOperationException(Exception cause)
        : base(cause.Message, cause)
    {
    }
}

using System.Collections.Concurrent;
using RedisInfra.Topology;

namespace RedisInfra.Verification.Tests;

/// <summary>
/// Nodes with scripted replies. A reply's key is "node COMMAND ARGUMENTS", "* COMMAND ARGUMENTS" for any other node, or "node COMMAND" and
/// "* COMMAND" for any arguments.
/// </summary>
internal sealed class FakeNodes : IRedisNodes
{
    private readonly ConcurrentDictionary<string, object> _answers = new(StringComparer.Ordinal)
    {
        [$"* MEMORY USAGE {UnfinishedLoad.Key}"] = "",
        ["* INFO persistence replication"] = "",
        [$"* GET {UnfinishedLoad.Key}"] = "",
        ["* EVAL_RO"] = "",
    };

    public FakeNodes Answer(string question, object answer)
    {
        _answers[question] = answer;
        return this;
    }

    /// <summary>Makes the node unreachable.</summary>
    public FakeNodes Lose(string node) => Answer(node, new RedisNodeException(node, "can't be reached", refused: false));

    /// <summary>Makes the node answer with an error.</summary>
    public FakeNodes Refuse(string question, string error) =>
        Answer(question, new RedisNodeException(question.Split(' ')[0], error, refused: true));

    public Task<string> TextAsync(RunningNode node, Login login, params string[] command) => AnswerAsync<string>(node, command);

    public Task<string[]> ListAsync(RunningNode node, Login login, params string[] command) => AnswerAsync<string[]>(node, command);

    public Task<string[][]> TableAsync(RunningNode node, Login login, params string[] command) => AnswerAsync<string[][]>(node, command);

    public Task<string> SendUnauthenticatedAsync(RunningNode node, string line) => AnswerAsync<string>(node, ["stranger", line]);

    public async Task<string?> PingWithoutTlsAsync(RunningNode node) =>
        await AnswerAsync<string>(node, ["plain"]) is { Length: > 0 } answer ? answer : null;

    public Task<DateTimeOffset> ReadCertificateExpiryAsync(RunningNode node) => AnswerAsync<DateTimeOffset>(node, ["certificate"]);

    /// <summary>The reply on a raw connection, except for the key of a check. Default: an error that takes no effect.</summary>
    public string RawReply { get; set; } = "-ERR fake nodes store nothing";

    public Task<Stream> OpenStreamAsync(RunningNode node) =>
        Task.FromException<Stream>(new RedisNodeException(node.Name, "can't be reached", refused: false));

    public Task<IRawConnection> DialAsync(RunningNode node, TimeSpan timeout) => Task.FromResult<IRawConnection>(new FixedReply(RawReply));

    public Task<IRawConnection> LogInAsync(RunningNode node, string user, string password) =>
        Task.FromException<IRawConnection>(new RedisNodeException(node.Name, "can't be reached", refused: false));

    private Task<T> AnswerAsync<T>(RunningNode node, string[] command)
    {
        var words = string.Join(' ', command);
        var answer = new[] { node.Name, $"{node.Name} {words}", $"* {words}", $"{node.Name} {command[0]}", $"* {command[0]}" }
            .Select(q => _answers.GetValueOrDefault(q)).FirstOrDefault(a => a is not null);
        return answer switch
        {
            T reply => Task.FromResult(reply),
            Func<T> computeReply => Task.FromResult(computeReply()),
            Exception e => Task.FromException<T>(e),
            _ => throw new InvalidOperationException($"the test gives {node.Name} no reply to {words}"),
        };
    }

    private sealed class FixedReply(string reply) : IRawConnection
    {
        private string _value = "";

        public Task<string> AskAsync(params string[] words)
        {
            if (words is not [_, var key, ..] || !key.StartsWith("redisinfra:check:", StringComparison.Ordinal))
                return Task.FromResult(reply);
            if (words is ["SET", _, var value, ..])
                _value = value;
            return Task.FromResult(words[0] == "GET" ? $"${_value.Length}\n{_value}" : "+OK");
        }

        public void Dispose()
        {
            // Nothing is open.
        }
    }
}

namespace RedisInfra.Chaos.Paired;

/// <summary>Keeps a server busy with slow commands, back to back. They sleep, so they take no CPU time from other runs.</summary>
internal sealed class Saturation
{
    private Task _sending = Task.CompletedTask;
    private volatile bool _hasEnded;

    public async Task BeginAsync(StageNode node)
    {
        await Shard.ExpectAsync([node], "DEBUG SLEEP 0", reply => reply == "+OK");
        _sending = SendAsync(node);
    }

    public Task EndAsync()
    {
        _hasEnded = true;
        return _sending;
    }

    private async Task SendAsync(StageNode node)
    {
        using var link = new NodeLink(node.Files);
        while (!_hasEnded)
        {
            if (await link.AskAsync("DEBUG SLEEP 1.5") != "+OK")
                await Task.Delay(100);
        }
    }
}

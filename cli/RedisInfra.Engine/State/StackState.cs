using System.Text.Json.Nodes;

namespace RedisInfra.Engine.State;

/// <summary>The embedded engine's in-memory state of a stack: its resources, outputs and key counts.</summary>
internal sealed class StackState
{
    private readonly Dictionary<long, ResourceState> _resources = [];
    private readonly Dictionary<ResourceKey, long> _current = [];
    private int _pendingDeletionCount;

    public StackOutputs Outputs { get; set; } = StackOutputs.None;

    /// <summary>Each deployment's last key count, by name. Verification uses it to detect lost keys.</summary>
    public JsonObject Counts { get; set; } = [];

    /// <summary>Each deployment's <see cref="DrillHistory"/>, by name.</summary>
    public JsonObject Drills { get; set; } = [];

    public long LastNumber { get; private set; }

    public IReadOnlyCollection<ResourceState> Resources => _resources.Values;

    public ResourceState? Current(ResourceKey key) =>
        _current.TryGetValue(key, out var number) ? _resources[number] : null;

    public ResourceState? Find(long number) => _resources.GetValueOrDefault(number);

    /// <summary>Returns the resources with this key that await deletion.</summary>
    public IReadOnlyList<ResourceState> PendingDeletions(ResourceKey key) =>
        _pendingDeletionCount == 0 ? [] : [.. _resources.Values.Where(r => r.AwaitsDeletion && r.Key == key)];

    public long NextNumber() => ++LastNumber;

    public void Put(ResourceState resource)
    {
        if (Find(resource.Number) is { AwaitsDeletion: true })
            _pendingDeletionCount--;
        if (resource.AwaitsDeletion)
            _pendingDeletionCount++;
        LastNumber = Math.Max(LastNumber, resource.Number);
        _resources[resource.Number] = resource;
        if (!resource.AwaitsDeletion)
            _current[resource.Key] = resource.Number;
        else if (_current.TryGetValue(resource.Key, out var number) && number == resource.Number)
            _current.Remove(resource.Key);
    }

    public void Remove(long number)
    {
        if (!_resources.Remove(number, out var gone))
            return;
        if (gone.AwaitsDeletion)
            _pendingDeletionCount--;
        if (_current.TryGetValue(gone.Key, out var current) && current == number)
            _current.Remove(gone.Key);
    }
}

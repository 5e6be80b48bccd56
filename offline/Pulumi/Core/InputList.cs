using System.Collections;
using System.Collections.Immutable;

namespace Pulumi;

/// <summary>A list input. Both the list and its items may be outputs. Supports collection initializers.</summary>
public sealed class InputList<T> : Input<ImmutableArray<T>>, IEnumerable, IAsyncEnumerable<Input<T>>
{
    // Each addition is stored as a segment, so the list is resolved once instead of after every addition.
    private readonly List<(Func<Output<ImmutableArray<T>>> Resolve, Input<T>[]? Items)> _segments = [];

    // As in the official SDK, an empty list keeps its output until the next addition.
    private Output<ImmutableArray<T>>? _empty;

    public InputList()
    {
    }

    private InputList(Output<ImmutableArray<T>> values) => _segments.Add((() => values, null));

    private InputList(IEnumerable<Input<T>> values) => Add([.. values]);

    public void Add(params Input<T>[] inputs)
    {
        _empty = null;
        if (inputs.Length > 0)
            _segments.Add((() => Output.All(inputs), inputs));
    }

    public void Add(InputList<T> inputs) => AddRange(inputs);

    public void AddRange(InputList<T> inputs)
    {
        _empty = null;
        _segments.AddRange([.. inputs._segments]);
    }

    public InputList<T> Concat(InputList<T> other)
    {
        var all = new InputList<T>();
        all.AddRange(this);
        all.AddRange(other);
        return all;
    }

    public static implicit operator InputList<T>(T value) => new([(Input<T>)value]);

    public static implicit operator InputList<T>(Output<T> value) => new([(Input<T>)value]);

    public static implicit operator InputList<T>(Input<T> value) => new([value]);

    public static implicit operator InputList<T>(T[] values) => new(values.Select(value => (Input<T>)value));

    public static implicit operator InputList<T>(Output<T>[] values) => new(values.Select(value => (Input<T>)value));

    public static implicit operator InputList<T>(Input<T>[] values) => new(values.AsEnumerable());

    public static implicit operator InputList<T>(List<T> values) => new(values.Select(value => (Input<T>)value));

    public static implicit operator InputList<T>(List<Output<T>> values) => new(values.Select(value => (Input<T>)value));

    public static implicit operator InputList<T>(List<Input<T>> values) => new(values.AsEnumerable());

    public static implicit operator InputList<T>(ImmutableArray<T> values) => new(Output.Create(values));

    public static implicit operator InputList<T>(ImmutableArray<Output<T>> values) =>
        new(values.Select(value => (Input<T>)value));

    public static implicit operator InputList<T>(ImmutableArray<Input<T>> values) => new(values.AsEnumerable());

    public static implicit operator InputList<T>(Output<T[]> values) => new(values.Apply(ImmutableArray.Create));

    public static implicit operator InputList<T>(Output<List<T>> values) => new(values.Apply(ImmutableArray.CreateRange));

    public static implicit operator InputList<T>(Output<IEnumerable<T>> values) =>
        new(values.Apply(ImmutableArray.CreateRange));

    public static implicit operator InputList<T>(Output<ImmutableArray<T>> values) => new(values);

    IEnumerator IEnumerable.GetEnumerator() => throw new NotSupportedException(
        $"A {GetType().FullName} cannot be synchronously enumerated. Use {nameof(GetAsyncEnumerator)} instead.");

    public async IAsyncEnumerator<Input<T>> GetAsyncEnumerator(CancellationToken cancellationToken)
    {
        var data = await Resolve().Data.ConfigureAwait(false);
        if (!data.IsKnown)
            yield break;

        foreach (var value in data.Value)
            yield return value;
    }

    private protected override Output<ImmutableArray<T>> Resolve() => _segments switch
    {
        [] => _empty ??= Output.Create(ImmutableArray<T>.Empty),
        [var only] => only.Resolve(),
        _ => Output.All(_segments.Select(segment => segment.Resolve())).Apply(segments => segments.SelectMany(segment => segment).ToImmutableArray()),
    };

    private protected override IOutput ResolveNested() => Output
        .All(_segments.Select(segment => segment.Items is { } items
            ? Output.Create<IEnumerable<object?>>(items)
            : segment.Resolve().Apply(values => values.IsDefault ? [] : values.Cast<object?>())))
        .Apply(segments => segments.SelectMany(segment => segment).ToImmutableArray());
}

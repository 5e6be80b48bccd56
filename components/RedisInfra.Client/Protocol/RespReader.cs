using System.Text;

namespace RedisInfra.Client;

/// <summary>
/// Builds values from the tokens of a <see cref="RespParser"/>: a string for a line, bytes for a bulk string, an array, null, or a
/// <see cref="RefusedException"/> for an error. Its memory grows with the bytes that have arrived, not with the length that a header claims.
/// </summary>
internal sealed class RespReader
{
    public const int MaxDepth = 64;

    private const int GrowthFactor = 16;
    private const int TrustedBytes = 1024 * 1024;
    private const int TrustedElements = 1024;

    private readonly RespParser _parser = new();
    private readonly Unfinished<object?>[] _arrays = new Unfinished<object?>[MaxDepth];
    private Unfinished<byte> _bulk;
    private IBulkSink? _sink;
    private int _depth;

    /// <summary>The first byte of the last value, such as <c>+</c> or <c>:</c>.</summary>
    public char Type { get; private set; }

    /// <summary>Gets the length of each bulk string. Returns where its bytes go, or null to keep them in memory.</summary>
    public Func<long, IBulkSink?>? Divert { get; set; }

    public static string TextOf(object? value) => value is byte[] bytes ? Encoding.UTF8.GetString(bytes) : value as string ?? "";

    /// <summary>Takes the next value from the start of the bytes. Returns false if it took them all, and needs more.</summary>
    /// <exception cref="RespProtocolException">The bytes are not RESP, or the value is too large.</exception>
    public bool TryRead(ref ReadOnlySpan<byte> bytes, out object? value)
    {
        while (_parser.TryRead(ref bytes, out var token))
        {
            if (TryCompleteElement(token, out value) && TryCompleteArrays(ref value))
                return true;
        }

        value = null;
        return false;
    }

    private bool TryCompleteElement(in RespToken token, out object? element)
    {
        element = null;
        if (_depth == 0 && token.Kind is not (RespTokenKind.BulkPart or RespTokenKind.BulkEnd))
            Type = token.Type;
        switch (token.Kind)
        {
            case RespTokenKind.BulkHeader:
                _sink = Divert?.Invoke(token.Length);
                if (_sink is null)
                    _bulk = new(token.Length, TrustedBytes);
                return false;
            case RespTokenKind.BulkPart or RespTokenKind.BulkEnd when _sink is not null:
                _sink.Write(token.Bytes);
                element = _sink;
                return token.Kind == RespTokenKind.BulkEnd;
            case RespTokenKind.BulkPart:
                _bulk.Add(token.Bytes);
                return false;
            case RespTokenKind.BulkEnd:
                _bulk.Add(token.Bytes);
                element = _bulk.Take();
                return true;
            case RespTokenKind.ArrayHeader when token.Length == 0:
                element = Array.Empty<object?>();
                return true;
            case RespTokenKind.ArrayHeader when _depth == MaxDepth:
                throw new RespProtocolException("arrays are nested too deeply");
            case RespTokenKind.ArrayHeader:
                _arrays[_depth++] = new(token.Length, TrustedElements);
                return false;
            case RespTokenKind.Line:
                var text = token.Bytes.SequenceEqual("OK"u8) ? "OK" : Encoding.UTF8.GetString(token.Bytes);
                element = token.Type == '-' ? new RefusedException(text) : text;
                return true;
            default:
                return token.Kind == RespTokenKind.Null;
        }
    }

    /// <summary>Adds an element to the innermost array. Returns whether that completes the outermost value.</summary>
    private bool TryCompleteArrays(ref object? value)
    {
        for (; _depth > 0; _depth--)
        {
            ref var array = ref _arrays[_depth - 1];
            array.Add(value);
            if (!array.IsComplete)
                return false;
            value = array.Take();
        }

        return true;
    }

    /// <summary>A string or an array whose items are still arriving.</summary>
    private struct Unfinished<T>
    {
        private readonly int _length;
        private T[] _items;
        private int _count;

        /// <param name="trusted">How many items may be allocated before any has arrived.</param>
        public Unfinished(long length, int trusted)
        {
            _length = length <= Array.MaxLength ? (int)length : throw new RespProtocolException("a value is too large");
            _items = new T[CapacityFor(trusted / GrowthFactor)];
        }

        public readonly bool IsComplete => _count == _length;

        public void Add(T item)
        {
            MakeRoom(1);
            _items[_count++] = item;
        }

        public void Add(ReadOnlySpan<T> items)
        {
            MakeRoom(items.Length);
            items.CopyTo(_items.AsSpan(_count));
            _count += items.Length;
        }

        public T[] Take()
        {
            var items = _items;
            this = default;
            return items;
        }

        private void MakeRoom(int added)
        {
            if (_count + added > _items.Length)
                Array.Resize(ref _items, CapacityFor(_count + added));
        }

        // Each step is a fraction of the whole, so the last step copies little, and leaves no spare room.
        private readonly int CapacityFor(int needed)
        {
            var capacity = _length;
            while (capacity / GrowthFactor > needed)
                capacity /= GrowthFactor;
            return capacity;
        }
    }
}

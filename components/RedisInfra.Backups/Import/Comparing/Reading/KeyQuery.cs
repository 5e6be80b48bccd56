using System.Globalization;
using System.Text;
using RedisInfra.Client;

namespace RedisInfra.Backups;

/// <summary>A command without its key, which is encoded once however many keys it is sent for.</summary>
internal sealed class KeyQuery
{
    private readonly byte[][] _name;
    private readonly byte[][] _arguments;

    /// <param name="name">The words before the key, such as <c>MEMORY USAGE</c>.</param>
    /// <param name="arguments">The words after the key. Each is a byte array, a string or a number.</param>
    public KeyQuery(string name, params object[] arguments)
    {
        _name = Array.ConvertAll(name.Split(' '), Encoding.ASCII.GetBytes);
        _arguments = Array.ConvertAll(
            arguments, word => word as byte[] ?? Encoding.ASCII.GetBytes(Convert.ToString(word, CultureInfo.InvariantCulture)!));
    }

    public static KeyQuery Dump { get; } = new("DUMP");

    /// <param name="key">Null for a command that has no key.</param>
    public void Write(byte[]? key, RespWriter writer)
    {
        writer.BeginCommand(_name.Length + (key is null ? 0 : 1) + _arguments.Length);
        foreach (var word in _name)
            writer.WriteWord(word);
        if (key is not null)
            writer.WriteWord(key);
        foreach (var word in _arguments)
            writer.WriteWord(word);
    }
}

using System.Text;

namespace RedisInfra.Backups.Tests;

/// <summary>Builds compact encodings, also those that the installed server does not write.</summary>
internal static class Packed
{
    /// <param name="elements">Strings, and integers below 128.</param>
    public static byte[] Listpack(params object[] elements) => Listpack(isWide: true, elements);

    /// <param name="isWide">Whether the length after an element of 16,383 bytes has a leading zero.</param>
    public static byte[] Listpack(bool isWide, object[] elements)
    {
        byte[] Encode(object element) => element switch
        {
            int number => [(byte)number, 1],
            string { Length: < 64 } text => [(byte)(0x80 | text.Length), .. Encoding.ASCII.GetBytes(text), (byte)(text.Length + 1)],
            string { Length: 16_378 } text => [0xF0, 0xFA, 0x3F, 0, 0, .. Encoding.ASCII.GetBytes(text), .. isWide ? new byte[] { 0, 0xFF } : [0x7F], 0xFF],
            _ => throw new ArgumentException("unsupported element", nameof(elements)),
        };

        byte[] content = [.. elements.SelectMany(Encode)];
        return [.. BitConverter.GetBytes(content.Length + 7), .. BitConverter.GetBytes((ushort)elements.Length), .. content, 0xFF];
    }

    /// <summary>The elements of a node with the entries 0-1 and 0-2.</summary>
    public static object[] StreamNode(string first, string second) => [2, 0, 1, "field", 0, 2, 0, 1, first, 4, 2, 0, 2, second, 4];

    /// <summary>Writes a stream with one node, and with the entry 0-1 pending in a group.</summary>
    public static void Stream(RdbOutput output, byte[] node, int entries = 2, int lastId = 2, byte ownedId = 1)
    {
        static byte[] Id(byte sequence) => [.. new byte[15], sequence];

        output.Length(1).Text(Id(0)).Text(node).Length(entries).Length(0).Length(lastId);
        output.Length(1).Text("group"u8).Length(0).Length(1).Length(1).Bytes(Id(1)).Int64(1).Length(1);
        output.Length(1).Text("consumer"u8).Int64(1).Length(1).Bytes(Id(ownedId));
    }
}

using System.Runtime.InteropServices;

namespace RedisInfra.Backups;

/// <summary>How many of a command's arguments a <see cref="CommandScanner"/> keeps, and how much of each.</summary>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct ArgumentLimit(int Count, int BytesOfEach = int.MaxValue);

using System.Globalization;

namespace RedisInfra.Verification;

/// <summary>An input exceeds its limit in <see cref="SmallFile"/>. The message does not name the file, because its path may be a secret.</summary>
internal sealed class FileTooLargeException(int limit)
    : IOException(string.Create(CultureInfo.InvariantCulture, $"it is larger than the limit of {limit >> 20} MiB, so it may be the wrong file"));

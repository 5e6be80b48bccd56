namespace RedisInfra.Backups.Tests;

/// <summary>RDB files of real servers, in Base64.</summary>
internal static class RdbSamples
{
    /// <summary>Written by Redis 8.8: a string, a set, a stream with a pending entry, and a function library.</summary>
    public const string Redis8 = """
        UkVESVMwMDE0+glyZWRpcy12ZXIFOC44LjD6CnJlZGlzLWJpdHPAQPoFY3RpbWXC5YEva/oIdXNlZC1tZW3CUMwNAPoIYW9mLWJhc2XAAPVARiMhbHVhIG5hbWU9bGliCnJlZGlzLnJlZ2lzdGVyX2
        Z1bmN0aW9uKCdvbmUnLCBmdW5jdGlvbigpIHJldHVybiAxIGVuZCn+APsDABsGc3RyZWFtARAAAAAAAAAAAQAAAAAAAAABHR0AAAAKAAEBAAEBAYFhAgABAgEAAQABgWICBAH/AQEBAQEAAAEBBWdy
        b3VwAQEBAQAAAAAAAAABAAAAAAAAAAE0aJOxogEAAAEBCGNvbnN1bWVyNGiTsaIBAAA0aJOxogEAAAEAAAAAAAAAAQAAAAAAAAABAEBkQGQAAAAUA3NldCsrAAAACACBYQIHAd7UAs+gAvEwdQPyAO
        6FBPMAlDV3BfQAGnEYAgAAAAn/AAR0ZXh0BXZhbHVl/2OQN6vnrDgL
        """;

    /// <summary>Written by Redis 8.8: the hashes <c>small</c> and <c>large</c>, whose fields <c>early</c> and <c>late</c> expire in 2100.</summary>
    public const string Redis8FieldTtls = """
        UkVESVMwMDE0+glyZWRpcy12ZXIFOC44LjD6CnJlZGlzLWJpdHPAQPoFY3RpbWXC5YEva/oIdXNlZC1tZW3CgJYPAPoIYW9mLWJhc2XAAP4A+wIAGAVsYXJnZQDYwyy7AwAAA0H1BGxhdGXAAgEFZW
        FybHnAAQAEa2VwdMMJQEYBeHjgOQABeHgZBXNtYWxsANjDLLsDAAA3NwAAAAkAhWVhcmx5BgEB9ADYwyy7AwAACYRsYXRlBQIB9PTZwyy7AwAACYRrZXB0BYF4AgAB//8cY4bdPhWvWg==
        """;

    /// <summary>Written by Valkey 9.1: a string, a set, a stream with a pending entry, and a function library.</summary>
    public const string Valkey9 = """
        VkFMS0VZMDgw+gp2YWxrZXktdmVyBTkuMS4w+gpyZWRpcy1iaXRzwED6BWN0aW1lwuaBL2v6CHVzZWQtbWVtwsjCEAD6CGFvZi1iYXNlwAD1QEYjIWx1YSBuYW1lPWxpYgpyZWRpcy5yZWdpc3Rlcl
        9mdW5jdGlvbignb25lJywgZnVuY3Rpb24oKSByZXR1cm4gMSBlbmQp/gD7AwAABHRleHQFdmFsdWUUA3NldCsrAAAACACBYQIHAd7UAs+gAvEwdQPyAO6FBPMAlDV3BfQAGnEYAgAAAAn/FQZzdHJl
        YW0BEAAAAAAAAAABAAAAAAAAAAEdHQAAAAoAAQEAAQEBgWECAAECAQABAAGBYgIEAf8BAQEBAQAAAQEFZ3JvdXABAQEBAAAAAAAAAAEAAAAAAAAAASluk7GiAQAAAQEIY29uc3VtZXIpbpOxogEAAC
        luk7GiAQAAAQAAAAAAAAABAAAAAAAAAAH/qKEk1CELLbo=
        """;

    /// <summary>Written by Valkey 9.1: the hashes <c>small</c> and <c>large</c>, whose fields <c>early</c> and <c>late</c> expire in 2100.</summary>
    public const string Valkey9FieldTtls = """
        VkFMS0VZMDgw+gp2YWxrZXktdmVyBTkuMS4w+gpyZWRpcy1iaXRzwED6BWN0aW1lwuaBL2v6CHVzZWQtbWVtwnCzEgD6CGFvZi1iYXNlwAD+APsCABYFc21hbGwDBGtlcHQBeP//////////BWVhcm
        x5wAEA2MMsuwMAAARsYXRlwAL02cMsuwMAABYFbGFyZ2UDBGtlcHTDCUBGAXh44DkAAXh4//////////8FZWFybHnAAQDYwyy7AwAABGxhdGXAAvTZwyy7AwAA/5HDFyV7xkCt
        """;
}

namespace RedisInfra.Topology;

/// <summary>Existing certificates, as PEM files. All nodes use the same certificate, so it must include every node's host.</summary>
public sealed record TlsFiles
{
    /// <summary>The certificate and any intermediate certificates, in any order. Relative paths start at the project.</summary>
    public string Certificate { get; init; } = "";

    /// <summary>The certificate's private key, RSA or ECDSA and not encrypted. The file must be readable only by its owner.</summary>
    public string Key { get; init; } = "";

    /// <summary>The CAs that nodes and clients trust, in any order. Each may be a root or an intermediate CA.</summary>
    public string Authority { get; init; } = "";

    /// <summary>Returns these files with their relative paths resolved against a directory.</summary>
    internal TlsFiles In(string directory)
    {
        string PathOf(string file) => file.Length == 0 ? file : Path.Combine(directory, UserPath.ExpandHome(file));
        return new() { Certificate = PathOf(Certificate), Key = PathOf(Key), Authority = PathOf(Authority) };
    }
}

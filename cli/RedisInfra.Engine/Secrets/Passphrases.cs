using System.Collections.Concurrent;
using System.Security.Cryptography;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Engine.Secrets;

/// <summary>Derives ciphers from the stack's passphrase. Key derivation is deliberately slow, so each cipher is cached by its salt.</summary>
internal sealed class Passphrases(Func<string, string?> environment)
{
    private const string Variable = "PULUMI_CONFIG_PASSPHRASE";
    private const string Check = "pulumi";
    private const int SaltBytes = 8;
    private const string FileVariable = "PULUMI_CONFIG_PASSPHRASE_FILE";

    private readonly ConcurrentDictionary<string, Cipher> _open = new(StringComparer.Ordinal);

    /// <param name="encryptionSalt">The stack file's value: <c>v1:salt:v1:nonce:ciphertext</c>.</param>
    /// <param name="file">The file that holds the salt, for messages.</param>
    public Cipher Open(string encryptionSalt, string file) => _open.GetOrAdd(encryptionSalt, salt => Derive(salt, file));

    /// <summary>Decrypts a stack file's <c>secure:</c> value. Returns null if the value is damaged.</summary>
    public string? Decrypt(string file, string encryptionSalt, string ciphertext) => Open(encryptionSalt, file).Decrypt(ciphertext);

    /// <summary>Encrypts a value for a stack file. Creates an <c>encryptionsalt</c> for a stack that has no secrets yet.</summary>
    public (string Ciphertext, string EncryptionSalt) Encrypt(string file, string? encryptionSalt, string value)
    {
        if (encryptionSalt is not null)
            return (Open(encryptionSalt, file).Encrypt(value), encryptionSalt);

        // Only a new passphrase is refused, because existing secrets must still open.
        var passphrase = Passphrase(file);
        if (SecretPlaceholder.Describe(passphrase) is { } placeholder)
            throw CommandException.Usage(SecretPlaceholder.Code, $"{Variable}: {placeholder}, so anyone could decrypt {file}. Set the passphrase itself");
        var salt = RandomNumberGenerator.GetBytes(SaltBytes);
        var cipher = Cipher.FromPassphrase(passphrase, salt);
        return (cipher.Encrypt(value), $"v1:{Convert.ToBase64String(salt)}:{cipher.Encrypt(Check)}");
    }

    private Cipher Derive(string encryptionSalt, string file)
    {
        if (encryptionSalt.Split(':', 3) is not ["v1", var saltText, var check])
            throw Malformed(file);
        byte[] salt;
        try
        {
            salt = Convert.FromBase64String(saltText);
        }
        catch (FormatException)
        {
            throw Malformed(file);
        }

        var cipher = Cipher.FromPassphrase(Passphrase(file), salt);
        return string.Equals(cipher.Decrypt(check), Check, StringComparison.Ordinal)
            ? cipher
            : throw CommandException.Usage("wrong-passphrase", $"{file}: wrong passphrase: {Variable} does not decrypt this stack's secrets");
    }

    private string Passphrase(string file)
    {
        if (environment(Variable) is { } passphrase)
            return passphrase;
        if (environment(FileVariable) is not { Length: > 0 } path)
            throw CommandException.Usage("missing-passphrase", $"{file}: the stack is protected by a passphrase: set {Variable} or {FileVariable}");
        try
        {
            return SmallFile.ReadText(UserPath.ExpandHome(path), SmallFile.MaxSecretBytes).Trim();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw CommandException.Usage("file-unreadable", $"{FileVariable}: {path}: can't be read: {e.Message}");
        }
    }

    private static CommandException Malformed(string file) =>
        CommandException.Usage("invalid-salt", $"{file}: encryptionsalt: must have Pulumi's format, v1:salt:v1:nonce:ciphertext");
}

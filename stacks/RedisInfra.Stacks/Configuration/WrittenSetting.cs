namespace RedisInfra.Stacks;

/// <summary>One value in a stack file.</summary>
/// <param name="Value">The value as written, after decryption.</param>
/// <param name="Place">The value's path in the stack file, under the deployment or under the defaults.</param>
/// <param name="IsSecret">Whether the setting is always secret, as a password is.</param>
/// <param name="IsText">Whether the setting accepts any string.</param>
internal sealed record WrittenSetting(string Value, string Place, bool IsSecret, bool IsText)
{
    /// <summary>Returns whether the value must be masked when it is printed.</summary>
    /// <param name="encrypted">The paths of the encrypted settings. See <see cref="EncryptedSettings"/>.</param>
    public bool IsHidden(IEnumerable<string> encrypted) =>
        IsSecret || encrypted.Any(path => Place == path || (IsText && Place.StartsWith(path + ".", StringComparison.Ordinal)));
}

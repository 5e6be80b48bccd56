using System.Security.Cryptography;

namespace RedisInfra.Cli.Commands;

/// <summary>
/// Names the project that <c>init</c> creates. After a lost host, only that name tells a deployment's backups from a
/// stranger's, so it must differ even between two teams that both call their directory <c>infra</c>.
/// </summary>
internal static class NewProjectName
{
    private const int MaxDirectoryPart = 20;
    private const int RandomDigits = 8;

    public static string For(string directory)
    {
        var characters = new DirectoryInfo(directory).Name.Select(each => char.IsAsciiLetterOrDigit(each) ? char.ToLowerInvariant(each) : '-');
        // A name that begins with a letter is no number or date in YAML.
        var readable = string.Concat(characters.SkipWhile(each => !char.IsAsciiLetter(each)).Take(MaxDirectoryPart)).TrimEnd('-');
        return $"{(readable is "" ? "redis" : readable)}-{RandomNumberGenerator.GetHexString(RandomDigits, lowercase: true)}";
    }
}

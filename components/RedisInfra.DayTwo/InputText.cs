using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>Reads secrets and certificates as editors and shells save them: in UTF-8, or in the encoding of their byte order mark.</summary>
internal static class InputText
{
    /// <exception cref="FileTooLargeException">The input is too large for a secret.</exception>
    public static string Read(Stream input)
    {
        using var reader = new StreamReader(new MemoryStream(SmallFile.ReadBytes(input, SmallFile.MaxSecretBytes)));

        // A pipe can add a mark of its own before the file's.
        return reader.ReadToEnd().TrimStart('\uFEFF');
    }

    /// <exception cref="CommandException">The input is too large for a secret.</exception>
    public static string ReadPiped(Stream standardInput)
    {
        try
        {
            return Read(standardInput).TrimEnd('\r', '\n');
        }
        catch (FileTooLargeException e)
        {
            throw CommandException.Usage("file-unreadable", $"standard input: {e.Message}");
        }
    }

    /// <param name="option">The option that names the file, for the error.</param>
    /// <exception cref="CommandException">The file cannot be read.</exception>
    public static string ReadFile(string option, string path)
    {
        try
        {
            using var file = File.OpenRead(path);
            return Read(file).Trim();
        }
        catch (FileTooLargeException e)
        {
            throw CommandException.Usage("file-unreadable", $"{option}: {e.Message}");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // The path is not repeated, because it may be the secret itself.
            var reason = File.Exists(path) ? "the file can't be read" : "there is no such file";
            throw CommandException.Usage("file-unreadable", $"{option}: {reason}. Pass the path of a file, not its contents");
        }
    }
}

using System.CommandLine;

namespace RedisInfra.Cli.Commands;

/// <summary>A file that a report is written to.</summary>
/// <param name="Option">The option that names it.</param>
internal sealed record ReportFile<T>(string Option, string Path, Func<T, string> Render)
{
    /// <summary>Returns the file that the option names, or null if the option is not given.</summary>
    /// <exception cref="CommandException">The option names standard output.</exception>
    public static ReportFile<T>? Open(Option<string?> option, ParseResult parsed, Services services, Func<T, string> render)
    {
        var file = parsed.GetValue(option);
        if (file is "-")
            throw CommandException.Usage("needs-file", $"{option.Name} -: pass a file name. Only JSON can be written to standard output");
        return file is null ? null : new(option.Name, services.PathOf(file), render);
    }

    /// <summary>Checks that the file is writable. Call it before the work starts, so that no drill runs in vain.</summary>
    /// <exception cref="CommandException">The file cannot be written.</exception>
    public void RequireWritable()
    {
        try
        {
            var isNew = !File.Exists(Path);
            File.OpenHandle(Path, FileMode.OpenOrCreate, FileAccess.Write).Dispose();
            if (isNew)
                File.Delete(Path);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw CommandException.Usage("file-unwritable", $"{Option} {Path}: can't be written ({e.Message})");
        }
    }

    public Task WriteAsync(T report, CancellationToken stop) => File.WriteAllTextAsync(Path, Render(report).Replace("\r\n", "\n", StringComparison.Ordinal), stop);
}

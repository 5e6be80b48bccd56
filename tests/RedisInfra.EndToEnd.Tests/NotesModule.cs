using System.Diagnostics;

namespace RedisInfra.EndToEnd.Tests;

/// <summary>A module with a type of its own, <c>NOTE.SET</c> and <c>NOTE.GET</c>.</summary>
internal static class NotesModule
{
    public static async Task<string> BuildIn(string directory)
    {
        var module = Path.Combine(directory, "notes.so");
        using var compiler = Process.Start("gcc", ["-shared", "-fPIC", "-nostdlib", "-o", module, Path.Combine(AppContext.BaseDirectory, "notes.c")]);
        await compiler.WaitForExitAsync();
        Assert.Equal(0, compiler.ExitCode);
        return module;
    }
}

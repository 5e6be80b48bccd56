using System.Diagnostics;
using RedisInfra.Docker.Tests;

namespace RedisInfra.PulumiEngine.Tests;

/// <summary>
/// A real Docker daemon that looks like Docker Desktop or Colima to its clients: it runs in a network namespace of its own, only its published ports are
/// reachable, and only <c>docker context</c> selects it.
/// </summary>
internal sealed class DesktopDaemon : IAsyncDisposable
{
    // A private /run keeps it away from the machine's own daemon and containerd.
    private const string Start = """
        mount -t tmpfs tmpfs /run && ip link set lo up && echo '{}' >"$0/daemon.json" &&
        exec dockerd --config-file "$0/daemon.json" --data-root "$0/data" --host "unix://$0/docker.sock" >"$0/log" 2>&1
        """;

    private readonly string _directory = Directory.CreateTempSubdirectory("desktop-").FullName;
    private readonly Process _daemon;
    private PortForwarder? _forwarder;

    private DesktopDaemon() => _daemon = Process.Start("unshare", ["--net", "--mount", "sh", "-c", Start, _directory]);

    /// <summary>The value of <c>DOCKER_CONFIG</c> whose current context is this daemon.</summary>
    public string Config => Path.Combine(_directory, "config");

    /// <param name="images">Images of the machine's daemon, each with the name that it gets in this one.</param>
    public static async Task<DesktopDaemon> StartAsync(params (string Image, string Name)[] images)
    {
        Requires.That(Environment.IsPrivilegedProcess, "only root can start a Docker daemon");
        foreach (var (image, _) in images)
            Requires.That(DockerDaemon.Try("image", "inspect", image) is not null, $"Docker has no image {image}: run tests/images/build.sh");
        var desktop = new DesktopDaemon();
        try
        {
            await desktop.SetUpAsync(images);
            return desktop;
        }
        catch
        {
            await desktop.DisposeAsync();
            throw;
        }
    }

    /// <summary>Runs a docker command that must succeed, and returns its output.</summary>
    public string Docker(params string[] words) => DockerDaemon.Do(["--config", Config, .. words]);

    /// <summary>Changes when the container is restarted or replaced.</summary>
    public string StartOf(string container) => Docker("inspect", "--format", "{{.Id}} {{.State.StartedAt}}", container);

    public async ValueTask DisposeAsync()
    {
        if (_forwarder is not null)
        {
            await _forwarder.DisposeAsync();
            DockerDaemon.Try(["--config", Config, "rm", "--force", .. Lines(Docker("ps", "--all", "--quiet"))]);
        }

        DockerDaemon.Run("sh", ["-c", $"kill {_daemon.Id}"], input: null);
        await _daemon.WaitForExitAsync();
        _daemon.Dispose();
        Directory.Delete(_directory, recursive: true);
    }

    private static string[] Lines(string text) => text.Split('\n', StringSplitOptions.RemoveEmptyEntries);

    private async Task SetUpAsync((string Image, string Name)[] images)
    {
        Docker("context", "create", "desktop", "--docker", $"host=unix://{_directory}/docker.sock");
        Docker("context", "use", "desktop");
        await Poll.UntilAsync(
            300,
            () => Task.FromResult(_daemon.HasExited || DockerDaemon.Try("--config", Config, "ps") is not null),
            () => File.ReadAllTextAsync(Path.Combine(_directory, "log")));
        Assert.False(_daemon.HasExited, await File.ReadAllTextAsync(Path.Combine(_directory, "log")));

        var archive = Path.Combine(_directory, "images.tar");
        DockerDaemon.Do(["save", "--output", archive, .. images.Select(each => each.Image)]);
        Docker("load", "--input", archive);
        foreach (var (image, name) in images)
            Docker("tag", image, name);
        _forwarder = new(_daemon.Id);
    }
}

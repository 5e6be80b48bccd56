namespace RedisInfra.Verification;

/// <summary>Says how to install a program on this machine.</summary>
internal static class InstallAdvice
{
    /// <summary>The advice for redis-cli. The only build in winget is too old for users and TLS.</summary>
    public static string RedisCli => For(apt: "redis-tools", brew: "redis", otherwise: "https://redis.io/docs/latest/operate/oss_and_stack/install");

    public static string Docker => For(apt: "docker.io", brew: "--cask docker", winget: "Docker.DockerDesktop", otherwise: "https://docs.docker.com/engine/install");

    /// <summary>Returns the command of this machine's package manager. Each package name is null if that manager lacks the program.</summary>
    /// <param name="otherwise">The advice without a package, such as a download page.</param>
    public static string For(string? apt = null, string? brew = null, string? winget = null, string? otherwise = null)
    {
        var (manager, package) = OperatingSystem.IsWindows() ? ("winget", winget)
            : OperatingSystem.IsMacOS() ? ("brew", brew)
            : ("apt-get", File.Exists("/etc/debian_version") ? apt : null);
        return package is not null ? $"{manager} install {package}" : otherwise ?? $"the package that Debian calls {apt}";
    }
}

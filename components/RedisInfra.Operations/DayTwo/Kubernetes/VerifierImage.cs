using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>Adds the verifier to a base image and pushes the result. The .NET SDK does that without Docker, a compiler or a package feed.</summary>
internal sealed partial class VerifierImage
{
    public const string DefaultBase = "mcr.microsoft.com/dotnet/runtime:10.0";

    // The host is required, because without one the SDK would choose Docker Hub or the local Docker daemon.
    private const string RepositoryForm = @"^(?=localhost/|[^/]*[.:])[a-z0-9][a-z0-9.-]*(:[0-9]+)?(/[a-z0-9]+([._-]+[a-z0-9]+)*)+";

    private readonly string _files;
    private readonly string _repository;
    private readonly string _baseImage;
    private readonly string _architecture;
    private readonly string _tag;

    /// <param name="files">The directory that holds the verifier.</param>
    /// <exception cref="CommandException">A name is malformed.</exception>
    public VerifierImage(string files, string repository, string baseImage, string architecture)
    {
        if (!Repository.IsMatch(repository))
            throw CommandException.Usage("invalid-image", $"--repository {repository}: must be a registry and a lower-case path without a tag, such as NAME.azurecr.io/redis-verifier");
        if (!Image.IsMatch(baseImage))
            throw CommandException.Usage("invalid-image", $"--base-image {baseImage}: must have a registry, a path, and a tag or digest, such as {DefaultBase}");
        (_files, _repository, _baseImage, _architecture) = (files, repository, baseImage, architecture);

        // Kubernetes nodes cache images by name, so other contents need another tag.
        string[] contents = [baseImage, architecture, .. File.ReadLines(Path.Combine(files, "sources.txt")).Order(StringComparer.Ordinal)];
        var hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join(' ', contents))));
        _tag = $"{VerificationRun.Version.Split('+')[0]}-{hash[..12]}";
    }

    public string Name => $"{_repository}:{_tag}";

    [GeneratedRegex(RepositoryForm + @"\z", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Repository { get; }

    [GeneratedRegex(RepositoryForm + @"(?=[:@])(:[A-Za-z0-9_.-]+)?(@sha256:[0-9a-f]{64})?\z", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Image { get; }

    // Every value was validated, so none has a character that XML or MSBuild would interpret.
    private string Project => $"""
        <Project Sdk="Microsoft.NET.Sdk">
          <PropertyGroup>
            <TargetFramework>net10.0</TargetFramework>
            <OutputType>Exe</OutputType>
            <AssemblyName>redis-verifier</AssemblyName>
            <PublishDir>app/</PublishDir>
            <ContainerBaseImage>{_baseImage}</ContainerBaseImage>
            <ContainerRuntimeIdentifier>linux-{_architecture}</ContainerRuntimeIdentifier>
            <ContainerRegistry>{_repository.Split('/', 2)[0]}</ContainerRegistry>
            <ContainerRepository>{_repository.Split('/', 2)[1]}</ContainerRepository>
            <ContainerImageTag>{_tag}</ContainerImageTag>
            <ContainerUser>999:999</ContainerUser>
          </PropertyGroup>
          <ItemGroup>
            <ContainerEnvironmentVariable Include="DOTNET_EnableDiagnostics" Value="0" />
          </ItemGroup>
        </Project>
        """;

    /// <summary>Pushes the image, and returns its name.</summary>
    /// <exception cref="CommandException">The SDK is missing, or a registry refused.</exception>
    public async Task<string> PushAsync(CancellationToken stop)
    {
        var work = Directory.CreateTempSubdirectory("redisinfra-image-");
        try
        {
            var app = work.CreateSubdirectory("app").FullName;
            foreach (var file in Directory.GetFiles(_files))
                File.Copy(file, Path.Combine(app, Path.GetFileName(file)));
            await File.WriteAllTextAsync(Path.Combine(work.FullName, "image.csproj"), Project, stop);

            // MSBuild would otherwise import files from the shared temporary directory above.
            var request = new ProcessRequest(
                "dotnet", "msbuild", "-t:PublishContainer", "-nologo", "-verbosity:quiet", "-nodeReuse:false", "-noAutoResponse",
                "-p:ImportDirectoryBuildProps=false", "-p:ImportDirectoryBuildTargets=false", "-p:ImportDirectoryPackagesProps=false");
            CancellationTokenRegistration kill = default;
            var result = await ProcessRunner.CaptureAsync(request with { Directory = work.FullName }, process => kill = stop.Register(process.Kill));
            await kill.DisposeAsync();
            stop.ThrowIfCancellationRequested();
            if (result.Succeeded)
                return Name;
            var reason = string.Join(Environment.NewLine, $"{result.Output}{result.Error}".Trim().Split('\n').Take(2));
            throw CommandException.Failed(
                "image-not-pushed", $"{Name} was not pushed: {reason}{Environment.NewLine}Check that the .NET SDK 10 is installed, and that you can reach and are logged in to both registries");
        }
        catch (OperationCanceledException e)
        {
            throw new InterruptedException("the stack file is unchanged. Run the same command again", e);
        }
        finally
        {
            work.Delete(recursive: true);
        }
    }
}

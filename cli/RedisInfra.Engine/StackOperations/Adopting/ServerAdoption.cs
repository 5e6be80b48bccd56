using RedisInfra.Backups;
using RedisInfra.Stacks;
using RedisInfra.Topology;

namespace RedisInfra.Engine;

/// <summary>Writes the stack file for a deployment that is to replace a running Redis.</summary>
/// <param name="stack">The stack's name.</param>
/// <param name="platform">The platform's kind.</param>
internal sealed class ServerAdoption(string stack, string platform)
{
    private const string DeploymentPath = $"{StackConfig.KeyPrefix}deployments.{StarterStackFile.Deployment}.";

    /// <summary>The topology's kind. Default: the source's.</summary>
    public string? Topology { get; init; }

    /// <summary>The memory limit of each node. Default: derived from the source's data.</summary>
    public string? Memory { get; init; }

    /// <param name="validate">Reads the deployment, or throws a <see cref="SettingsException"/> for an invalid file.</param>
    public async Task<StarterStackFile> RunAsync(
        ImportSource source, Func<StarterStackFile, DeploymentConfig> validate, TimeProvider time, CancellationToken stop)
    {
        source = await new FirstContact(source, time).CheckAsync().WaitAsync(stop);
        var profile = await new ServerProfiler(source, time).ReadAsync().WaitAsync(stop);
        var settings = new AdoptedSettings();
        var starter = StarterStackFile.SettingsOf(platform);
        var isProduction = EnvironmentRules.Of(stack) == StackEnvironment.Production;
        foreach (var failure in profile.Failures)
            settings.Warn($"a primary was not read, so its data and commands are not counted ({failure})");

        var layout = new LayoutAdoption(profile, starter, settings);
        var topology = layout.AddTopology(Topology, isProduction);
        var sentinels = new SentinelAdoption(profile, settings);
        if (topology is "sentinel")
            sentinels.Add();
        layout.AddMemory(Memory);
        new DirectiveAdoption(profile, settings).Add();
        new UserAdoption(profile, settings).Add();
        AddTls(source, settings, isAlwaysOn: starter.IsManaged || isProduction);
        if (source.Password is null && profile.Users is null)
            settings.Warn("the source was reached without a password, but the deployment's clients need one");

        var file = new StarterStackFile(stack, platform, topology, Memory ?? "") { Adopted = settings.Root, Warnings = settings.Warnings };
        var deployment = LeaveOutRefused(() => validate(file), settings);
        if (deployment.Platform.SharesHostPorts)
        {
            PortAdoption.Add(deployment.Plan, settings);
            deployment = LeaveOutRefused(() => validate(file), settings);
        }

        new DirectiveDifferences(profile, deployment, settings).List();
        sentinels.ListDifferences(deployment.Plan);
        new CommandDifferences(profile, deployment.Settings.Auth, settings).List();
        return file;
    }

    // Validation decides what a stack file may have, so that its rules are not repeated here.
    private static DeploymentConfig LeaveOutRefused(Func<DeploymentConfig> validate, AdoptedSettings settings)
    {
        while (true)
        {
            try
            {
                return validate();
            }
            catch (SettingsException e)
            {
                var own = e.Errors.Where(error => error.Path.StartsWith(DeploymentPath, StringComparison.Ordinal));
                if (!settings.LeaveOut(own.Select(error => error with { Path = error.Path[DeploymentPath.Length..] })))
                    throw;
            }
        }
    }

    private static void AddTls(ImportSource source, AdoptedSettings settings, bool isAlwaysOn)
    {
        if (source.Tls && !isAlwaysOn)
            settings.Set("tls.enabled", true);
        if (source.Certificate is not null)
            settings.Set("tls.clientCertificates", "required");
        if (source.Tls)
            settings.Warn("tls: the source's certificates are not copied. Have the clients trust the deployment's CA, or set `tls.issuer`");
        else if (isAlwaysOn)
            settings.Warn("tls: the source was reached without TLS, but the deployment's clients need it");
    }
}

using Pulumi;
using Pulumi.Utilities;

namespace RedisInfra.Components;

/// <summary>The id of a resource that a component's outputs wait for. A unit test's mocks may return an empty id, which the SDK takes for unknown.</summary>
internal static class AwaitedId
{
    /// <summary>Returns the resource's id, or a made-up id if mocks gave it none outside a preview.</summary>
    public static Output<string> Of(ProgramEngine engine, CustomResource resource)
    {
        var madeUp = Output.Create($"{resource.GetResourceName()}-id");
        return Deployment.Instance.IsDryRun
            ? resource.Id
            : Output.Create(IsMissingInMocksAsync(engine, resource)).Apply(isMissing => isMissing ? madeUp : resource.Id);
    }

    /// <summary>Explains the unknown outputs of a service whose id cannot be made up, because the mocks would then be asked about that service.</summary>
    public static void WarnIfMissing(ProgramEngine engine, CustomResource service) => _ = Output.Create(IsMissingInMocksAsync(engine, service)).Apply(isMissing =>
    {
        // Under mocks, the SDK discards the warnings of Pulumi's log.
        if (isMissing)
        {
            Console.Error.WriteLine(
                $"{service.GetResourceName()}: the mocks returned no id, so the deployment's outputs stay unknown. "
                + "Use `RecordingMocks`, which answers as Azure does [mock-without-id]");
        }

        return isMissing;
    });

    // A real engine gives no id to a resource that `--target` skips, and nothing may go on as if that resource existed.
    private static async Task<bool> IsMissingInMocksAsync(ProgramEngine engine, CustomResource resource) =>
        !Deployment.Instance.IsDryRun && !engine.IsLive && !await OutputUtilities.GetIsKnownAsync(resource.Id);
}

using Pulumi;
using Pulumi.AzureNative.Authorization;
using RedisInfra.Topology;

namespace RedisInfra.Components.Azure;

/// <summary>
/// The management lock of a service. Azure applies it to the service's parts too, so none of them can be deleted while it exists. Its notes list
/// those parts, because a program cannot see which resources an update removes.
/// </summary>
internal sealed class AzureLock(AzurePlan plan)
{
    /// <summary>The note of the update that lifts the protection. <c>pulumi destroy</c> runs no program, so it can neither wait nor explain.</summary>
    public const string Lingers = "Azure applies a lock for up to two minutes after its deletion. If `pulumi destroy` fails with ScopeLocked, "
        + "repeat the command. `redisinfra destroy` waits by itself [lock-lingers]";

    private const string Preface = "Holds data. To delete it or one of its parts, set `platform.lock: false`. Parts:";
    private const int LongestNotes = 512;

    private string LockName => $"{plan.ServiceName}-lock";

    /// <summary>Returns the lock's notes. If the parts' names are too long, they are listed by hash.</summary>
    public static string NotesOf(AzurePlan plan)
    {
        var named = string.Join(' ', plan.LockedParts.Prepend(Preface));
        var room = (LongestNotes - Preface.Length) / (HashOf("").Length + 1);
        return named.Length <= LongestNotes ? named : string.Join(' ', plan.LockedParts.Take(room).Select(HashOf).Prepend(Preface));
    }

    /// <summary>Registers the lock after the parts, so that Pulumi deletes it before any of them.</summary>
    public void Register(PlatformRequest request, CustomResource service, IEnumerable<Resource> parts)
    {
        if (plan.Platform.Lock)
        {
            _ = new ManagementLockByScope($"{request.Name}-lock", new ManagementLockByScopeArgs
            {
                LockName = LockName,
                Scope = service.Id,
                Level = LockLevel.CanNotDelete,
                Notes = NotesOf(plan),
            }, request.Child(parts));
        }
    }

    /// <summary>Refuses an update that keeps the lock and removes a part, because Azure would keep that part and an identity would keep its access.</summary>
    public async Task GuardAsync(string serviceId, InvokeOptions queries)
    {
        if (!plan.Platform.Lock || await ReadNotesAsync(serviceId, queries) is not { } notes || !notes.StartsWith(Preface, StringComparison.Ordinal))
        {
            return;
        }

        var removed = notes[Preface.Length..].Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Except(plan.LockedParts.Concat(plan.LockedParts.Select(HashOf)), StringComparer.Ordinal).ToList();
        if (removed.Count > 0)
        {
            var message = $"the lock also prevents the deletion of the service's parts, and this update removes or replaces {string.Join(", ", removed)}. "
                + "Set `platform.lock: false` for this update, and set it to true again in the next (A15)";
            plan.ThrowIfErrors([new SettingError("platform.lock", "true", message) { Code = "locked-part" }]);
        }
    }

    private static string HashOf(string part) => Digest.Of(part)[..5];

    // No data is at stake, so a lock that cannot be read does not stop the update.
    private async Task<string?> ReadNotesAsync(string serviceId, InvokeOptions queries)
    {
        try
        {
            var found = await AzureChanges.FindAsync(LockName, () => GetManagementLockByScope.InvokeAsync(
                new GetManagementLockByScopeArgs { LockName = LockName, Scope = serviceId }, queries));
            return found?.Notes;
        }
        catch (RunException e)
        {
            Log.Warn($"{plan.Deployment}.platform.lock: cannot check whether the lock blocks this update: {e.InnerException?.Message.Split('\n')[0]} [lock-unreadable]");
            return null;
        }
    }
}

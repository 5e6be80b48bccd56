using RedisInfra.Verification;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>Asks a source for its search indexes, which a copy key by key does not see.</summary>
internal static class SearchIndexes
{
    public static Task<bool> MayExistAsync(IServer primary) => KeyScan.AskSourceAsync(async () =>
    {
        try
        {
            return (await primary.ExecuteAsync("FT._LIST")).Length > 0;
        }
        catch (RedisServerException e) when (!KeyWriter.IsTransient(e))
        {
            // A server checks the user's rights only for a command that it knows.
            var hasModule = RedisFailure.WordOf(e) is "NOPERM";
            return hasModule && (await KeyScan.InfoAsync(primary, "modules"))["search_number_of_indexes"] is not "0";
        }
    });
}

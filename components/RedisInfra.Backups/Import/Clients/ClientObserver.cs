using System.Globalization;
using System.Net;
using RedisInfra.Client;
using RedisInfra.Topology;
using RedisInfra.Verification;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>Reads from a source's primaries what their clients do. A refusal or a failure leaves a gap in the observation, and does not end it.</summary>
internal sealed class ClientObserver(SourceDeployment source, TimeProvider time) : IDisposable
{
    private const int DefaultDatabases = 16;

    private readonly List<SourceNode> _primaries =
        [.. source.Primaries.Select(primary => new SourceNode(source.Settings, AddressOf(primary, source.Settings), source.Settings.Credentials, time))];

    /// <summary>What could not be observed, and why.</summary>
    public SortedSet<string> Gaps { get; } = new(StringComparer.Ordinal);

    /// <summary>Returns false only if the source is known to lack this database.</summary>
    public async Task<bool> MayHaveDatabaseAsync(int database)
    {
        try
        {
            await _primaries[0].AskAsync("SELECT", database.ToString(CultureInfo.InvariantCulture));
            await _primaries[0].AskAsync("SELECT", "0");
            return true;
        }
        catch (RefusedException e)
        {
            return e.Message.StartsWith("NOPERM", StringComparison.Ordinal) && database < DefaultDatabases;
        }
        catch (IOException)
        {
            return true;
        }
    }

    /// <summary>Returns no fields if the source hides its command statistics.</summary>
    public async Task<InfoReply> ReadStatisticsAsync()
    {
        try
        {
            return InfoReply.Parse(RespReader.TextOf(await _primaries[0].AskAsync("INFO", "commandstats")));
        }
        catch (IOException)
        {
            return new();
        }
    }

    public async Task ListAsync(ClientObservation observation)
    {
        foreach (var primary in _primaries)
        {
            try
            {
                observation.AddListing(RespReader.TextOf(await primary.AskAsync("CLIENT", "LIST")));
            }
            catch (IOException e)
            {
                Gaps.Add($"CLIENT LIST failed ({ReasonOf(e)}), so clients have no names, and silent ones are missing");
                return;
            }
        }
    }

    /// <summary>Samples the commands of a source that has one primary. It ends early if no application is active.</summary>
    /// <returns>Whether the sample is complete.</returns>
    public async Task<bool> SampleAsync(ClientObservation observation, CancellationToken stop)
    {
        var sampler = new MonitorSampler(source.Settings, _primaries[0].Address, time);
        try
        {
            await sampler.RunAsync(burst =>
            {
                observation.Traffic.Add(burst);
                return observation.HasActiveApplication || sampler.IsBusy;
            }, stop);
        }
        catch (IOException e)
        {
            Gaps.Add($"MONITOR failed ({ReasonOf(e)}), so the clients' commands are not known");
            return false;
        }

        if (sampler.UnreadLines > 0)
            Gaps.Add($"{sampler.UnreadLines} commands were too large to read, or had an unknown form");
        if (observation.Traffic.HasSharedTransactions)
            Gaps.Add("MONITOR cannot tell the transactions of a Unix socket's clients apart");
        return true;
    }

    public void Dispose() => _primaries.ForEach(primary => primary.Dispose());

    private static string ReasonOf(IOException failure) => PrintableText.Of(failure.Message.Split(", with args")[0].TrimEnd('.'));

    private static NodeAddress AddressOf(IServer primary, ImportSource source) => primary.EndPoint switch
    {
        DnsEndPoint name => new(name.Host, name.Port),
        IPEndPoint address => new(address.Address.ToString(), address.Port),
        _ => source.Address,
    };
}

using System.Collections.Immutable;

namespace RedisInfra.Verification;

/// <summary>Runs <c>rehearse.sh</c>, which loads a file into a temporary server. Returns why that failed, or null.</summary>
/// <param name="options">Further options for the server, which make it a replay. A replay may delete the file to free its space.</param>
/// <param name="output">Receives the script's output: see <c>ServerOutput</c> in RedisInfra.Backups.</param>
internal delegate Task<string?> TemporaryServer(string file, ImmutableArray<string> options, Stream output, CancellationToken stop);

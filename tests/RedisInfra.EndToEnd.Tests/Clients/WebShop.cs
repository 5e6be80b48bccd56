using System.Collections.Concurrent;
using System.Diagnostics;
using Microsoft.AspNetCore.SignalR;
using Microsoft.AspNetCore.SignalR.Client;

namespace RedisInfra.EndToEnd.Tests;

/// <summary>The process of examples/web-shop, with a browser that stays connected to its hub.</summary>
internal sealed class WebShop : IAsyncDisposable
{
    private const string Address = "http://127.0.0.1:12180";

    /// <summary>One product for each of three shards.</summary>
    private static readonly string[] s_products = ["a", "b", "c"];

    private readonly HttpClient _http = new() { BaseAddress = new(Address) };
    private readonly HubConnection _hub = new HubConnectionBuilder().WithUrl($"{Address}/offers").Build();
    private readonly ConcurrentQueue<string> _offers = new();
    private readonly ConcurrentQueue<string> _log = new();
    private readonly Process _process;

    public WebShop(string secretDirectory)
    {
        var program = Repository.BuildOf("examples/web-shop");
        _process = ChildProcess.Start(["dotnet", program, "--urls", Address], new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["RedisInfra__Client__sessions__SecretDirectory"] = secretDirectory,
            ["Logging__LogLevel__Default"] = "Warning",
            ["Logging__LogLevel__Microsoft.AspNetCore"] = "None",
        });
        _process.OutputDataReceived += (_, line) => _log.Enqueue(line.Data ?? "");
        _process.ErrorDataReceived += (_, line) => _log.Enqueue(line.Data ?? "");
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
        _hub.On<string>("offer", _offers.Enqueue);
    }

    /// <summary>The time between the samples of <see cref="ObserveAsync"/>.</summary>
    public static TimeSpan Interval { get; } = TimeSpan.FromMilliseconds(100);

    public Task WaitForHealthAsync(string status) => WaitAsync($"the status {status}", async () => await HealthAsync() == status);

    /// <summary>Waits until all nodes are connected, and the cache and the backplane carry a new value.</summary>
    public async Task WaitUntilWorkingAsync(string value)
    {
        await WaitForHealthAsync("Healthy");
        if (_offers.IsEmpty)
            await _hub.StartAsync();
        await WaitAsync($"the cart {value}", async () => await SucceedsAsync(HttpMethod.Put, $"/carts/1/{value}") && await _http.GetStringAsync("/carts/1") == value);
        await WaitAsync($"the offer {value}", async () =>
        {
            await _hub.InvokeAsync("Announce", value);
            return _offers.Contains(value, StringComparer.Ordinal);
        });
    }

    /// <summary>Starts writes and a health check at a steady rate during an action. Returns how long each kept failing, and the slowest check.</summary>
    public async Task<(TimeSpan WriteGap, TimeSpan Unhealthy, TimeSpan Check)> ObserveAsync(Func<Task> action)
    {
        var clock = Stopwatch.StartNew();
        async Task<Sample> SampleAsync(Func<Task<bool>> request) => new(clock.Elapsed, await request(), clock.Elapsed);
        List<Task<Sample>> writes = [], checks = [];
        using var timer = new PeriodicTimer(Interval);
        var running = action();
        while (await timer.WaitForNextTickAsync() && !running.IsCompleted)
        {
            writes.Add(SampleAsync(async () => (await Task.WhenAll(s_products.Select(product => SucceedsAsync(HttpMethod.Post, $"/views/{product}")))).All(ok => ok)));
            checks.Add(SampleAsync(() => SucceedsAsync(HttpMethod.Get, "/health")));
        }

        await running;
        var (written, health) = (await Task.WhenAll(writes), await Task.WhenAll(checks));
        var acknowledged = written.Where(write => write.Passed).Select(write => write.Ended).Append(TimeSpan.Zero).Append(clock.Elapsed).Order().ToList();
        var unhealthy = from check in health
                        where !check.Passed
                        select (Array.Find(health, later => later.Passed && later.Began > check.Began)?.Began ?? clock.Elapsed) - check.Began;
        return (acknowledged.Zip(acknowledged.Skip(1), (first, next) => next - first).Max(), unhealthy.DefaultIfEmpty().Max(), health.Max(check => check.Ended - check.Began));
    }

    public string Log => string.Join('\n', _log.Where(line => !line.TrimStart().StartsWith("at ", StringComparison.Ordinal)).TakeLast(30));

    public async ValueTask DisposeAsync()
    {
        await _hub.DisposeAsync();
        _http.Dispose();
        _process.Kill();
        _process.Dispose();
    }

    private async Task<string> HealthAsync()
    {
        using var response = await _http.GetAsync("/health");
        return await response.Content.ReadAsStringAsync();
    }

    private async Task<bool> SucceedsAsync(HttpMethod method, string path)
    {
        using var request = new HttpRequestMessage(method, path);
        using var response = await _http.SendAsync(request);
        return response.IsSuccessStatusCode;
    }

    private Task WaitAsync(string expected, Func<Task<bool>> condition)
    {
        async Task<bool> HoldsAsync()
        {
            try
            {
                return await condition();
            }
            catch (Exception e) when (e is HttpRequestException or HubException)
            {
                return false; // the application is still starting or reconnecting
            }
        }

        return Eventually.PollAsync(HoldsAsync, TimeSpan.FromSeconds(60), Interval, () => Task.FromResult($"The shop never showed {expected}:\n{Log}"));
    }

    private sealed record Sample(TimeSpan Began, bool Passed, TimeSpan Ended);
}

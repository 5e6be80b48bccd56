// The test bridge: one program that acts as the .NET language host or as a provider plugin for the real Pulumi engine. See README.md.
using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using RedisInfra.PulumiBridge;
using RedisInfra.PulumiBridge.Providers;
using RedisInfra.PulumiBridge.Providers.Kubernetes;

// The launchers that build/pulumi.sh writes pass the plugin's name and version. The engine adds flags, and its address last.
var plugin = new Plugin(args[0], args[1], args[^1]);
var isLanguageHost = plugin.Name is "dotnet";
ListenOptions? grpc = null, relay = null;

var builder = WebApplication.CreateEmptyBuilder(new());
builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel =>
{
    kestrel.Limits.Http2.MaxStreamsPerConnection = int.MaxValue;
    kestrel.Limits.MinRequestBodyDataRate = kestrel.Limits.MinResponseDataRate = null;
    kestrel.Listen(IPAddress.Loopback, 0, listener => (grpc = listener).Protocols = HttpProtocols.Http2);
    if (isLanguageHost)
        kestrel.Listen(IPAddress.Loopback, 0, listener => (relay = listener).Protocols = HttpProtocols.Http1);
});
builder.Services.AddGrpc(options => options.MaxReceiveMessageSize = null);
builder.Services.AddSingleton(plugin).AddSingleton<ProviderService>().AddSingleton<KubernetesProvider>().AddSingleton<JsonRelay>();
builder.Services.AddSingleton(services => new LanguageHost(plugin, services.GetRequiredService<JsonRelay>(), $"http://{relay!.IPEndPoint}/relay/"));

var app = builder.Build();
if (isLanguageHost)
{
    app.MapGrpcService<LanguageHost>();
    app.MapPost("/relay/{method}", app.Services.GetRequiredService<JsonRelay>().ForwardAsync);
}
else if (plugin.Name is "kubernetes")
{
    app.MapGrpcService<KubernetesProvider>();
}
else
{
    app.MapGrpcService<ProviderService>();
}

await app.StartAsync();
Console.WriteLine(grpc!.IPEndPoint!.Port);

// When it is done, the engine kills its plugins, or sends SIGINT and waits. If the engine itself is killed, its end of this pipe closes.
// A read of that pipe cannot be cancelled, so only the wait for it is.
await Console.OpenStandardInput().CopyToAsync(Stream.Null)
    .WaitAsync(app.Lifetime.ApplicationStopping)
    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

using Composition;
using Pulumi;

return await Deployment.RunAsync(() => new Config().Require("example") switch
{
    "azure" => PrivateManagedRedis.Define(),
    "aks" => ApplicationOnAks.Define(),
    "team" => TeamCache.Define(),
    var other => throw new RunException($"example: {other}: must be azure, aks or team"),
});

using System.Reflection;
using Pulumi;

namespace RedisInfra.Components;

/// <summary>Reads what the SDK has no public way to tell. A missing member fails the program, because a guess could turn a guard off.</summary>
internal static class SdkInternals
{
    private const BindingFlags Hidden = BindingFlags.NonPublic | BindingFlags.Instance;

    /// <summary>The running program's own state, which <see cref="Deployment.Instance"/> wraps.</summary>
    public static object RunningDeployment => Read(Deployment.Instance, "_deployment")!;

    /// <summary>Returns whether mocks answer the running program. The environment says nothing in an inline program or a component provider.</summary>
    public static bool HasMocks()
    {
        const string Mocks = "Pulumi.Testing.MockMonitor";
        var deployment = RunningDeployment;
        var monitor = Require(deployment.GetType().GetProperty("Monitor", Hidden), "Deployment.Monitor").GetValue(deployment);
        return Require(typeof(Deployment).Assembly.GetType(Mocks), Mocks).IsInstanceOfType(monitor);
    }

    /// <summary>Returns a resource's final option, after inheritance and all transformations. Null if it is not set.</summary>
    public static bool? ProtectOf(Resource resource) => (bool?)FieldOf(typeof(Resource), "_protect").GetValue(resource);

    /// <summary>Returns the provider that a child of this type inherits. Null if there is none.</summary>
    public static ProviderResource? InheritedProvider(Resource parent, string type) =>
        (ProviderResource?)Require(typeof(Resource).GetMethod("GetProvider", Hidden, [typeof(string)]), "Resource.GetProvider").Invoke(parent, [type]);

    public static object? Read(object owner, string field) => FieldOf(owner.GetType(), field).GetValue(owner);

    /// <exception cref="RunException">This SDK has no such field.</exception>
    public static FieldInfo FieldOf(Type type, string field) => Require(type.GetField(field, Hidden), $"{type.Name}.{field}");

    private static T Require<T>(T? member, string name)
        where T : MemberInfo => member ?? throw new RunException(
            $"this Pulumi SDK has no `{name}`, which RedisInfra reads. Update RedisInfra, or use the version of the package Pulumi that it depends on [sdk-changed]");
}

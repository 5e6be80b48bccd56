using System.ComponentModel;
using System.Reflection;
using System.Runtime.CompilerServices;
using RedisInfra.Backups;
using RedisInfra.Client;
using RedisInfra.Components;
using RedisInfra.Engine;
using RedisInfra.Stacks;
using RedisInfra.Testing;
using RedisInfra.Topology;
using RedisInfra.Verification;
using RedisInfra.Workloads;

namespace RedisInfra.Cli.Tests;

/// <summary>IntelliSense offers only the public types and members that users need (docs/reference/compatibility.md).</summary>
public sealed class VisibleApiTests
{
    private const BindingFlags Declared = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static | BindingFlags.DeclaredOnly;

    private static readonly Type[] s_onePerPackage =
    [
        typeof(RedisTopology), typeof(Verifier), typeof(BackupRun), typeof(WorkloadRun), typeof(CommandException), typeof(Redis), typeof(StackProgram),
        typeof(StackGraph), typeof(StackClient), typeof(RedisClientSettings),
    ];

    // The compiler generates types with special names for an extension block.
    private static IEnumerable<Type> VisibleTypes =>
        s_onePerPackage.SelectMany(type => type.Assembly.GetExportedTypes()).Where(type => !type.IsSpecialName && !IsHidden(type));

    [Fact]
    public void A_new_visible_type_is_a_deliberate_choice() =>
        Snapshot.Matches(string.Concat(VisibleTypes.Select(type => $"{type.FullName}\n").Order(StringComparer.Ordinal)), "visible-types.txt");

    [Fact]
    public void A_visible_member_needs_no_hidden_type() => Assert.Empty(
        from member in VisibleTypes.SelectMany(VisibleMembers)
        from type in SignatureOf(member).SelectMany(WithParts)
        where IsHidden(type)
        select $"{member.DeclaringType!.Name}.{member.Name} needs {type.Name}");

    // An override does not inherit the attribute.
    [Fact]
    public void An_override_of_a_hidden_member_is_hidden() => Assert.Empty(
        from member in VisibleTypes.SelectMany(VisibleMembers)
        where MethodOf(member) is MethodInfo method && method.GetBaseDefinition() is var root
            && root.DeclaringType!.GetMembers(Declared).Any(each => MethodOf(each) == root && IsHidden(each))
        select $"{member.DeclaringType!.Name}.{member.Name}");

    private static bool IsHidden(MemberInfo member) => member.GetCustomAttribute<EditorBrowsableAttribute>(inherit: false)?.State == EditorBrowsableState.Never;

    // An accessor counts as its property. What the compiler generates for a record, such as Equals, cannot have the attribute.
    private static IEnumerable<MemberInfo> VisibleMembers(Type type) =>
        from member in type.GetMembers(Declared)
        where member is not MethodInfo { IsSpecialName: true } && !member.IsDefined(typeof(CompilerGeneratedAttribute)) && !IsHidden(member)
        where MethodOf(member) is { } method && (method.IsPublic || (method.IsFamily && !type.IsSealed))
        select member;

    private static MethodBase? MethodOf(MemberInfo member) => member is PropertyInfo property ? property.GetMethod : member as MethodBase;

    // A caller does not need the type of an optional parameter.
    private static IEnumerable<Type> SignatureOf(MemberInfo member)
    {
        var method = MethodOf(member)!;
        var parameters = method.GetParameters().Where(parameter => !parameter.IsOptional).Select(parameter => parameter.ParameterType);
        return method is MethodInfo { ReturnType: var result } ? parameters.Append(result) : parameters;
    }

    private static IEnumerable<Type> WithParts(Type type) =>
        type.GetElementType() is { } element ? WithParts(element) : type.GenericTypeArguments.SelectMany(WithParts).Prepend(type);
}

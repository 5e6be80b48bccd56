using System.Reflection;

namespace RedisInfra.Tests;

/// <summary>Like <see cref="MemberDataAttribute"/>, for a full matrix of cases that only a thorough run includes.</summary>
[AttributeUsage(AttributeTargets.Method, AllowMultiple = true)]
internal sealed class ThoroughMemberDataAttribute : MemberDataAttributeBase
{
    public ThoroughMemberDataAttribute(string memberName)
        : base(memberName, []) => Skip = TestRun.WhyExcluded(Tier.Thorough);

    protected override object[] ConvertDataItem(MethodInfo testMethod, object item) => (object[])item;
}

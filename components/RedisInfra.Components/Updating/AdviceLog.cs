using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>Prints advice among the engine's diagnostics.</summary>
internal static class AdviceLog
{
    public static void Write(SettingAdvice advice)
    {
        if (advice.IsWarning)
        {
            Log.Warn(SecretTexts.Hide(advice.ToString()));
        }
        else
        {
            Log.Info(SecretTexts.Hide(advice.ToString()));
        }
    }
}

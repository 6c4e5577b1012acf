using System.Globalization;

namespace Spof.Manifests.Kubernetes;

/// <summary>Reads the strategy by which a new version of a workload replaces the old instances.</summary>
internal static class UpdateStyleReader
{
    /// <summary>Determines whether an update replaces the instances gradually, all at once, or only by manual action.</summary>
    /// <param name="workload">The workload.</param>
    /// <param name="instances">The number of running instances.</param>
    public static UpdateStyle ReadUpdateStyle(KubernetesObject workload, Count instances)
    {
        var spec = workload.Spec;
        return workload.Kind switch
        {
            "Deployment" => spec.GetStrategyType("strategy") switch
            {
                "Recreate" => UpdateStyle.AllAtOnce,
                _ when AllowsAllInstancesUnavailable(spec?.Find("strategy", "rollingUpdate", "maxUnavailable"), instances) =>
                    UpdateStyle.AllAtOnce,
                _ => UpdateStyle.Rolling,
            },
            "DeploymentConfig" => spec.GetStrategyType("strategy") == "Recreate" ? UpdateStyle.AllAtOnce : UpdateStyle.Rolling,
            "StatefulSet" => spec.GetStrategyType("updateStrategy") == "OnDelete" ? UpdateStyle.Manual : UpdateStyle.Rolling,
            "DaemonSet" => spec.GetStrategyType("updateStrategy") switch
            {
                "OnDelete" => UpdateStyle.Manual,
                _ when spec?.Find("updateStrategy", "rollingUpdate", "maxUnavailable")?.Text == "100%" => UpdateStyle.AllAtOnce,
                _ => UpdateStyle.Rolling,
            },
            "Rollout" => UpdateStyle.Rolling,
            "ReplicaSet" or "ReplicationController" or "Pod" => UpdateStyle.Manual,
            _ => UpdateStyle.Unknown,
        };
    }

    /// <summary>Returns the setting that selects the update strategy, or null if the workload uses the default.</summary>
    public static Evidence? FindStrategyEvidence(KubernetesObject workload)
    {
        var setting = workload.Spec?.Find("strategy", "rollingUpdate", "maxUnavailable")
            ?? workload.Spec?.Find("strategy", "type")
            ?? workload.Spec?.Find("updateStrategy", "rollingUpdate", "maxUnavailable")
            ?? workload.Spec?.Find("updateStrategy", "type");
        if (setting is not { Text: { } text })
        {
            return null;
        }

        var field = text is "Recreate" or "RollingUpdate" or "OnDelete" ? "type" : "maxUnavailable";
        return new Evidence(EvidenceLayer.Manifest, setting.At, $"{field}: {text}");
    }

    private static string? GetStrategyType(this YamlNode? spec, string field) => spec?[field]?["type"]?.Text;

    // Percentages of maxUnavailable are rounded down.
    private static bool AllowsAllInstancesUnavailable(YamlNode? maxUnavailable, Count instances)
    {
        if (maxUnavailable?.Text is not { } text || instances.Min is not { } count)
        {
            return false;
        }

        if (!text.EndsWith('%'))
        {
            return maxUnavailable.IntegerValue >= count;
        }

        return int.TryParse(text.AsSpan(0, text.Length - 1), NumberStyles.None, CultureInfo.InvariantCulture, out var percent)
            && (long)percent * count / 100 >= count;
    }
}

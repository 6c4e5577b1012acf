namespace Spof.Manifests.Kubernetes;

/// <summary>
/// Reads the CPU target of an autoscaler. Other metrics give no information about the capacity of an instance. With several
/// metrics, the one that requires the most instances wins, so CPU usage stays at or below its target.
/// </summary>
internal static class ScalingTargetReader
{
    /// <summary>The API server's default: "the default metric will be set to 80% average CPU utilization".</summary>
    private const decimal DefaultCpuUtilization = 0.8m;

    public static ScalingDeclaration ReadTarget(KubernetesObject scaler)
    {
        var declared = scaler.Kind == "ScaledObject" ? ReadKedaTarget(scaler) : ReadHorizontalPodAutoscalerTarget(scaler);
        return scaler.Variants.Count == 0
            ? declared
            : new ScalingDeclaration
            {
                At = declared.At,
                UnknownReason = $"{scaler.Kind} '{scaler.Name}' is defined {scaler.Variants.Count + 1} times",
            };
    }

    private static ScalingDeclaration ReadHorizontalPodAutoscalerTarget(KubernetesObject scaler)
    {
        if (scaler.Spec?["targetCPUUtilizationPercentage"] is { IsNull: false } percent)
        {
            return ReadUtilizationTarget(percent, "targetCPUUtilizationPercentage");
        }

        var metrics = scaler.Spec?["metrics"]?.Items ?? [];
        if (metrics.Count == 0)
        {
            var evidence = scaler.ToEvidence();
            return new ScalingDeclaration
            {
                TargetUtilization = DefaultCpuUtilization,
                At = evidence with { Text = $"{evidence.Text}, default target 80 % CPU" },
            };
        }

        foreach (var metric in metrics)
        {
            var resource = metric["resource"] ?? metric["containerResource"];
            if (resource?["name"]?.Text != "cpu")
            {
                continue;
            }

            // autoscaling/v2beta1 has the target beside the name.
            var target = resource["target"] ?? resource;
            var utilization = target["averageUtilization"] ?? target["targetAverageUtilization"];
            var scaling = utilization is not null
                ? ReadUtilizationTarget(utilization, "averageUtilization")
                : ReadAverageValueTarget(target["averageValue"] ?? target["targetAverageValue"] ?? target);
            return scaling with { Container = metric["containerResource"]?["container"]?.Text };
        }

        return CreateNonCpuTarget(scaler, metrics[0].At);
    }

    private static ScalingDeclaration ReadKedaTarget(KubernetesObject scaler)
    {
        var triggers = scaler.Spec?["triggers"]?.Items ?? [];
        var cpu = triggers.FirstOrDefault(t => t["type"]?.Text == "cpu");
        if (cpu?.Find("metadata", "value") is not { } value)
        {
            return CreateNonCpuTarget(scaler, triggers.Count > 0 ? triggers[0].At : scaler.At);
        }

        var isUtilization = (cpu["metricType"] ?? cpu.Find("metadata", "type"))?.Text != "AverageValue";
        var scaling = isUtilization ? ReadUtilizationTarget(value, "cpu trigger") : ReadAverageValueTarget(value);
        return scaling with { Container = cpu.Find("metadata", "containerName")?.Text };
    }

    private static ScalingDeclaration ReadUtilizationTarget(YamlNode percent, string name)
    {
        var evidence = new Evidence(EvidenceLayer.Manifest, percent.At, $"{name}: {percent.Text}");
        return percent.IntegerValue is > 0 and var value
            ? new ScalingDeclaration { TargetUtilization = value / 100m, At = evidence }
            : new ScalingDeclaration { UnknownReason = $"'{name}' is not a percentage", At = evidence };
    }

    private static ScalingDeclaration ReadAverageValueTarget(YamlNode node)
    {
        var evidence = new Evidence(EvidenceLayer.Manifest, node.At, $"averageValue: {node.Text}");
        return KubernetesQuantity.Parse(node.Text) is { } cores
            ? new ScalingDeclaration { TargetCores = cores, At = evidence }
            : new ScalingDeclaration { UnknownReason = "the autoscaler's CPU target is not a quantity", At = evidence };
    }

    private static ScalingDeclaration CreateNonCpuTarget(KubernetesObject scaler, SourcePosition at) =>
        new()
        {
            At = new Evidence(EvidenceLayer.Manifest, at, $"{scaler.Kind} {scaler.Name}"),
            UnknownReason =
                $"{scaler.Kind} '{scaler.Name}' does not scale on CPU, and the capacity of an instance for its metric is not declared",
        };
}

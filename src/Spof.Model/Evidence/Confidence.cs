namespace Spof.Model;

/// <summary>Specifies the confidence in a finding, which is determined by the weakest step of its evidence.</summary>
public enum Confidence
{
    Low,
    Medium,
    High,
    VeryHigh,
}

/// <summary>Derives the confidence of an evidence chain from its steps.</summary>
public static class ConfidenceCalculator
{
    /// <summary>
    /// Returns very high if all steps are declared, high if some are resolved through references, medium if one is inferred,
    /// and low if several are inferred.
    /// </summary>
    public static Confidence GetChainConfidence(IEnumerable<Evidence> chain)
    {
        var inferredStepCount = 0;
        var hasResolvedStep = false;
        foreach (var step in chain)
        {
            inferredStepCount += step.How == EvidenceCertainty.Inferred ? 1 : 0;
            hasResolvedStep |= step.How == EvidenceCertainty.Resolved;
        }

        return inferredStepCount switch
        {
            0 => hasResolvedStep ? Confidence.High : Confidence.VeryHigh,
            1 => Confidence.Medium,
            _ => Confidence.Low,
        };
    }

    public static Confidence GetLower(Confidence a, Confidence b) => a < b ? a : b;
}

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
        var inferred = 0;
        var resolved = false;
        foreach (var hop in chain)
        {
            inferred += hop.How == EvidenceCertainty.Inferred ? 1 : 0;
            resolved |= hop.How == EvidenceCertainty.Resolved;
        }

        return inferred switch
        {
            0 => resolved ? Confidence.High : Confidence.VeryHigh,
            1 => Confidence.Medium,
            _ => Confidence.Low,
        };
    }

    public static Confidence GetLower(Confidence a, Confidence b) => a < b ? a : b;
}

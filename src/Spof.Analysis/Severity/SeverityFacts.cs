namespace Spof.Analysis.Severity;

/// <summary>The facts from which <see cref="SeverityPolicy"/> derives the level of a system finding.</summary>
/// <param name="Effect">What happens if the finding is not fixed.</param>
internal sealed record SeverityFacts(FindingEffect Effect)
{
    /// <summary>The basis of the least certain premise.</summary>
    public PremiseBasis Basis { get; init; }

    /// <summary>The most critical entry point that is affected; null if none is known.</summary>
    public EntryPoint? EntryPoint { get; init; }

    /// <summary>What limits the harm, as a clause; null if nothing does.</summary>
    public string? Mitigation { get; init; }

    /// <summary>Returns the facts about the failure of one instance, third party, host, zone or region.</summary>
    /// <param name="failureClass">What fails.</param>
    /// <param name="componentEffect">The effect if an instance or a third party fails.</param>
    public static SeverityFacts FromFailure(FailureClass failureClass, FindingEffect componentEffect)
    {
        var effect = failureClass switch
        {
            FailureClass.Instance or FailureClass.ThirdParty => componentEffect,
            FailureClass.Host or FailureClass.Zone => FindingEffect.DomainOutage,
            _ => FindingEffect.RegionOutage,
        };
        return new(effect);
    }
}

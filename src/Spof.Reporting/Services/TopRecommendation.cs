namespace Spof.Reporting;

/// <summary>Represents the top recommendation of <c>spof advise</c>, which ends every summary.</summary>
/// <param name="NodeName">The name of the component or domain to change.</param>
/// <param name="Advice">The change.</param>
internal sealed record TopRecommendation(string NodeName, Advice Advice)
{
    /// <summary>Returns the top recommendation, or null if there is no advice or the scan is inconclusive.</summary>
    public static TopRecommendation? Find(Assessment assessment)
    {
        if (assessment.Basis == AssessmentBasis.Inconclusive || assessment.FirstAdvice is not var (targetId, advice))
        {
            return null;
        }

        return new(DisplayText.GetUniqueName(assessment.System.Targets.First(t => t.Id == targetId), advice.NodeId), advice);
    }

    /// <summary>Returns a text such as "postgres. With a standby, 7 services survive its failure."</summary>
    public override string ToString()
    {
        var fixPhrase = Advice.Kind switch
        {
            FixKind.Replica => "With another instance",
            FixKind.Standby => "With a standby",
            FixKind.Quorum => "With three members",
            FixKind.AutomaticFailover => "With automatic failover",
            FixKind.Fallback => "With a fallback",
            FixKind.SecondProvider => "With a second provider",
            _ => null,
        };
        return fixPhrase is not null && ChangeEffectText.DescribeSurvivors(Advice) is { } survivors
            ? $"{NodeName}. {fixPhrase}, {survivors}."
            : $"{NodeName}. {Phrases.GetFirstSentence(Advice.Text)}";
    }
}

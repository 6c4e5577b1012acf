namespace Spof.Reporting;

/// <summary>States in sentences how the copies of one program differed.</summary>
internal static class InstanceSummary
{
    /// <summary>Returns the sentences for one phase, the differences first.</summary>
    /// <param name="claims">The claims about the program in that phase.</param>
    /// <param name="verdict">The verdict, which has the faults.</param>
    public static IEnumerable<ProofSentence> Describe(List<Claim> claims, ProofVerdict verdict)
    {
        var routes = claims.FindAll(claim => claim.Subject != Claim.StartupSubject);
        var compared = routes.FindAll(claim => claim.Outcome is not null);
        foreach (var start in claims.Except(routes))
        {
            yield return new(DescribeStart(start), verdict.FindFault(start));
        }

        var differences = compared
            .Where(claim => !claim.Outcome!.IsSuccess)
            .DistinctBy(claim => claim.Subject)
            .OrderBy(claim => claim.Verdict);
        foreach (var same in differences.GroupBy(claim => (claim.Cause, claim.Outcome!.Description)))
        {
            var difference = DescribeDifference([.. same], compared.DistinctBy(claim => claim.Subject).Count());
            yield return new($"{difference} {DescribeCause(same.First())}", verdict.FindFault(same.First()));
        }

        var alike = compared
            .ExceptBy(differences.Select(claim => claim.Subject), claim => claim.Subject)
            .ToLookup(claim => claim.Reason is null, claim => claim.Subject);
        if (alike[true].Any())
        {
            yield return new($"{Phrases.FormatCount(alike[true].Count(), "route gives", "routes give")} the same answer.");
        }

        if (alike[false].Any())
        {
            yield return new(
                $"Only the status and @expect were compared, because the body varies: {Phrases.FormatList(alike[false], 3)}"
            );
        }

        if (routes.Select(claim => claim.Subject).Except(compared.Select(claim => claim.Subject)).ToList() is [_, ..] unstable)
        {
            yield return new(
                $"Not compared, because {routes.First(claim => claim.Outcome is null).Reason}: {Phrases.FormatList(unstable, 3)}"
            );
        }
    }

    private static string DescribeStart(Claim claim) =>
        claim switch
        {
            { Outcome: null } => $"Not tested, because {claim.Reason}.",
            { Outcome.IsSuccess: true, Cause: { } cause } =>
                $"Both copies started. They may still collide in {cause.Name} ({cause.At}).  {cause.RuleId}",
            { Outcome.IsSuccess: true } => "Both copies started.",
            { Phase: ProofPhase.Restart } => $"The fresh copy {claim.Outcome.Description}. {DescribeCause(claim)}",
            _ => $"One copy started, and the other {claim.Outcome.Description}. {DescribeCause(claim)}",
        };

    private static string DescribeDifference(Claim[] claims, int comparedCount)
    {
        var (first, place) = (claims[0], claims[0].Phase == ProofPhase.Restart ? "" : " there");
        var answer = first.Outcome!.Status is null ? $"with '{first.Outcome.Description}'" : first.Outcome.Description;
        return claims switch
        {
            [{ Write: { } write, Phase: ProofPhase.Restart }] =>
                $"{first.Subject} has lost what {write} wrote, and answers {answer}.",
            [{ Write: { } write }] => $"{first.Subject} answers {answer} there after {write}.",
            [_] => $"{first.Subject} answers {answer}{place}.",
            _ =>
                $"{claims.Length} of {comparedCount} routes answer {answer}{place}: {Phrases.FormatList(claims.Select(claim => claim.Subject), 2)}.",
        };
    }

    private static string DescribeCause(Claim claim) =>
        claim.Cause switch
        {
            null => "The scan did not predict this.",
            { Subject: RuleSubject.Migration } cause => $"Each instance runs {cause.Name} ({cause.At}).  {cause.RuleId}",
            var cause when claim.Prediction == Prediction.Unknown =>
                $"A possible cause is {cause.Name} ({cause.At}).  {cause.RuleId}",
            var cause => $"Instances do not share {cause.Name} ({cause.At}).  {cause.RuleId}",
        };
}

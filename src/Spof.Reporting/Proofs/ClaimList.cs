using System.Globalization;
using static Spof.Model.SafeText;

namespace Spof.Reporting;

/// <summary>Shows how well the scan has predicted a run.</summary>
internal static class ClaimList
{
    private const string Indent = "    ";

    /// <summary>Returns the number of claims for each verdict, as one line.</summary>
    public static string Summarize(ImmutableArray<Claim> claims)
    {
        var observed = Count(ClaimVerdict.Observed) is > 0 and var count ? $", {count} observed" : "";
        var unanswered = Count(ClaimVerdict.Unanswered) is > 0 and var timeouts ? $", {timeouts} without an answer" : "";
        var confirmed = Phrases.FormatCount(Count(ClaimVerdict.Confirmed), "claim", "claims");
        return $"Scan: {confirmed} confirmed, {Count(ClaimVerdict.Refuted)} refuted{observed}{unanswered}, {Count(ClaimVerdict.NotTested)} not tested.";

        int Count(ClaimVerdict verdict) => claims.Count(claim => claim.Verdict == verdict);
    }

    /// <summary>Writes the tested claims about outages, the refuted ones first.</summary>
    public static void Write(TextWriter output, TerminalStyle screen, IEnumerable<Claim> claims)
    {
        var routes = claims
            .Where(claim => claim is { IsAboutInstances: false, Verdict: not ClaimVerdict.NotTested })
            .GroupBy(claim => (claim.Dependency, claim.Program, claim.Subject, claim.RequestAt));
        foreach (var phases in routes.OrderBy(phases => phases.Min(claim => claim.Verdict)))
        {
            WriteRoute(output, screen, [.. phases]);
        }
    }

    private static void WriteRoute(TextWriter output, TerminalStyle screen, Claim[] claims)
    {
        var worst = claims.MinBy(claim => claim.Verdict)!;
        var label = worst.Verdict switch
        {
            ClaimVerdict.Refuted => screen.FormatRed("refuted  "),
            ClaimVerdict.Observed => screen.FormatYellow("observed "),
            ClaimVerdict.Unanswered => screen.FormatYellow("no answer"),
            _ => screen.FormatGreen("confirmed"),
        };
        var relation = worst.Phase == ProofPhase.Recovery ? "after an outage of" : "without";
        output.WriteLine($"{label} {MakeSafe($"{worst.Program} {worst.Subject} {relation} {worst.Dependency}")}");
        foreach (var claim in claims.OrderBy(claim => claim.Phase))
        {
            output.WriteLine(Indent + MakeSafe($"{claim.Phase.Describe()}: {DescribeComparison(claim)}"));
        }

        if (worst.At is { } at)
        {
            output.WriteLine(Indent + MakeSafe($"{at}"));
        }
    }

    private static string DescribeComparison(Claim claim)
    {
        var prediction = claim.Prediction switch
        {
            Prediction.Works => "predicted to work",
            Prediction.Fails => "predicted to fail",
            _ => "not predicted",
        };
        var outcome = claim.Outcome!;
        var duration =
            outcome.Kind == OutcomeKind.NoResponse || outcome.Seconds < 1
                ? ""
                : string.Create(CultureInfo.InvariantCulture, $" after {outcome.Seconds:0} s");
        return $"{prediction}; {outcome.Description}{duration}";
    }
}

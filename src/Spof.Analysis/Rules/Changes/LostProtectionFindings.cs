using Spof.Shared;

namespace Spof.Analysis.Changes;

/// <summary>SPOF7072: a change takes the retries from a client.</summary>
/// <remarks>The same weakness in a new client is only a warning.</remarks>
/// <param name="diff">The result and its baseline.</param>
/// <param name="changes">The changes in the ordinary findings.</param>
/// <param name="goneRuleIds">The rules of the findings that are gone. A new finding of such a rule may only have moved.</param>
internal sealed class LostProtectionFindings(
    SystemDiff diff,
    IEnumerable<FindingChange> changes,
    IReadOnlySet<string> goneRuleIds
)
{
    private const string Fix = "Restore it, or accept the risk.";

    private readonly UseIndex _uses = new(diff.System);

    /// <summary>Returns a finding for each loss. It is an error, unless the client now has a note.</summary>
    public IEnumerable<ChangeFinding> FindAll()
    {
        var reported = FindLossesWithFinding().ToList();
        var positions = reported.SelectMany(finding => finding.EvidenceChain).Select(step => step.At).ToHashSet();
        return reported.Concat(FindLostRetries().Where(finding => !positions.Contains(finding.EvidenceChain[0].At)));
    }

    /// <summary>Finds the clients that lost their retries. A code rule is silent if a caller logs the failure and continues.</summary>
    private IEnumerable<ChangeFinding> FindLostRetries()
    {
        var calledIds = diff
            .System.Projects.SelectMany(project => project.Entries)
            .SelectMany(entry => entry.Needs, (_, need) => need.Dependency)
            .ToHashSet(StringComparer.Ordinal);
        return from client in diff.System.Projects.SelectMany(project => project.Dependencies)
            where client is { Resilience.HasRetry: false, Evidence.IsEmpty: false }
            where diff.Baseline.RetryingClients.Contains(client.Id) && calledIds.Contains(client.Id)
            let problem = DescribeLostRetries(client.Name)
            select new ChangeFinding(RuleIds.ChangeRemovesRedundancy, client.Id, client.Name, problem, Fix, client.Evidence);
    }

    private static string DescribeLostRetries(string client) =>
        $"'{client}' no longer retries, so its calls fail during a failover.";

    private IEnumerable<ChangeFinding> FindLossesWithFinding() =>
        from change in changes
        where change is { Kind: FindingChangeKind.New, Now.Level: FindingLevel.Warning or FindingLevel.Note }
        let finding = change.Now!
        where !goneRuleIds.Contains(finding.RuleId)
        let problem = DescribeLoss(finding)
        where problem is not null
        select new ChangeFinding(RuleIds.ChangeRemovesRedundancy, finding.NodeId, finding.NodeName, problem, Fix, finding.Chain)
        {
            FingerprintDiscriminator = finding.RuleId,
            IsMinor = finding.Level == FindingLevel.Note,
        };

    private string? DescribeLoss(Finding finding)
    {
        if (
            diff.System.CodeFindings.FirstOrDefault(code => (code.RuleId, code.NodeId) == (finding.RuleId, finding.NodeId))
                is not { } cause
            || _uses.Find(cause)?.Usage == CodeUsage.Unreached
        )
        {
            return null;
        }

        return finding.Rule.Use == RequiredUse.FailingCall && HasLostRetries(cause)
            ? DescribeLostRetries(finding.NodeName)
            : null;
    }

    private bool HasLostRetries(CodeFinding finding) =>
        diff
            .System.Projects.SelectMany(project => project.Dependencies)
            .Where(client => client.ClientIds.Contains(finding.ClientId!))
            .Any(client => client.Resilience?.HasRetry != true && diff.Baseline.RetryingClients.Contains(client.Id));
}

using Spof.Shared;

namespace Spof.Fixing;

/// <summary>Selects the kinds of edit that may resolve a finding, and the order in which findings are fixed.</summary>
/// <param name="assessment">The result that contains the findings.</param>
internal sealed class EditSelector(Assessment assessment)
{
    /// <summary>
    /// Returns the findings that are not accepted risks, in the order of <c>spof advise</c>. Findings without advice follow in
    /// the order of their rank.
    /// </summary>
    public IEnumerable<Finding> ListFindings()
    {
        var positions = assessment
            .Targets.SelectMany(target => target.Advice, (target, item) => (target.TargetId, item.Id))
            .Index()
            .ToLookup(advice => advice.Item, advice => advice.Index);
        return assessment.UnacceptedFindings.OrderBy(finding =>
            positions[(finding.TargetId ?? "", finding.Advice ?? "")].FirstOrDefault(int.MaxValue)
        );
    }

    /// <summary>Returns the edit of a deployment file that the remedy of a finding calls for; null if none is possible.</summary>
    public (Component Component, EditKind Kind)? GetManifestEdit(Finding finding)
    {
        if (finding.Remedy.Edit is not { } kind || FindComponent(finding) is not { } component)
        {
            return null;
        }

        var hasNothingToSpread =
            kind is EditKind.SpreadOverHosts or EditKind.SpreadOverZones && component.Instances.Min is not > 1;
        if (kind != EditKind.AddInstance && !hasNothingToSpread)
        {
            return (component, kind);
        }

        return component.Instances.Min == 1 && CanRunTwice(component) ? (component, EditKind.AddInstance) : null;
    }

    /// <summary>Returns the findings of code rules that a finding stands for.</summary>
    public IEnumerable<CodeFinding> GetCodeFindings(Finding finding) =>
        assessment.System.CodeFindings.Where(code =>
            (code.RuleId == finding.RuleId || (finding.TargetId is not null && code.Rule.Use == RequiredUse.Startup))
            && (finding.TargetId is not null || IsSameClient(code, finding))
            && code.Evidence is [var first, ..]
            && finding.Chain.Any(evidence => evidence.At == first.At)
            && (finding.Class is null || finding.Modes is [OperationMode.Start])
        );

    /// <summary>Returns the settings that may hold the connection string of a finding, starting with the nearest to the value.</summary>
    public static IEnumerable<SourcePosition> GetSettings(Finding finding) =>
        finding
            .Chain.Where(evidence => evidence.Layer != EvidenceLayer.Code)
            .Select(evidence => evidence.At)
            .Reverse()
            .Distinct();

    /// <summary>Returns the finding that the instances of a component can share a host; null if there is none.</summary>
    public Finding? FindHostFinding(string targetId, Component component) =>
        assessment.AnalyzedFindings.FirstOrDefault(finding =>
            finding.RuleId == RuleIds.SingleHost && finding.TargetId == targetId && finding.NodeId == component.Id
        );

    /// <summary>Returns the deployment target of a finding; null for a finding that is based only on the code.</summary>
    public DeploymentTarget? FindTarget(Finding finding) =>
        assessment.System.Targets.FirstOrDefault(target => target.Id == finding.TargetId);

    /// <summary>Returns the path of a health endpoint that always exists and calls nothing; null if there is none.</summary>
    public string? FindLivenessPath(Component component) =>
        assessment
            .System.Projects.Where(project =>
                component.Projects.Contains(project.Id)
                && project.WebServer is { RestrictsEndpoints: false, ProtectedEndpoints.IsEmpty: true }
            )
            .SelectMany(project => project.Entries)
            .Where(entry => entry is { Kind: EntryKind.Health, Needs.IsEmpty: true, Unknowns.IsEmpty: true, When.IsEmpty: true })
            .Select(entry => entry.Name.Split(' ', 2)[^1])
            .FirstOrDefault(path => path.All(c => char.IsAsciiLetterOrDigit(c) || c is '/' or '-' or '_'));

    /// <summary>Returns the call that maps a health endpoint with remote checks; null if there is none.</summary>
    public SourcePosition? FindHealthMapping(Component component) =>
        assessment
            .System.Projects.Where(project => component.Projects.Contains(project.Id))
            .SelectMany(project => project.Entries)
            .Where(entry => entry is { Kind: EntryKind.Health, Needs.IsEmpty: false })
            .MaxBy(entry => SpofAnalyzers.Code.HealthPath.IsLivenessPath(entry.Name))
            ?.At?.At;

    /// <summary>One line can have findings about several clients.</summary>
    private static bool IsSameClient(CodeFinding code, Finding finding) =>
        code.NodeId == finding.NodeId && code.Properties.ClientName == finding.Properties.ClientName;

    /// <summary>A second instance of a data store is a second store, unless a provider replicates it.</summary>
    private static bool CanRunTwice(Component component) =>
        component.Kind.IsStore()
            ? component is { Cloud: not null, InstanceFix: not null }
            : component.Kind is ComponentKind.Workload or ComponentKind.Gateway or ComponentKind.LoadBalancer
                || !component.Projects.IsEmpty;

    /// <summary>Returns the component of a finding. For the named host of a cloud plan, it is an app on that plan.</summary>
    private Component? FindComponent(Finding finding)
    {
        var components = FindTarget(finding)?.Components ?? [];
        return components.FirstOrDefault(component => component.Id == finding.NodeId)
            ?? components.FirstOrDefault(component =>
                finding.Class == FailureClass.Host && component.Cloud is not null && finding.Witness.Contains(component.Id)
            );
    }
}

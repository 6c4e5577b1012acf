using Spof.Code.Mapping;
using Spof.Code.Projects;
using Spof.Shared;
using SpofAnalyzers.Facts;
using SpofAnalyzers.Rules;

namespace Spof.Code;

/// <summary>Finds a finding of a scan in the form that a code fix needs. The rules run only on the projects that contain its file.</summary>
/// <param name="analyzers">The analyzer of each project.</param>
/// <param name="runWithinLimits">Runs work for a project, unless it exceeds the limits of the scan.</param>
internal sealed class RuleFindingLocator(
    Dictionary<ProjectAnalysisState, ProjectAnalyzer> analyzers,
    Action<ProjectFile, Action<CancellationToken>> runWithinLimits
)
{
    /// <summary>The projects that can be analyzed.</summary>
    public IEnumerable<ProjectAnalysisState> Projects => analyzers.Keys;

    /// <summary>Returns the finding, and the project in which to fix it; null if there is none.</summary>
    public (ProjectAnalysisState Project, RuleFinding Finding)? Find(CodeFindingKey key, CancellationToken cancellationToken)
    {
        foreach (var (project, analyzer) in analyzers.Where(pair => ContainsFile(pair.Key, key.At.Path)))
        {
            ImmutableArray<RuleFinding> findings = [];
            runWithinLimits(project.File, token => findings = analyzer.GetRuleFindings(token));
            if (findings.FirstOrDefault(candidate => Matches(candidate, key)) is { } finding)
            {
                var moved = MoveToRegistration(project, analyzer.GetFacts(cancellationToken), finding);
                return moved.Project.File.IsDecompiled ? null : moved;
            }
        }

        return null;
    }

    private static bool ContainsFile(ProjectAnalysisState project, string path) =>
        project.Sources.HandwrittenTrees.Any(tree => tree.FilePath == path)
        || project.Configuration.Texts.Any(file => file.Path == path);

    private static bool Matches(RuleFinding finding, CodeFindingKey key) =>
        finding.Rule.Id == key.RuleId
        && IsAtPosition(EvidenceMapper.ToEvidence(finding.Location)?.At, key)
        && (key.ClientName is null || finding.Properties.Contains(FindingKeys.ClientName, key.ClientName));

    /// <summary>The position of a health endpoint is that of its whole call, not of the method name.</summary>
    private static bool IsAtPosition(SourcePosition? position, CodeFindingKey key) =>
        key.RuleId == RuleIds.RemoteLivenessCheck
            ? (position?.Path, position?.Line) == (key.At.Path, key.At.Line)
            : position == key.At;

    /// <summary>Moves a finding about a client that a library registers into that library, where the fix belongs.</summary>
    private (ProjectAnalysisState Project, RuleFinding Finding) MoveToRegistration(
        ProjectAnalysisState project,
        CompilationFacts facts,
        RuleFinding finding
    )
    {
        var registrations = facts
            .Clients.Select(client => client.ExternalRegistration)
            .Concat(facts.Connections.Select(connection => connection.ExternalRegistrationLocation));
        if (finding.AdditionalLocations.FirstOrDefault(registrations.Contains) is not { SourceTree: { } tree } registration)
        {
            return (project, finding);
        }

        var library = Projects.FirstOrDefault(other => other.Sources.HandwrittenTrees.Contains(tree));
        return library is null ? (project, finding) : (library, finding with { Location = registration });
    }
}

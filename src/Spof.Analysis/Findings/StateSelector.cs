namespace Spof.Analysis.Findings;

/// <summary>Reduces the state in memory, and the findings about it, to what the programs use with their deployed settings.</summary>
internal static class StateSelector
{
    private const string UnselectedReason = "the settings of production are not known to select this code";

    /// <summary>Returns the system without the state that no program uses. No deployment raises a finding about doubtful state.</summary>
    /// <param name="system">The linked system.</param>
    /// <param name="isIgnored">True if the user has turned off the rule, so that no state remains.</param>
    public static SystemModel Select(SystemModel system, bool isIgnored)
    {
        var uses = new UseIndex(system);
        ImmutableArray<CodeProject> projects =
        [
            .. system.Projects.Select(project => project with { State = SelectState(project) }),
        ];
        var states = projects.SelectMany(project => project.State).ToLookup(state => state.Evidence.FirstOrDefault()?.At);
        return system with
        {
            Projects = projects,
            CodeFindings = [.. system.CodeFindings.Where(finding => !IsRemoved(finding)).Select(AddDoubt)],
            ProgramDeployments = [.. system.ProgramDeployments.Select(RemoveDoubtfulFindings)],
        };

        ImmutableArray<StateHolder> SelectState(CodeProject project) =>
            isIgnored ? [] : [.. project.State.Select(state => uses.FindState(project.Id, state)).OfType<StateHolder>()];

        StateHolder? FindState(CodeFinding finding) => states[finding.Evidence[0].At].FirstOrDefault();

        bool IsRemoved(CodeFinding finding) =>
            IsAboutStore(finding) && (isIgnored || (finding.Properties.IsAlternative && FindState(finding) is null));

        bool IsDoubtful(CodeFinding finding) => IsAboutStore(finding) && FindState(finding) is { IsAlternative: true };

        CodeFinding AddDoubt(CodeFinding finding) =>
            IsDoubtful(finding) ? finding with { Mitigation = UnselectedReason } : finding;

        bool IsOfOtherProgram(CodeFinding finding, ProgramDeployment program) =>
            finding.Rule.Subject == RuleSubject.Memory
            && FindState(finding) is { RegisteredBy: [_, ..] assemblies }
            && !program.Projects.Any(project => assemblies.Contains(project.AssemblyName));

        ProgramDeployment RemoveDoubtfulFindings(ProgramDeployment program) =>
            program with
            {
                Findings = program.Findings.RemoveAll(configured =>
                    IsRemoved(configured.Deferred.Finding)
                    || IsDoubtful(configured.Deferred.Finding)
                    || IsOfOtherProgram(configured.Deferred.Finding, program)
                ),
            };
    }

    private static bool IsAboutStore(CodeFinding finding) =>
        finding.Rule.Subject == RuleSubject.Memory && (!finding.Properties.HoldsConnections || finding.Properties.IsAlternative);
}

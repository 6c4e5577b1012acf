using Spof.Analysis.Findings;
using Spof.Shared;

namespace Spof.Analysis.Premises;

/// <summary>Lists the premises of code findings: that nothing protects the code, and that production runs it.</summary>
internal sealed class CodePremises(SystemModel system)
{
    private readonly ILookup<string, CodeProject> _projects = system.Projects.ToLookup(project => project.Id);

    /// <summary>Removes the code findings and the state whose premises the user denies, so that they also block no fix.</summary>
    public static SystemModel RemoveDenied(SystemModel system)
    {
        var programs = system.AnalyzedTargets.SelectMany(target => target.Programs);
        if (system.PremiseSettings.IsEmpty && programs.All(program => program.DeniedDependencies.IsEmpty))
        {
            return system;
        }

        var answers = new PremiseAnswers(system.PremiseSettings);
        var premises = new CodePremises(system);
        var uses = new UseIndex(system);
        var deniedStates = system
            .CodeFindings.Where(f => f.Rule.IsAboutInstances && IsDenied(f))
            .Select(f => f.Evidence[0].At)
            .ToHashSet();
        var remaining = system with
        {
            CodeFindings = system.CodeFindings.RemoveAll(IsDenied),
            Projects = [.. system.Projects.Select(project => project with { State = project.State.RemoveAll(IsDeniedState) })],
            ProgramDeployments = [.. system.ProgramDeployments.Select(RemoveDeniedFindings)],
        };
        return remaining with { PremiseSettings = answers.Unused };

        bool IsDenied(CodeFinding finding) =>
            premises.FindAll(finding, uses.Find(finding)).Any(answers.IsDenied) || uses.IsDenied(finding);

        bool IsDeniedState(StateHolder state) =>
            answers.IsDenied(CreateBlocker(state).Premise!) || state.Evidence.Take(1).Any(step => deniedStates.Contains(step.At));

        ProgramDeployment RemoveDeniedFindings(ProgramDeployment program) =>
            program with
            {
                Findings = program.Findings.RemoveAll(configured => IsDenied(configured.Deferred.Finding)),
            };
    }

    /// <summary>Returns the packages that are not restored, and whose name suggests that the owner of a program wrote them.</summary>
    public static List<string> FindOwnMissingPackages(string programName, IEnumerable<CodeProject> projects) =>
        [
            .. projects
                .SelectMany(project => project.Load.PackagesMissing)
                .Where(id => id.Split('.')[0] == programName.Split('.')[0])
                .Distinct(),
        ];

    public static ScaleOutBlocker CreateBlocker(StateHolder state) =>
        AddPremise(
            new(state.Name)
            {
                At = state.Evidence.FirstOrDefault()?.At,
                Accesses = [.. state.Evidence.Skip(1).Take(2).Select(step => step.At)],
            },
            state.Name
        );

    /// <summary>Describes what a second instance would not share, according to a finding about state.</summary>
    public ScaleOutBlocker CreateBlocker(CodeFinding finding)
    {
        var at = finding.Evidence.FirstOrDefault()?.At;
        var type = new NodeId(finding.NodeId).Name;
        var states = _projects[finding.ProjectId].SelectMany(project => project.State).ToList();
        ScaleOutBlocker blocker = finding switch
        {
            { Rule.Subject: RuleSubject.Timer } => new(type, ScaleOutBlockerKind.Timer),
            { Rule: { Subject: RuleSubject.Migration, Content: { } setup } } => new(setup, ScaleOutBlockerKind.Migration),
            { Properties: { IsInstanceId: true, LostContent: var id } } => new($"the {id}", ScaleOutBlockerKind.Identity),
            { Properties.LostContent: { } jobs, Caveat: not null } when finding.Properties.ContainsKey(FindingKeys.RunsJobs) =>
                new($"the {jobs}", ScaleOutBlockerKind.Timer),
            { Properties.LostContent: { } content } => new($"the {content}"),
            { Rule.Content: { } content } => new(content),
            { Properties.HoldsConnections: true } => new($"the messages of {type}"),
            _ => new(states.Find(state => state.Evidence.Any(step => step.At == at))?.Name ?? type),
        };
        return AddPremise(
            blocker with
            {
                At = at,
                RuleId = finding.RuleId,
                Fix = finding.Fix,
                HoldsConnections = finding.Properties.HoldsConnections,
            },
            finding.Rule.Subject == RuleSubject.Files ? $"the files of {type}" : blocker.Name
        );
    }

    /// <summary>Returns the premises of a finding, given what the call graph shows about it.</summary>
    public IEnumerable<Premise> FindAll(CodeFinding finding, FindingUse? use)
    {
        var at = finding.Evidence.FirstOrDefault()?.At;
        var name = CodeViolations.GetName(finding);
        var project = new NodeId(finding.ProjectId).Path;
        var isAboutRetries = finding.Rule.Use == RequiredUse.FailingCall;
        if (use is { IsPresumed: true })
        {
            var (code, claim) = isAboutRetries
                ? (PremiseCode.Required, "a route or job requires")
                : (PremiseCode.Used, "production uses");
            yield return new(PremiseKind.Behavior, $"{claim} '{name}' in {project}", use.Basis, at)
            {
                Id = code.FormatId(name, project),
            };
        }

        if (finding.Properties.HasNoKnownKeyUse)
        {
            yield return new(
                PremiseKind.Behavior,
                $"a cookie, token or form uses the keys of {project}",
                PremiseBasis.Unknown,
                at
            )
            {
                Id = PremiseCode.KeysUsed.FormatId(project),
            };
        }

        if (isAboutRetries)
        {
            var address = finding.Properties.Host ?? finding.Properties.ConfigurationKey;
            var statement = $"'{name}' in {at?.Path} does not retry{(address is null ? "" : $" calls to {address}")}";
            yield return FindUnreadRetries(finding)
                ?? new(PremiseKind.Protection, statement, PremiseBasis.Read, at)
                {
                    Id = PremiseCode.NoRetries.FormatId(name, at?.Path, address),
                };
        }
        else if (finding.Rule.IsAboutInstances)
        {
            var premise = CreateBlocker(finding).Premise!;
            yield return MayUnreadModuleShareKeys(finding) ? premise with { Basis = PremiseBasis.Unknown } : premise;
        }
    }

    /// <summary>The premise names the file, so that its denial does not apply to other state with the same name.</summary>
    private static ScaleOutBlocker AddPremise(ScaleOutBlocker blocker, string name)
    {
        var subject = $"{name} in {blocker.At?.Path}";
        var statement = blocker.Kind switch
        {
            ScaleOutBlockerKind.Timer or ScaleOutBlockerKind.Migration => $"only one instance may run {subject}",
            ScaleOutBlockerKind.Identity => $"only one instance may use {subject}",
            _ => $"{subject} must still be shared",
        };
        var id = (blocker.Kind == ScaleOutBlockerKind.State ? PremiseCode.Unshared : PremiseCode.Exclusive).FormatId(
            name,
            blocker.At?.Path
        );
        return blocker with { Premise = new(PremiseKind.Protection, statement, PremiseBasis.Read, blocker.At) { Id = id } };
    }

    /// <summary>Returns the premise that the owner's missing packages do not protect an HTTP client; null if there are none.</summary>
    private Premise? FindUnreadRetries(CodeFinding finding)
    {
        if (finding.Properties.IsDatabase)
        {
            return null;
        }

        var projects = _projects[finding.ProjectId];
        var missing = projects.SelectMany(project => project.Load.PackagesMissing).ToList();

        // The Aspire template of this name adds retries to every client, so their absence is not the likelier alternative.
        return Create(
            missing.FindAll(id => id.EndsWith("ServiceDefaults", StringComparison.OrdinalIgnoreCase)),
            PremiseBasis.Unknown
        ) ?? Create(FindOwnMissingPackages(new NodeId(finding.ProjectId).Path, projects), PremiseBasis.Guessed);

        Premise? Create(List<string> packages, PremiseBasis basis) =>
            packages.Count == 0
                ? null
                : new(
                    PremiseKind.Protection,
                    $"no retries come from {Phrases.FormatList(packages, maxShown: 2)}",
                    basis,
                    finding.Evidence[0].At
                )
                {
                    Id = PremiseCode.NoRetriesFrom.FormatId(packages[0]),
                };
    }

    /// <summary>Returns true for the default keys of a program that a missing module may run on App Service.</summary>
    private bool MayUnreadModuleShareKeys(CodeFinding finding)
    {
        if (!finding.Properties.UsesDefaultKeys)
        {
            return false;
        }

        var state = new ComponentProjects(system.Projects);
        var workloads = system
            .AnalyzedTargets.SelectMany(target => target.Components)
            .Where(component => component.Evidence.Any(step => step.Layer == EvidenceLayer.Manifest))
            .Where(component => state.GetProjects(component).Any(project => project.Id == finding.ProjectId))
            .ToList();
        return workloads.Count == 0
            ? system.Gaps.Any(gap => gap.MayHideAzureResources)
            : workloads.TrueForAll(workload => workload.Cloud is { SharesDataProtectionKeys: true });
    }
}

namespace Spof.Linking;

/// <summary>
/// Selects the targets and programs to analyze. For each system, picks the deployment that runs its services and is closest to
/// production.
/// </summary>
internal sealed class SystemChoice
{
    private readonly Purpose _purpose;
    private readonly HashSet<string> _running;
    private readonly HashSet<string> _judgedFolders;

    public SystemChoice(CodeModel code, ManifestModel manifests, ProjectMatcher matcher, string environment, string? asked)
    {
        DeploymentForm[] forms =
        [
            .. manifests
                .Targets.Where(t => !t.Workloads.IsEmpty && (!t.IsVariant || t.Id == asked || t.Name == asked))
                .Select(t => new DeploymentForm(t, matcher, environment)),
        ];
        var projects = code
            .Projects.Where(p => p.Kind is not (ProjectKind.Test or ProjectKind.Tool or ProjectKind.AppHost))
            .ToArray();
        var candidates = forms.Where(f => f.Target.OtherEnvironment is null && !OnlyServes(f, projects)).ToArray();
        _purpose = projects
            .Select(p => SideFolders.PurposeOf(p.Path))
            .Concat(candidates.Select(f => f.Purpose))
            .Concat(manifests.Gaps.Where(g => g.Deploys is not null).Select(_ => Purpose.Tool))
            .DefaultIfEmpty()
            .Min();

        var judged = asked is not null
            ? [.. forms.Where(f => f.Target.Id == asked || f.Target.Name == asked)]
            : Nearest([.. candidates.Where(f => f.Purpose <= _purpose || f is { Purpose: Purpose.Example, RunsProduct: true })]);
        Judged = [.. judged];
        Others = [.. forms.Except(judged).Select(f => f.Target)];

        var deployed = judged.SelectMany(f => f.Projects).Select(p => p.Path).ToHashSet(StringComparer.Ordinal);
        var programs = matcher
            .Deployables.Where(p => !deployed.Contains(p.Path))
            .ToLookup(p => SideFolders.PurposeOf(p.Path) <= _purpose);
        NotDeployed = [.. programs[true]];
        Aside = programs[false].ToLookup(p => "code:" + SideFolders.FolderOf(p.Path), StringComparer.Ordinal);

        CodeProject[] running =
        [
            .. judged
                .SelectMany(f => f.Projects)
                .Concat(NotDeployed)
                .Concat(Aside[asked ?? ""])
                .SelectMany(new ProjectClosure(code.Projects).WithReferences),
        ];
        _running = [.. running.Select(p => p.Path)];
        _judgedFolders =
        [
            .. Judged.SelectMany(f => f.Target.Workloads, (_, w) => w.At.At.Path).Concat(_running).Select(SideFolders.FolderOf),
        ];
    }

    public ImmutableArray<DeploymentForm> Judged { get; }

    public ImmutableArray<TargetDeclaration> Others { get; }

    /// <summary>The programs of the system that no analyzed target runs.</summary>
    public ImmutableArray<CodeProject> NotDeployed { get; }

    /// <summary>The non-production programs, such as samples and tools, by the id of the target for their folder.</summary>
    public ILookup<string, CodeProject> Aside { get; }

    /// <summary>Returns true if findings in a project's code are reported.</summary>
    public bool Counts(CodeProject project) =>
        project.Kind != ProjectKind.Tool && (SideFolders.PurposeOf(project.Path) <= _purpose || _running.Contains(project.Path));

    /// <summary>Downgrades a gap in a test or sample to a note, because it does not affect the analyzed system.</summary>
    public Gap Weigh(Gap gap)
    {
        var path = gap.At.Path + "/";
        return
            gap.Kind != GapKind.Note
            && SideFolders.PurposeOf(path) is not Purpose.Tool and var purpose
            && purpose > _purpose
            && !_judgedFolders.Contains(SideFolders.FolderOf(path))
            ? gap with
            {
                Kind = GapKind.Note,
                Deploys = null,
            }
            : gap;
    }

    /// <summary>
    /// Returns the deployments that no other is preferred over. A non-local one is dropped only for a deployment that is itself
    /// kept.
    /// </summary>
    private static DeploymentForm[] Nearest(DeploymentForm[] forms) =>
        Array.FindAll(forms, form =>
            !forms.Any(f => f.StandsFor(form) && (form.IsLocal || !forms.Any(better => better.StandsFor(f))))
        );

    /// <summary>
    /// Returns true for a target that runs only operations tools, or only local dependencies for development or tests.
    /// </summary>
    private static bool OnlyServes(DeploymentForm form, CodeProject[] projects)
    {
        if (!form.OnlyObserves && (!form.IsLocal || !form.IsMostlyOffTheShelf || form.HasWebServer))
        {
            return false;
        }

        // An unknown image may be one of the repository's programs, unless the repository has none.
        var product = Array.FindAll(projects, p => SideFolders.PurposeOf(p.Path) <= form.Purpose);
        return product.Length > 0 && (!form.RunsServices || product.All(p => p.Kind == ProjectKind.Library));
    }
}

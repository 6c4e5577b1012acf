namespace Spof.Linking;

/// <summary>Resolves the <c>programs</c> section of <c>spof.yml</c>, in which the user states where a project runs.</summary>
internal sealed class StatedPrograms
{
    private readonly Dictionary<string, (CodeProject Project, SourcePosition At)> _byWorkloadId = [];
    private readonly Dictionary<string, SourcePosition> _positionsByProjectPath = [];

    /// <exception cref="SettingsException">A name matches no project or workload, or is ambiguous.</exception>
    public StatedPrograms(
        ImmutableArray<ProgramSetting> settings,
        ImmutableArray<CodeProject> projects,
        ImmutableArray<TargetDeclaration> targets
    )
    {
        foreach (var setting in settings)
        {
            var project = FindProject(setting, projects);
            if (
                settings.FirstOrDefault(other =>
                    other.Workloads.IsEmpty != setting.Workloads.IsEmpty && FindProject(other, projects) == project
                ) is
                { } opposite
            )
            {
                throw new SettingsException(opposite.At, $"'programs': this entry contradicts line {setting.At.Line}");
            }

            _positionsByProjectPath[project.Path] = setting.At;
            foreach (var id in setting.Workloads.SelectMany(name => FindWorkloadIds(name, setting.At, targets)))
            {
                if (!_byWorkloadId.TryAdd(id, (project, setting.At)) && _byWorkloadId[id].Project != project)
                {
                    throw new SettingsException(
                        setting.At,
                        $"'programs': '{id}' already runs {_byWorkloadId[id].Project.AssemblyName}"
                    );
                }
            }
        }
    }

    /// <summary>Returns true if the user lists the workloads of a project, so that it runs in no other.</summary>
    public bool Contains(CodeProject project) => _positionsByProjectPath.ContainsKey(project.Path);

    /// <summary>Describes a workload in which the files run a project, although the user does not list it.</summary>
    public SettingRemark DescribeContradiction(CodeProject project, WorkloadDeclaration workload) =>
        new(
            _positionsByProjectPath[project.Path],
            $"'programs' overrides {workload.At.At}: '{workload.Name}' runs {project.AssemblyName} there",
            IsError: false
        );

    public SettingRemark DescribeRedundancy(string projectPath) =>
        new(
            _positionsByProjectPath[projectPath],
            $"'programs' has no effect: the files already show where {projectPath} runs",
            IsError: false
        );

    public DeployedProject? Match(WorkloadDeclaration workload, ContainerDeclaration container)
    {
        if (!_byWorkloadId.TryGetValue(workload.Id, out var stated))
        {
            return null;
        }

        var main = WorkloadTraits.FindMainContainer(workload) ?? workload.Containers.FirstOrDefault(c => !c.IsInitContainer);
        var evidence = new Evidence(EvidenceLayer.Config, stated.At, $"runs {stated.Project.AssemblyName}");
        return ReferenceEquals(main, container) ? new(stated.Project, container, [evidence]) : null;
    }

    private static CodeProject FindProject(ProgramSetting setting, ImmutableArray<CodeProject> projects)
    {
        NamedNode[] nodes = [.. projects.Select(p => new NamedNode(p.Id, p.AssemblyName, [p.Path]))];
        return NodeNameResolver.FindMatchingIds(nodes, setting.Project) switch
        {
            [var id] => projects.First(project => project.Id == id),
            [] => throw new SettingsException(
                setting.At,
                $"'programs': no project is named '{setting.Project}'{NodeNameResolver.FormatSuggestion(nodes, setting.Project)}"
            ),
            _ => throw new SettingsException(
                setting.At,
                $"'programs': several projects are named '{setting.Project}'; specify one by its path"
            ),
        };
    }

    private static List<string> FindWorkloadIds(string name, SourcePosition at, ImmutableArray<TargetDeclaration> targets)
    {
        var nodesByTarget = targets
            .Select(t =>
                t.Workloads.Where(w => !w.Containers.IsEmpty).Select(w => new NamedNode(w.Id, w.Name, [w.Name])).ToList()
            )
            .ToList();
        var ids = nodesByTarget.SelectMany(nodes => SettingMatcher.FindMatchingIds(nodes, name)).ToList();
        return ids.Count > 0
            ? ids
            : throw new SettingsException(
                at,
                $"'programs': no workload is named '{name}'{NodeNameResolver.FormatSuggestion(nodesByTarget.SelectMany(nodes => nodes).DistinctBy(node => node.Id), name)}"
            );
    }
}

namespace Spof.Linking;

/// <summary>Infers the program of a workload whose names say nothing: from its settings, or because only one program is left.</summary>
/// <param name="programs">The programs that should run in production, but have no workload.</param>
/// <param name="workloads">The workloads of production that have no program.</param>
/// <param name="builtPaths">The paths of the projects that a Dockerfile or a pipeline packs for deployment.</param>
internal sealed class VacantWorkloadMatcher(
    List<CodeProject> programs,
    List<WorkloadDeclaration> workloads,
    HashSet<string> builtPaths
)
{
    private const int MinSharedSettings = 2;

    private static readonly string[] FrontEndWords = ["ui", "frontend", "front", "client", "spa", "static", "docs"];

    private string? OnlyServiceName { get; } =
        FindOnlyName(
            workloads.Where(w => WorkloadTraits.IsService(w) && w.Cloud is not { IsVirtualMachine: true } && !IsFrontEnd(w))
        );

    private string? OnlyDotnetServiceName { get; } =
        FindOnlyName(workloads.Where(w => WorkloadTraits.IsService(w) && w.Containers.Any(WorkloadTraits.LooksLikeDotnet)));

    public CodeProject? FindProgram(WorkloadDeclaration workload, ContainerDeclaration container) =>
        programs.Count == 0 || WorkloadTraits.FindStartedAssembly(container) is not null
            ? null
            : FindBySettings(container) ?? FindLastProgram(workload, container);

    private static string GetName(WorkloadDeclaration workload) => EnvironmentNames.RemoveEnvironmentWords(workload.Name);

    private static string? FindOnlyName(IEnumerable<WorkloadDeclaration> services) =>
        services.Select(GetName).Distinct().ToList() is [var only] ? only : null;

    private static bool IsFrontEnd(WorkloadDeclaration workload) =>
        ProgramNames.SplitIntoWords(workload.Name).Any(FrontEndWords.Contains);

    /// <summary>Returns the program whose configuration files have clearly the most of a container's hierarchical keys.</summary>
    private CodeProject? FindBySettings(ContainerDeclaration container)
    {
        var keys = WorkloadTraits
            .GetApplicationKeys(container)
            .Where(key => key.Contains(':'))
            .ToHashSet(StringComparer.OrdinalIgnoreCase);
        if (keys.Count < MinSharedSettings)
        {
            return null;
        }

        var ranked = programs
            .Select(program => (Program: program, Count: CountKeys(program)))
            .OrderByDescending(pair => pair.Count)
            .ToList();
        var isClear =
            ranked[0].Count * 2 >= keys.Count && ranked[0].Count >= ranked.ElementAtOrDefault(1).Count + MinSharedSettings;
        return isClear ? ranked[0].Program : null;

        int CountKeys(CodeProject program) =>
            program.Configuration.SelectMany(file => file.Settings).Select(s => s.Key).Intersect(keys, keys.Comparer).Count();
    }

    /// <summary>Returns the only program or the only web program that is left, if the workload is the only service that can run it.</summary>
    private CodeProject? FindLastProgram(WorkloadDeclaration workload, ContainerDeclaration container)
    {
        if (programs is [var onlyProgram] && GetName(workload) == OnlyDotnetServiceName)
        {
            return onlyProgram;
        }

        if (programs.FindAll(p => p.Kind == ProjectKind.Web) is not [var program])
        {
            return null;
        }

        if (OnlyDotnetServiceName is not null)
        {
            return GetName(workload) == OnlyDotnetServiceName ? program : null;
        }

        // An image with an unrelated name may be a product that is not known.
        var image = ImageBuild.GetPath(container.Image ?? "");
        var programName = NameNormalizer.Normalize(program.AssemblyName);
        var isRelated =
            image.Length == 0
            || ProgramNames
                .SplitIntoWords(image)
                .Any(word =>
                    word.Length > 2 && ProgramNames.IsDistinctive(word) && programName.Contains(word, StringComparison.Ordinal)
                );
        var isDeployed = builtPaths.Contains(program.Path) || workload.Cloud is not null;
        return GetName(workload) == OnlyServiceName && isRelated && isDeployed ? program : null;
    }
}

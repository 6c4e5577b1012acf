using Spof.Shared;

namespace Spof.Linking;

/// <summary>
/// Infers the program of a container from what they share: settings, a port and the path of a probe. A trait counts only if no
/// other program has it.
/// </summary>
internal sealed class SharedTraitMatcher
{
    private const int MinTraits = 2;

    private static readonly int[] DefaultPorts = [80, 443, 5000, 5001, 8080, 8081];

    private readonly List<ProgramTraits> _programs;

    /// <param name="programs">All programs that may run in production, including those that have a workload.</param>
    /// <param name="references">Finds the libraries of a program.</param>
    /// <param name="images">The images that the repository builds.</param>
    public SharedTraitMatcher(IEnumerable<CodeProject> programs, ProjectReferenceGraph references, ImageBuildIndex images) =>
        _programs = [
            .. programs.Select(program => new ProgramTraits(
                program,
                CollectKeys(program, references),
                FindPort(program, images)
            )),
        ];

    /// <summary>Returns the matches among the workloads of one target. A program that fits different images is in none of them.</summary>
    public IEnumerable<DeployedProject> MatchAll(IEnumerable<WorkloadDeclaration> workloads) =>
        from workload in workloads
        let match = Match(workload, WorkloadTraits.FindMainContainer(workload)!)
        where match is not null
        group (Match: match, Image: ImageName.GetRepository(match.Container.Image ?? workload.Name)) by match
            .Project
            .Path into rivals
        where rivals.DistinctBy(rival => rival.Image).Count() == 1
        from rival in rivals
        select rival.Match;

    private static HashSet<string> CollectKeys(CodeProject program, ProjectReferenceGraph references) =>
        references
            .GetProjectAndReferences(program)
            .SelectMany(project => project.Dependencies, (_, dependency) => dependency.Address.Key)
            .Concat(program.Configuration.SelectMany(file => file.Settings, (_, setting) => setting.Key))
            .OfType<string>()
            .Select(ConfigurationKey.Normalize)
            .ToHashSet(StringComparer.OrdinalIgnoreCase);

    private static int? FindPort(CodeProject program, ImageBuildIndex images) =>
        new ListenerSettings(new(program.Configuration, container: null, environment: null), images.FindImageVariables(program))
            .FindAddress()
            ?.Port;

    private DeployedProject? Match(WorkloadDeclaration workload, ContainerDeclaration container)
    {
        var keys = WorkloadTraits.GetApplicationKeys(container).ToList();
        var traitsByProgram = ListTraits(container, keys)
            .Where(trait => trait.Owners.Count == 1)
            .GroupBy(trait => trait.Owners[0], trait => trait.Name);
        if (
            traitsByProgram.ToList() is not [var traits]
            || traits.Count() < MinTraits
            || WorkloadTraits.FindStartedAssembly(container) is not null
        )
        {
            return null;
        }

        // A program in another language can share flat variables, and another .NET product a few of its many sections.
        var nestedKeys = keys.FindAll(key => key.Contains(':'));
        var isDotnet = nestedKeys.Count > 0 || WorkloadTraits.LooksLikeDotnet(container);
        if (!isDotnet || nestedKeys.Count(traits.Key.HasKeyOrSection) * 2 < nestedKeys.Count)
        {
            return null;
        }

        var project = traits.Key.Project;
        var text = $"shares {Phrases.FormatList(traits, maxShown: MinTraits)} with {project.AssemblyName}";
        return new(project, container, [workload.At with { Text = text, Basis = PremiseBasis.Guessed }]);
    }

    private IEnumerable<(string Name, List<ProgramTraits> Owners)> ListTraits(ContainerDeclaration container, List<string> keys)
    {
        foreach (var key in keys)
        {
            yield return (key, _programs.FindAll(program => program.Keys.Contains(key)));
        }

        foreach (var port in container.Ports.Except(DefaultPorts))
        {
            yield return ($"port {port}", _programs.FindAll(program => program.Port == port));
        }

        // The paths of probes follow conventions, so together they are one trait.
        if (container.Probes is [var first, ..])
        {
            yield return (first.Path, _programs.FindAll(program => container.Probes.All(program.Answers)));
        }
    }

    private sealed record ProgramTraits(CodeProject Project, HashSet<string> Keys, int? Port)
    {
        public bool Answers(ProbeDeclaration probe) => Project.Entries.Any(entry => ProbePathMatcher.HasPath(entry, probe.Path));

        public bool HasKeyOrSection(string key)
        {
            var section = key[..(key.LastIndexOf(':') + 1)];
            var isUniversal = section.Equals("ConnectionStrings:", StringComparison.OrdinalIgnoreCase);
            return Keys.Contains(key)
                || (!isUniversal && Keys.Any(own => own.StartsWith(section, StringComparison.OrdinalIgnoreCase)));
        }
    }
}

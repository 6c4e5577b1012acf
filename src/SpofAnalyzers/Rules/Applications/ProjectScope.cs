using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis.Diagnostics;
using SpofAnalyzers.Projects;

namespace SpofAnalyzers.Rules;

/// <summary>
/// Determines whether the project that the analyzers run on is analyzed alone, with its application, or later by a host. This type
/// is thread-safe.
/// </summary>
internal sealed class ProjectScope
{
    /// <summary>The inner table must not be weak: its key outlives an edit, and would keep the scope and its compilation alive.</summary>
    private static readonly ConditionalWeakTable<Compilation, ConcurrentDictionary<AdditionalText, ProjectScope?>> Cache = new();

    private readonly object _gate = new();
    private readonly IReadOnlyList<ProjectManifest> _hosts = [];
    private IReadOnlyList<Application>? _applications;

    private ProjectScope(LoadedProject project, bool isBuild)
    {
        Project = project;
        IsBuild = isBuild;
        var manifest = project.Manifest;
        if (manifest.Role == ProjectRole.Host && manifest.ReadReferencedProjects(ProjectLoader.ReadManifest).Count > 0)
        {
            _hosts = [manifest];
            IsAnalyzedAlone = !FactContexts.IsServer(project);
        }
        else if (!IsLibraryOfHosts(project))
        {
            IsAnalyzedAlone = true;
        }
        else if (!isBuild || new HostRegistry(manifest.RegistryFolder).CountBuildingHosts() == 0)
        {
            _hosts = [.. FindCompiledHosts(manifest.RegistryFolder).Select(found => found.Host)];
            IsAnalyzedAlone = _hosts.Count == 0;
        }
    }

    /// <summary>The project, with the compilation and options that the analyzers received.</summary>
    public LoadedProject Project { get; }

    /// <summary>True in a build; false in an editor and in <c>dotnet format</c>.</summary>
    public bool IsBuild { get; }

    /// <summary>True if no application reports the findings in the project's code.</summary>
    public bool IsAnalyzedAlone { get; }

    /// <summary>True for a library whose host is compiled later in the same build.</summary>
    public bool IsLeftToHosts => !IsAnalyzedAlone && _hosts.Count == 0;

    /// <summary>True for a host that references other projects with the analyzers.</summary>
    public bool IsHostOfLibraries => _hosts.Contains(Project.Manifest);

    /// <summary>Returns the scope, or null if the project has no usable manifest and is therefore analyzed alone.</summary>
    public static ProjectScope? Get(Compilation compilation, AnalyzerOptions options)
    {
        var file = options.AdditionalFiles.FirstOrDefault(f =>
            HasName(f, ProjectManifest.FileName) || HasName(f, HostRegistry.StampFileName)
        );
        return file is null
            ? null
            : Cache.GetValue(compilation, _ => new()).GetOrAdd(file, _ => Create(compilation, options, file));
    }

    /// <summary>Returns true for a library that leaves its findings to its hosts, if it has any.</summary>
    public static bool IsLibraryOfHosts(LoadedProject project)
    {
        var configuredKind = FactContexts
            .CreateReader(project.Compilation, project.Options)
            .GetEnum<ApplicationKind>(OptionKeys.ApplicationKind);
        return project.Manifest.Role == ProjectRole.Library && configuredKind is null or ApplicationKind.Server;
    }

    /// <summary>Returns true if more than one host is known to use a library.</summary>
    public static bool HasSeveralHosts(ProjectManifest library) =>
        new HostRegistry(library.RegistryFolder).CountBuildingHosts() > 1
        || FindCompiledHosts(library.RegistryFolder).Skip(1).Any();

    /// <summary>Records that a finding in a library is reported. Returns false if the running build has already reported it.</summary>
    public static bool TryClaim(ProjectManifest library, RuleFinding finding) =>
        new HostRegistry(library.RegistryFolder).TryClaim(finding.FormatKey());

    /// <summary>Prevents a host that starts later in this build from repeating a finding that the project reports itself.</summary>
    public void RecordReported(RuleFinding finding)
    {
        if (IsBuild && Project.Manifest.Role == ProjectRole.Library)
        {
            TryClaim(Project.Manifest, finding);
        }
    }

    /// <summary>Returns one application for each host. They are loaded on first use.</summary>
    public IReadOnlyList<Application> GetApplications(CancellationToken cancellationToken)
    {
        // A lock is used instead of Lazy<T>, which would cache the cancellation of the first caller.
        lock (_gate)
        {
            return _applications ??= [.. _hosts.Select(host => Application.Load(host, Project, IsBuild, cancellationToken))];
        }
    }

    private static ProjectScope? Create(Compilation compilation, AnalyzerOptions options, AdditionalText file)
    {
        var isBuild = HasName(file, ProjectManifest.FileName);
        var manifest = isBuild
            ? ProjectLoader.ReadManifest(file.Path)
            : FindCompiledHosts(Path.GetDirectoryName(file.Path)).Select(found => found.Project).FirstOrDefault();
        return manifest is null ? null : new(new(manifest, compilation, options), isBuild);
    }

    /// <summary>Returns the hosts that used a project when they were last built, each with the project's manifest from that build.</summary>
    private static IEnumerable<(ProjectManifest Host, ProjectManifest Project)> FindCompiledHosts(string registryFolder) =>
        from host in new HostRegistry(registryFolder).GetCompiledHosts().Select(ProjectLoader.ReadManifest)
        where host is { Role: ProjectRole.Host } && BuildFiles.ReadText(host.ProjectPath) is not null
        from project in host.ReadReferencedProjects(ProjectLoader.ReadManifest).Append(host)
        where BuildFiles.IsSamePath(project.RegistryFolder, registryFolder)
        orderby host.AssemblyName
        select (host, project);

    private static bool HasName(AdditionalText file, string name) => file.Path.EndsWith(name, StringComparison.Ordinal);
}

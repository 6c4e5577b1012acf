using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis.Diagnostics;
using SpofAnalyzers.Projects;

namespace SpofAnalyzers.Rules;

/// <summary>A project in an editor, with the hosts whose applications it is part of. This type is thread-safe.</summary>
internal sealed class ProjectScope
{
    /// <summary>The inner table must not be weak: its key outlives an edit, and would keep the scope and its compilation alive.</summary>
    private static readonly ConditionalWeakTable<Compilation, ConcurrentDictionary<AdditionalText, ProjectScope?>> Cache = new();

    private readonly object _gate = new();
    private readonly IReadOnlyList<ProjectManifest> _hosts;
    private IReadOnlyList<EditedApplication>? _applications;

    private ProjectScope(LoadedProject project, IReadOnlyList<ProjectManifest> hosts)
    {
        Project = project;
        _hosts = hosts;
    }

    /// <summary>The project, with the compilation and options that the analyzers received.</summary>
    public LoadedProject Project { get; }

    /// <summary>Returns the scope, or null in a build and for a project that is analyzed alone.</summary>
    public static ProjectScope? Get(Compilation compilation, AnalyzerOptions options)
    {
        var file = options.AdditionalFiles.FirstOrDefault(IsStamp);
        return file is null
            ? null
            : Cache.GetValue(compilation, _ => new()).GetOrAdd(file, _ => Create(compilation, options, file));
    }

    public static bool IsStamp(AdditionalText file) => file.Path.EndsWith(HostRegistry.StampFileName, StringComparison.Ordinal);

    /// <summary>Returns true for a library that leaves its findings to its hosts, if it has any.</summary>
    public static bool IsLibraryOfHosts(LoadedProject project)
    {
        var configuredKind = FactContexts
            .CreateReader(project.Compilation, project.Options)
            .GetEnum<ApplicationKind>(OptionKeys.ApplicationKind);
        return project.Manifest.Role == ProjectRole.Library && configuredKind is null or ApplicationKind.Server;
    }

    /// <summary>Returns one application for each host. They are loaded on first use.</summary>
    public IReadOnlyList<EditedApplication> GetApplications(CancellationToken cancellationToken)
    {
        // A lock is used instead of Lazy<T>, which would cache the cancellation of the first caller.
        lock (_gate)
        {
            return _applications ??= [
                .. _hosts.Select(host => new EditedApplication(
                    host,
                    Project,
                    includesHostName: _hosts.Count > 1,
                    cancellationToken
                )),
            ];
        }
    }

    private static ProjectScope? Create(Compilation compilation, AnalyzerOptions options, AdditionalText file)
    {
        var links = HostRegistry.FindCompiledHosts(Path.GetDirectoryName(file.Path), ProjectLoader.ReadManifest).ToList();
        if (links is not [{ Project: var manifest }, ..])
        {
            return null;
        }

        var project = new LoadedProject(manifest, compilation, options);
        if (manifest.Role != ProjectRole.Host)
        {
            return IsLibraryOfHosts(project) ? new(project, links.ConvertAll(link => link.Host)) : null;
        }

        var hasLibraries = manifest.ReadReferencedProjects(ProjectLoader.ReadManifest).Count > 0;
        return hasLibraries && FactContexts.IsServer(project) ? new(project, [manifest]) : null;
    }
}

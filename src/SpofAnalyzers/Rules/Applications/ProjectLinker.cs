using SpofAnalyzers.Projects;

namespace SpofAnalyzers.Rules;

/// <summary>Connects the projects of an application, so that a call into another project binds to its source.</summary>
/// <remarks>
/// All projects get the same framework and package assemblies, in the versions that the host runs. A type is therefore the same
/// symbol in every project, and the compiler's metadata is not loaded again.
/// </remarks>
internal static class ProjectLinker
{
    /// <summary>Returns the projects with their references.</summary>
    /// <param name="projects">The projects, each after those that it references. The last one is the host.</param>
    /// <param name="current">The compilation that the analyzer runs on.</param>
    public static List<LoadedProject> Link(IReadOnlyList<LoadedProject> projects, Compilation current)
    {
        var shared = CollectSharedAssemblies(projects, current);
        var visibleProjects = new Dictionary<string, Dictionary<string, MetadataReference>>(StringComparer.OrdinalIgnoreCase);
        var linked = new List<LoadedProject>();
        foreach (var project in projects)
        {
            var referenced = new Dictionary<string, MetadataReference>(StringComparer.OrdinalIgnoreCase);
            foreach (var reference in project.Manifest.References.Where(reference => reference.IsProject))
            {
                if (visibleProjects.TryGetValue(GetName(reference.Path), out var closure))
                {
                    closure.ToList().ForEach(pair => referenced[pair.Key] = pair.Value);
                }
                else if (ProjectLoader.ReadAssembly(reference.Path) is { } assembly)
                {
                    referenced[GetName(reference.Path)] = assembly;
                }
            }

            var compilation = project.Compilation.WithReferences(ApplyAliases(shared.Concat(referenced), project.Manifest));
            referenced[project.Manifest.AssemblyName] = compilation.ToMetadataReference();
            visibleProjects[project.Manifest.AssemblyName] = referenced;
            linked.Add(project with { Compilation = compilation });
        }

        return linked;
    }

    private static Dictionary<string, MetadataReference> CollectSharedAssemblies(
        IReadOnlyList<LoadedProject> projects,
        Compilation current
    )
    {
        var loaded = current.References.OfType<PortableExecutableReference>().ToLookup(reference => reference.FilePath ?? "");
        var listed = projects.Reverse().SelectMany(project => project.Manifest.References).ToList();
        var usedNames = new HashSet<string>(
            listed.Where(r => r.IsProject).Select(r => GetName(r.Path)),
            StringComparer.OrdinalIgnoreCase
        );
        var shared = new Dictionary<string, MetadataReference>();

        // In an editor, the current compilation also has the packages that were installed after the last build.
        foreach (var path in listed.Select(reference => reference.Path).Union(loaded.Select(group => group.Key)))
        {
            if (
                usedNames.Add(GetName(path))
                && (loaded[path].FirstOrDefault() ?? ProjectLoader.ReadAssembly(path)) is { } assembly
            )
            {
                shared.Add(GetName(path), assembly);
            }
        }

        return shared;
    }

    private static IEnumerable<MetadataReference> ApplyAliases(
        IEnumerable<KeyValuePair<string, MetadataReference>> references,
        ProjectManifest project
    )
    {
        var aliases = project
            .References.Where(reference => reference.Aliases.Length > 0)
            .ToLookup(reference => GetName(reference.Path), reference => reference.Aliases.Split(','));
        return references.Select(pair =>
            pair.Value.WithAliases(
                aliases[pair.Key].SelectMany(names => names).Select(name => name.Trim()).Where(SyntaxFacts.IsValidIdentifier)
            )
        );
    }

    private static string GetName(string assemblyPath) => Path.GetFileNameWithoutExtension(assemblyPath);
}

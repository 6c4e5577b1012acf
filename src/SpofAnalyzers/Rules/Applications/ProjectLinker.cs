using System.Runtime.CompilerServices;
using SpofAnalyzers.Projects;

namespace SpofAnalyzers.Rules;

/// <summary>Connects the projects of an application, so that a call into another project binds to its source.</summary>
/// <remarks>
/// All projects get the same framework and package assemblies, in the versions that the host runs. A type is therefore the same
/// symbol in every project, and the compiler's metadata is not loaded again. An instance keeps its last result for each project,
/// so that the projects that an edit cannot affect keep their symbols and bound methods. This type is thread-safe.
/// </remarks>
internal sealed class ProjectLinker
{
    private readonly ConditionalWeakTable<ProjectManifest, StrongBox<Compilation?>> _lastResults = new();

    /// <summary>Returns the projects with their references.</summary>
    /// <param name="projects">The projects, each after those that it references. The last one is the host.</param>
    /// <param name="current">The compilation that the analyzer runs on.</param>
    public List<LoadedProject> Link(IReadOnlyList<LoadedProject> projects, Compilation current)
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

            var last = _lastResults.GetValue(project.Manifest, _ => new());
            var references = ApplyAliases(shared.Concat(referenced), project.Manifest);
            var previous = last.Value;
            var compilation = Reuse(previous, DisableNullableAnalysis(project.Compilation).WithReferences(references));
            if (compilation == previous && compilation.AssemblyName == current.AssemblyName)
            {
                // Facts that are cached for the edited project would bypass the log of the new analysis.
                compilation = compilation.Clone();
            }

            last.Value = compilation;
            referenced[project.Manifest.AssemblyName] = compilation.ToMetadataReference();
            visibleProjects[project.Manifest.AssemblyName] = referenced;
            linked.Add(project with { Compilation = compilation });
        }

        return linked;
    }

    /// <summary>No rule uses nullable analysis, which would be a second pass over every bound method.</summary>
    private static Compilation DisableNullableAnalysis(Compilation compilation)
    {
        var options = (CSharpCompilationOptions)compilation.Options;
        return compilation.WithOptions(
            options.WithNullableContextOptions(options.NullableContextOptions & NullableContextOptions.Annotations)
        );
    }

    /// <summary>Returns the equivalent of a compilation that shares most with the last one. Resolving references is slow.</summary>
    private static Compilation Reuse(Compilation? last, Compilation next)
    {
        if (
            last is null
            || last.AssemblyName != next.AssemblyName
            || !last.Options.Equals(next.Options)
            || !last.ExternalReferences.SequenceEqual(next.ExternalReferences)
            || last.SyntaxTrees.Count() != next.SyntaxTrees.Count()
        )
        {
            return next;
        }

        var files = last.SyntaxTrees.Zip(next.SyntaxTrees, (before, after) => (Before: before, After: after));
        return files.Where(file => file.Before != file.After).ToList() switch
        {
            [] => last,
            [var edited] => last.ReplaceSyntaxTree(edited.Before, edited.After),
            _ => next,
        };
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

using Microsoft.CodeAnalysis.Text;
using Mono.Cecil;
using Spof.Code.Caching;
using Spof.Code.Projects;
using Spof.Code.References;
using Spof.Code.Sources;
using Spof.Libraries;

namespace Spof.Code.Packages;

/// <summary>Replaces the assemblies that contain glue code with library projects, so that a package is analyzed like its source.</summary>
/// <param name="usages">The assemblies without a model, each before those that it depends on.</param>
/// <param name="models">The library models.</param>
/// <param name="parser">Parses the decompiled source.</param>
/// <param name="cache">Stores the decompiled source.</param>
internal sealed class DecompiledProjectLoader(
    List<PackageUsage> usages,
    LibraryModels models,
    ProjectSourceParser parser,
    AnalysisCache cache
) : IDisposable
{
    private readonly List<(PackageUsage Usage, TypeClosure Closure, ProjectAnalysisState Project)> _loaded = [];
    private PackageDecompiler? _decompiler;

    /// <summary>Decompiles the used types of an assembly, if it is glue. Call it for each usage, in order.</summary>
    /// <returns>Why the assembly cannot be read, as a clause; null if it can.</returns>
    public string? Load(PackageUsage usage, CancellationToken cancellationToken)
    {
        if (usage.Assembly.Header.UnreadableReason is { } reason)
        {
            return reason;
        }

        try
        {
            var mentions = new SourceMentions(
                [.. usage.Projects.SelectMany(project => project.Sources.AllTrees)],
                cancellationToken
            );
            var selector = new GlueSelector(usage, mentions, models);
            if (SelectTypes(usage, selector) is { } closure)
            {
                var project = CreateProject(usage, closure, mentions, cancellationToken);

                // After a cancellation, the caller has continued on another thread.
                cancellationToken.ThrowIfCancellationRequested();
                _loaded.Add((usage, closure, project));
            }

            return selector.IsTooLarge ? "its setup code is too large to decompile" : null;
        }
        catch (Exception e) when (PackageAssembly.IsReadError(e))
        {
            return "its code cannot be decompiled";
        }
    }

    /// <summary>Makes all projects reference the decompiled projects instead of their assemblies, and returns the new projects.</summary>
    public IEnumerable<ProjectAnalysisState> ReplaceReferences()
    {
        foreach (var (usage, _, package) in _loaded)
        {
            foreach (var project in usage.Projects)
            {
                ReplaceReference(project, package);
            }
        }

        foreach (var (usage, _, package) in _loaded)
        {
            package.References = CreateReferences(usage);
            foreach (var dependency in _loaded.Where(other => usage.DependsOn(other.Usage)))
            {
                ReplaceReference(package, dependency.Project);
            }
        }

        return _loaded.Select(loaded => loaded.Project);
    }

    public void Dispose() => _decompiler?.Dispose();

    private static string GetAssemblyName(MetadataReference reference) => Path.GetFileNameWithoutExtension(reference.Display!);

    private static void ReplaceReference(ProjectAnalysisState project, ProjectAnalysisState package)
    {
        var references = project.References.References.RemoveAll(reference =>
            GetAssemblyName(reference) == package.File.AssemblyName
        );
        project.References = project.References with { References = references };
        project.File = project.File with { ProjectReferences = project.File.ProjectReferences.Add(package.File.Path) };
    }

    /// <summary>Returns the references of the host, and the dependencies that the package hides from the host's compiler.</summary>
    private static ResolvedReferences CreateReferences(PackageUsage usage)
    {
        var host = usage.Host.References;
        var hidden = usage
            .Dependencies.Except(host.References.Select(GetAssemblyName))
            .Select(name => MetadataReferenceCache.Load(usage.Host.Packages.Find(name)!.File.Path));
        return new()
        {
            References = [.. host.References, .. hidden],
            ReferencedPackageIds = [.. host.ReferencedPackageIds.Union(usage.Assembly.Header.ReferencedAssemblies)],
            RequestedMajorVersions = host.RequestedMajorVersions,
            VersionsById = host.VersionsById,
        };
    }

    private static DecompiledFile MapToUserCode(
        PackageUsage usage,
        TypeDefinition type,
        SourcePosition use,
        SourceMentions mentions
    )
    {
        var calls = mentions.FindStaticMethods(type).Select(call => (call.Method.Name, call.Position)).Distinct();
        return new(usage.Assembly.File.PackageId, use, calls.ToDictionary());
    }

    private TypeClosure? SelectTypes(PackageUsage usage, GlueSelector selector)
    {
        var name = usage.Assembly.Name;
        var glue = _loaded.FindAll(other => other.Usage.DependsOn(usage));
        var usesByGlue = glue.SelectMany(other => other.Closure.ExternalTypes)
            .Where(use => use.Key.GetAssemblyName() == name)
            .DistinctBy(use => use.Key.FullName)
            .ToDictionary(use => use.Key.FullName, use => use.Value);
        var usesByMetadata = usage
            .Projects.SelectMany(project => project.Packages.Assemblies)
            .Except(glue.Select(other => other.Usage.Assembly))
            .Where(other => other.Header.ReferencedAssemblies.Contains(name))
            .SelectMany(other => other.Header.ReferencedTypes);
        return selector.Select(usesByGlue, usesByMetadata);
    }

    private ProjectAnalysisState CreateProject(
        PackageUsage usage,
        TypeClosure closure,
        SourceMentions mentions,
        CancellationToken cancellationToken
    )
    {
        var file = CreateProjectFile(usage);
        var mappings = closure.Types.Select(type => MapToUserCode(usage, type.Key, type.Value, mentions)).ToList();
        var sources = Decompile(usage, closure, cancellationToken)
            .Zip(closure.Types.Keys, mappings)
            .Select(type => new GeneratedSource(
                $"{file.LogicalName}/{type.Second.FullName}",
                SourceText.From(type.First + type.Third.FormatComment())
            ));
        var version = SourceText.From($"[assembly: System.Reflection.AssemblyVersion(\"{usage.Assembly.Header.Version}\")]");
        var parsed = parser.Parse(
            file with
            {
                GeneratedSources = [.. sources, new("AssemblyInfo.g.cs", version)],
            },
            cancellationToken
        );
        foreach (var (mapping, tree) in mappings.Zip(parsed.AllTrees))
        {
            mapping.AttachTo(tree);
        }

        return new(file)
        {
            Sources = parsed with { HandwrittenTrees = parsed.AllTrees[..mappings.Count] },
            AnalyzerConfig = usage.Host.AnalyzerConfig,
            Catalogs = usage.Host.Catalogs,
        };
    }

    private ProjectFile CreateProjectFile(PackageUsage usage)
    {
        var (assembly, host) = (usage.Assembly, usage.Host.File);
        var friends = assembly
            .Module.Assembly.CustomAttributes.Where(attribute => attribute.AttributeType.Name == "InternalsVisibleToAttribute")
            .Select(attribute => (string)attribute.ConstructorArguments[0].Value);
        var hasNamesake = usages.Count(other => other.Assembly.Name == assembly.Name) > 1;
        return new()
        {
            Path = Path.Join(host.Path, assembly.Name + ".dll"),
            AssemblyName = assembly.Name,
            LogicalName = hasNamesake ? $"{assembly.Name}-{host.LogicalName}" : assembly.Name,
            PackageId = assembly.File.PackageId,
            RootNamespace = assembly.Name,
            Kind = ProjectKind.Library,
            Loader = LoadQuality.PackageLoader,
            Framework = host.Framework,
            IntermediateFolder = host.IntermediateFolder,
            AllowsUnsafe = true,
            PublicKey = [.. assembly.Module.Assembly.Name.PublicKey],
            FriendAssemblyNames = [.. friends],
        };
    }

    private string[] Decompile(PackageUsage usage, TypeClosure closure, CancellationToken cancellationToken)
    {
        var path = usage.Assembly.File.Path;
        var rows = closure.Types.Keys.Select(type => (int)type.MetadataToken.RID).ToList();
        var references = CreateReferences(usage).References;
        var usedReferences = references.Where(reference =>
            usage.Assembly.Header.ReferencedAssemblies.Contains(GetAssemblyName(reference))
        );
        return cache.GetOrDecompile(path, usedReferences.Select(Fingerprints.GetReferenceId).Append(string.Join(' ', rows)), () =>
            (_decompiler ??= new()).Decompile(path, rows, references.Select(reference => reference.Display!), cancellationToken)
        );
    }
}

using Microsoft.CodeAnalysis.Text;
using Spof.Code.Caching;
using Spof.Code.References;
using Spof.Libraries;
using Spof.Shared;
using SpofAnalyzers.Rules;

namespace Spof.Code.ModelChecks;

/// <summary>Checks the library models of catalog files against the packages of the projects that they apply to.</summary>
internal static class CatalogChecker
{
    /// <summary>The number of names that are reported for one model. The search for the nearest name is expensive.</summary>
    private const int MaxNamesPerModel = 20;

    private const int MaxNameLength = 200;

    /// <summary>Returns a note for each name that matches nothing in any project, and for each remote method that a model hides.</summary>
    public static IEnumerable<Gap> Check(
        IEnumerable<ProjectAnalysisState> projects,
        AnalysisCache cache,
        CancellationToken cancellationToken
    )
    {
        var catalogs =
            from project in projects
            where project.Compilation is not null
            from file in project.Catalogs.Texts
            where file.Text is not null
            group project by file;
        return catalogs.SelectMany(users => CheckFile(users.Key.Path, users.Key.Text!, [.. users], cache, cancellationToken));
    }

    private static IEnumerable<Gap> CheckFile(
        string path,
        string content,
        List<ProjectAnalysisState> projects,
        AnalysisCache cache,
        CancellationToken cancellationToken
    )
    {
        var text = SourceText.From(content);
        PublicTypes? types = null;
        foreach (var library in ParsedCatalog.FromText(text).Libraries.Where(library => AreAllPackagesPresent(library, projects)))
        {
            types ??= new(
                projects
                    .SelectMany(project => project.Compilation!.SourceModule.ReferencedAssemblySymbols)
                    .DistinctBy(assembly => assembly.Identity)
            );
            var start = content.IndexOf(library.Definition, StringComparison.Ordinal);
            var names = ModelChecker.Check(library, types) ?? [];
            cancellationToken.ThrowIfCancellationRequested();
            foreach (var name in names.Where(name => name.Name.Length <= MaxNameLength).Take(MaxNamesPerModel))
            {
                var advice = name.FindNearest() is { } nearest ? $" The nearest name is '{nearest}'." : "";
                yield return CreateNote(
                    name.Name,
                    $"The {name.Kind} '{name.Name}' matches nothing in the referenced packages.{advice}"
                );
            }

            var packages = projects
                .Select(project => project.Packages)
                .MaxBy(set => set.Assemblies.Count(assembly => library.MatchesPackage(assembly.Name)))!;
            var coverage = new ModelCoverage(library, types, new(packages, LibraryModels.BuiltIn, cache));
            foreach (var method in coverage.FindHiddenMethods().Take(MaxNamesPerModel))
            {
                yield return CreateNote(
                    method.Name,
                    $"The method '{method.ContainingType.Name}.{method.Name}' contacts a server, but the model does not list it in 'remoteCalls'."
                );
            }

            Gap CreateNote(string name, string reason)
            {
                var line = text.Lines.GetLinePosition(start + FindOffset(library, name)).Line + 1;
                return new(new(path, line), reason, GapKind.Note) { Subject = GapSubject.Model };
            }
        }
    }

    /// <summary>Returns false if a name may belong to a package that is not referenced or was not found.</summary>
    private static bool AreAllPackagesPresent(Library library, List<ProjectAnalysisState> projects)
    {
        var references = projects.ConvertAll(project => project.References);
        var missing = references.SelectMany(resolved => resolved.PackagesMissing.Concat(resolved.PackagesStubbed));
        var present = references.SelectMany(GetPackageAndAssemblyNames);
        return library.Packages.Length > 0
            && !missing.Any(library.MatchesPackage)
            && library.Packages.All(package => present.Any(name => name.Contains(package, StringComparison.OrdinalIgnoreCase)));
    }

    private static IEnumerable<string> GetPackageAndAssemblyNames(ResolvedReferences resolved) =>
        resolved
            .References.Select(reference => reference.Display ?? "")
            .Where(path => !path.StartsWith(BundledLibraries.Folder, StringComparison.Ordinal))
            .Select(path => Path.GetFileNameWithoutExtension(path))
            .Concat(resolved.Packages.Select(package => package.Id));

    /// <summary>Returns the offset of a name in a model. It is a whole string, or one side of <c>"Type.Member"</c>.</summary>
    private static int FindOffset(Library library, string name)
    {
        var strings = GetStrings(JsonReader.Parse(library.Definition).Root!).ToList();
        var match = strings.Find(value => value.Text == name)
            ?? strings.Find(value => $".{value.Text}.".Contains($".{name}.", StringComparison.Ordinal))
            ?? strings.Find(value => value.Text == MemberGroup.RemoveQualifier(name));
        return match?.Position.Offset ?? 0;
    }

    private static IEnumerable<JsonValue> GetStrings(JsonValue value) =>
        value.Kind == JsonKind.String
            ? [value]
            : value.Members.Select(member => member.Value).Concat(value.Items).SelectMany(GetStrings);
}

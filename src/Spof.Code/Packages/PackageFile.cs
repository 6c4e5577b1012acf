using Spof.Code.Projects;
using Spof.Code.References;

namespace Spof.Code.Packages;

/// <summary>Identifies an assembly that a package supplies at run time.</summary>
/// <param name="PackageId">The ID of the package, or the name of an assembly that is stored in the repository.</param>
/// <param name="Path">The full path of the file.</param>
internal sealed record PackageFile(string PackageId, string Path)
{
    public string AssemblyName { get; } = System.IO.Path.GetFileNameWithoutExtension(Path);

    /// <summary>True for a symbolic link to a file outside the package. Its IL is not read.</summary>
    public bool IsOutsidePackage { get; init; }

    /// <summary>Returns the assemblies that run with a project, except those of the framework and the bundled libraries.</summary>
    public static IEnumerable<PackageFile> FindAll(
        ProjectFile project,
        ResolvedReferences references,
        RuntimeAssemblyLocator locator
    )
    {
        var packages = references.Packages.Concat((project.CompilerReferences ?? []).SelectMany(FindContainingPackage));
        var files =
            from package in packages
            where !KnownAssemblies.IsFramework(package.Id)
            let folder = new ScanRoot(package.Path)
            from path in locator.GetAssemblies(package.Path, project.Framework)
            select new PackageFile(package.Id, path) { IsOutsidePackage = !folder.Contains(path) };
        var stored = project.AssemblyReferences.Select(path => new PackageFile(GetName(path), path));
        return files
            .Concat(stored)
            .Where(file => !KnownAssemblies.IsFramework(file.AssemblyName))
            .DistinctBy(file => file.AssemblyName);
    }

    private static string GetName(string path) => System.IO.Path.GetFileNameWithoutExtension(path);

    /// <summary>Recognizes the layout <c>ID/VERSION/lib/FRAMEWORK/NAME.dll</c>, in which the ID is in lowercase.</summary>
    public static IEnumerable<PackageFolder> FindContainingPackage(string path)
    {
        if (
            Directory.GetParent(path)?.Parent?.Parent is { Parent.Name: var id } folder
            && File.Exists(System.IO.Path.Join(folder.FullName, id + ".nuspec"))
        )
        {
            yield return new(id.Equals(GetName(path), StringComparison.OrdinalIgnoreCase) ? GetName(path) : id, folder.FullName);
        }
    }
}

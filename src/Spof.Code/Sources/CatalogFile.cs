using Microsoft.CodeAnalysis.Text;
using Spof.Shared;
using SpofAnalyzers.Rules;

namespace Spof.Code.Sources;

/// <summary>Represents the result of reading a catalog file.</summary>
/// <param name="Path">The full path of the file.</param>
/// <param name="Text">The text of the file, or null if it is excluded or unreadable.</param>
/// <param name="Gaps">The errors that occurred while reading the file.</param>
internal sealed record CatalogFile(string Path, SourceText? Text, ImmutableArray<Gap> Gaps)
{
    /// <summary>
    /// The catalog to pass to the reader of deployment manifests. Null unless the file comes from a NuGet package and describes
    /// Kubernetes operators or Terraform modules.
    /// </summary>
    public ExternalCatalogFile? ManifestCatalog { get; init; }

    /// <summary>Reads and validates a catalog file. Errors are returned as gaps.</summary>
    /// <param name="path">The full path of the file.</param>
    /// <param name="root">The scan root.</param>
    /// <param name="package">The ID of the package that contains the file, or null.</param>
    public static CatalogFile Read(string path, ScanRoot root, string? package = null)
    {
        var packageSuffix = package is null ? "" : $" of package '{package}'";
        try
        {
            var text = SourceFileReader.Read(path);
            var catalog = ParsedCatalog.FromText(text);
            var gaps = catalog.Problems.Select(problem => new Gap(
                root.CreatePosition(path, problem.Position.Line, problem.Position.Column),
                CatalogFormat.DescribeError(problem, package),
                GapKind.Error
            ));
            var isForManifests = package is not null && catalog.HasDeploymentModels;
            return new CatalogFile(path, text, [.. gaps])
            {
                ManifestCatalog = isForManifests ? new(root.CreatePosition(path).Path, text.ToString(), package) : null,
            };
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or InvalidDataException)
        {
            return CreateUnreadable(
                path,
                new Gap(
                    root.CreatePosition(path),
                    $"File{packageSuffix} cannot be read: {FileReadErrors.Describe(e)}.",
                    GapKind.Error
                )
            );
        }
    }

    public static CatalogFile CreateUnreadable(string path, Gap gap) => new(path, null, [gap]);
}

using Microsoft.CodeAnalysis.Text;
using Spof.Text;
using SpofAnalyzers.Rules;

namespace Spof.Code.Sources;

/// <summary>Represents the result of reading a catalog file.</summary>
/// <param name="Path">The full path of the file.</param>
/// <param name="Text">The text of the file, or null if it is excluded or unreadable.</param>
/// <param name="Gaps">The errors that occurred while reading the file.</param>
internal sealed record CatalogueFile(string Path, SourceText? Text, ImmutableArray<Gap> Gaps)
{
    /// <summary>
    /// The catalog to pass to the manifest reader. Null unless the file is in a package and models operators or Terraform
    /// modules.
    /// </summary>
    public CatalogueText? ForManifests { get; init; }

    /// <summary>Reads and validates a catalog file. Errors are returned as gaps.</summary>
    /// <param name="path">The full path of the file.</param>
    /// <param name="root">The scan root.</param>
    /// <param name="package">The ID of the package that contains the file, or null.</param>
    public static CatalogueFile Read(string path, ScanRoot root, string? package = null)
    {
        var from = package is null ? "" : $" of package '{package}'";
        try
        {
            var text = SourceFile.Read(path);
            var catalogue = Catalogue.FromText(text);
            var gaps = catalogue.Problems.Select(problem => new Gap(
                root.At(path, problem.At.Line, problem.At.Column),
                CatalogueFormat.Describe(problem, package),
                GapKind.Error
            ));
            var isForManifests = package is not null && catalogue.HasDeploymentModels;
            return new CatalogueFile(path, text, [.. gaps])
            {
                ForManifests = isForManifests ? new(root.At(path).Path, text.ToString(), package) : null,
            };
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or InvalidDataException)
        {
            return Unread(
                path,
                new Gap(root.At(path), $"File{from} cannot be read: {Reasons.ReasonOfException(e)}.", GapKind.Error)
            );
        }
    }

    public static CatalogueFile Unread(string path, Gap gap) => new(path, null, [gap]);
}

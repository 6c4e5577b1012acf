using Microsoft.CodeAnalysis.Text;
using Spof.Text;
using SpofAnalyzers.Rules;

namespace Spof.Code.Sources;

/// <summary>A catalogue file that was read.</summary>
/// <param name="Path">Full path.</param>
/// <param name="Text">Its text; null when nothing of it counts.</param>
/// <param name="Gaps">What was not understood.</param>
internal sealed record CatalogueFile(string Path, SourceText? Text, ImmutableArray<Gap> Gaps)
{
    /// <summary>The file for the manifest reader. Null unless it is in a package and has models of operators or Terraform modules.</summary>
    public CatalogueText? ForManifests { get; init; }

    /// <param name="path">Full path.</param>
    /// <param name="root">The scanned root.</param>
    /// <param name="package">Id of the package that the file lies in; null for none.</param>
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

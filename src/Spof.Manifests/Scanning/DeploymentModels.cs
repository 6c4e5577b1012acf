using Spof.Manifests.Clouds.Terraform;
using Spof.Manifests.Containers;
using Spof.Manifests.Kubernetes;
using Spof.Shared;

namespace Spof.Manifests.Scanning;

/// <summary>The models of Kubernetes operators and remote Terraform modules that apply to a scan.</summary>
/// <param name="Operators">The custom and built-in operators.</param>
/// <param name="TerraformModules">The custom modules, in order of precedence.</param>
/// <param name="Gaps">The errors in the catalogs.</param>
internal sealed record DeploymentModels(
    OperatorCatalog Operators,
    IReadOnlyList<TerraformModuleModel> TerraformModules,
    IReadOnlyList<Gap> Gaps
)
{
    /// <summary>The models of a scan without catalogs.</summary>
    public static DeploymentModels BuiltIn { get; } = new(OperatorCatalog.BuiltIn, [], []);

    /// <summary>
    /// Returns true for the path of a catalog that applies to the manifests. Catalogs of tests and examples do not.
    /// </summary>
    public static bool IsCatalogFile(string path) =>
        RepositoryPath.GetFileName(path).Equals(CatalogFormat.FileName, StringComparison.OrdinalIgnoreCase)
        && NonProductFolders.GetPurpose(path) is not (FolderPurpose.Example or FolderPurpose.Test);

    /// <summary>Reads the catalogs of the scanned tree, outermost first, and then the other ones.</summary>
    public static DeploymentModels Read(ScannedFiles files, IEnumerable<ExternalCatalogFile> externalCatalogs)
    {
        var inTree = files
            .Paths.Where(IsCatalogFile)
            .OrderBy(path => path.Count('/'))
            .Select(files.Open)
            .OfType<ManifestFile>()
            .Select(file => new ExternalCatalogFile(file.Path, file.Text));
        var operators = new List<OperatorResource>();
        var modules = new List<TerraformModuleModel>();
        var gaps = new List<Gap>();
        foreach (var (path, text, package) in inTree.Concat(externalCatalogs))
        {
            var errors = new List<JsonError>();
            if (CatalogFormat.Parse(text, errors) is { } root)
            {
                operators.AddRange(
                    CatalogFormat.ReadModels(root, CatalogFormat.OperatorsSection, errors, OperatorModelReader.Read)
                );
                modules.AddRange(
                    CatalogFormat.ReadModels(root, CatalogFormat.TerraformModulesSection, errors, TerraformModuleModel.Read)
                );
            }

            gaps.AddRange(
                errors.Select(error => new Gap(
                    new(path, error.Position.Line, error.Position.Column),
                    CatalogFormat.DescribeError(error, package),
                    GapKind.Error
                ))
            );
        }

        return new(OperatorCatalog.BuiltIn.WithResources(operators), modules, gaps);
    }
}

using Spof.Manifests.Clouds.Terraform;
using Spof.Manifests.Containers;
using Spof.Manifests.Kubernetes;
using Spof.Text;

namespace Spof.Manifests.Scanning;

/// <summary>The models of Kubernetes operators and remote Terraform modules that apply to a scan.</summary>
/// <param name="Operators">The custom and built-in operators.</param>
/// <param name="TerraformModules">The custom modules, in order of precedence.</param>
/// <param name="Gaps">The errors in the catalogs.</param>
internal sealed record DeploymentModels(
    OperatorCatalog Operators,
    IReadOnlyList<ModuleModel> TerraformModules,
    IReadOnlyList<Gap> Gaps
)
{
    /// <summary>The models of a scan without catalogs.</summary>
    public static DeploymentModels BuiltIn { get; } = new(OperatorCatalog.BuiltIn, [], []);

    /// <summary>
    /// Returns true for the path of a catalog that applies to the manifests. Catalogs of tests and examples do not.
    /// </summary>
    public static bool IsCatalogue(string path) =>
        RootedPath.FileName(path) == CatalogueFormat.FileName
        && SideFolders.PurposeOf(path) is not (Purpose.Example or Purpose.Test);

    /// <summary>Reads the catalogs of the scanned tree, outermost first, and then the other ones.</summary>
    public static DeploymentModels Read(FileSet files, IEnumerable<CatalogueText> others)
    {
        var inTree = files
            .Paths.Where(IsCatalogue)
            .OrderBy(path => path.Count('/'))
            .Select(files.Open)
            .OfType<ManifestFile>()
            .Select(file => new CatalogueText(file.Path, file.Text));
        var operators = new List<OperatorResource>();
        var modules = new List<ModuleModel>();
        var gaps = new List<Gap>();
        foreach (var (path, text, package) in inTree.Concat(others))
        {
            var errors = new List<JsonError>();
            if (CatalogueFormat.Parse(text, errors) is { } root)
            {
                operators.AddRange(CatalogueFormat.ReadModels(root, CatalogueFormat.Operators, errors, OperatorModelReader.Read));
                modules.AddRange(CatalogueFormat.ReadModels(root, CatalogueFormat.TerraformModules, errors, ModuleModel.Read));
            }

            gaps.AddRange(
                errors.Select(error => new Gap(
                    new(path, error.At.Line, error.At.Column),
                    CatalogueFormat.Describe(error, package),
                    GapKind.Error
                ))
            );
        }

        return new(OperatorCatalog.BuiltIn.With(operators), modules, gaps);
    }
}

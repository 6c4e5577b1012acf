using System.Text.RegularExpressions;
using Spof.Manifests.Clouds.Arm;
using Spof.Manifests.Clouds.CloudFormation;
using Spof.Manifests.Clouds.Modules;
using Spof.Manifests.Clouds.Terraform;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Clouds;

/// <summary>
/// Reads an infrastructure-as-code format, and evaluates each root module with each of its parameter sets.
/// </summary>
internal sealed class CloudFormat(
    string name,
    Func<string, bool> isCandidate,
    Func<ManifestFile, bool> canRead,
    Func<IReadOnlyList<ManifestFile>, ManifestScanContext, IEnumerable<CloudRootModule>> findRoots
) : IManifestFormat
{
    public static CloudFormat Terraform { get; } =
        new(
            "terraform",
            path => TerraformSources.IsSourceFile(path) || TerragruntFile.IsUnitFile(path) || ManifestFileExtensions.IsJson(path),
            file =>
                TerraformSources.IsSourceFile(file.Path)
                || TerragruntFile.IsUnitFile(file.Path)
                || TerraformPlan.IsPlan(file.Text),
            (files, reading) => new TerraformSources(files, reading).FindRoots()
        );

    public static CloudFormat Arm { get; } =
        new(
            "bicep or arm",
            path => ArmSources.IsBicep(path) || ArmSources.HasJsonExtension(path),
            file => ArmSources.IsBicep(file.Path) || ArmSources.IsArmJson(file),
            (files, reading) => new ArmSources(files, reading).FindRoots()
        );

    public static CloudFormat CloudFormation { get; } =
        new(
            "cloudformation",
            path =>
                ManifestFileExtensions.IsYaml(path)
                || ManifestFileExtensions.IsJson(path)
                || path.EndsWith(".template", StringComparison.Ordinal),
            file => CloudFormationSources.IsTemplate(file) || ServerlessTemplate.IsServerlessFile(file),
            (files, reading) => new CloudFormationSources(files, reading).FindRoots()
        );

    public string Name => name;

    /// <summary>
    /// Returns the user-specified files and parameter names that no template uses. They are errors, because otherwise a different
    /// deployment than the intended one would be analyzed without warning.
    /// </summary>
    public static IEnumerable<string> FindUnusedUserInputs(IReadOnlyList<ManifestFile> templates, ManifestScanContext scanContext)
    {
        return scanContext
            .ConfiguredDeployments.Parameters.Concat(scanContext.ConfiguredDeployments.VariableFiles)
            .Concat(scanContext.ConfiguredDeployments.Variables)
            .Select(input => input.Split('=', 2))
            .Where(parts => parts.Length == 1 ? !scanContext.WasRead(parts[0]) : !IsParameterUsed(parts[0]))
            .Select(parts => parts[0]);

        bool IsParameterUsed(string parameter) =>
            scanContext.AppHostConfigurationKeys.Overlaps([
                Spof.Shared.ConfigurationKey.Normalize(parameter),
                "Parameters:" + parameter,
            ]) || templates.Any(file => Regex.IsMatch(file.Text, $@"\b{Regex.Escape(parameter)}\b"));
    }

    public bool IsCandidate(string path) => isCandidate(path);

    public bool CanRead(ManifestFile file) => canRead(file);

    public void Read(IReadOnlyList<ManifestFile> claimed, ManifestScanContext scanContext)
    {
        if (claimed.Count + scanContext.ConfiguredDeployments.Modules.Length == 0)
        {
            return;
        }

        var (analyzed, variants) = EvaluateDeployments(claimed, scanContext);
        scanContext.Clouds.Analyzed.AddRange(analyzed);
        scanContext.Clouds.Variants.AddRange(variants);
    }

    /// <summary>Evaluates all deployments and their resources. A template that another one nests is not returned.</summary>
    public (List<CloudDeployment> Analyzed, List<CloudDeployment> Variants) EvaluateDeployments(
        IReadOnlyList<ManifestFile> claimed,
        ManifestScanContext scanContext
    )
    {
        var symbols = scanContext.Clouds.Symbols;
        var roots = findRoots(claimed, scanContext)
            .Where(root => root.ExplicitParameterFiles is not null || !FetchCommands.IsVendored(root.Path))
            .ToList();
        var parameterSetSelector = new ParameterSetSelector(roots, scanContext);
        var deployments = roots
            .SelectMany(parameterSetSelector.GetParameterSets, (root, choice) =>
                (Deployment: CreateDeployment(root, choice.Set), IsAnalyzed: choice.IsAnalyzed)
            )
            .ToList();
        foreach (var (deployment, isAnalyzed) in deployments)
        {
            deployment.ImportCandidates = deployments
                .Where(other =>
                    isAnalyzed
                        ? other.IsAnalyzed
                        : !other.IsAnalyzed && other.Deployment.Parameters.Variant == deployment.Parameters.Variant
                )
                .Select(other => other.Deployment);
            deployment.Evaluation.RunIsolated(null, () => deployment.Root.EvaluateDeployment(deployment));
        }

        deployments.ForEach(entry => entry.Deployment.Evaluation.RunIsolated(null, entry.Deployment.DeclareResources));
        var rootPathsByReadFile = deployments
            .SelectMany(entry => entry.Deployment.Evaluation.OpenedPaths, (entry, path) => (entry.Deployment.Root, path))
            .ToLookup(read => read.path, read => read.Root.Path);
        var topLevel = deployments
            .Where(entry => IsTopLevel(entry.Deployment))
            .ToLookup(entry => entry.IsAnalyzed, entry => entry.Deployment);
        return ([.. topLevel[true]], [.. topLevel[false]]);

        CloudDeployment CreateDeployment(CloudRootModule root, ParameterSet parameters) =>
            new(root, parameters, scanContext.Environment, new(scanContext, symbols, root.Format, new(root.Path, 1)));

        // A root is nested, and so not top-level, if another root reads its file and it does not read that root in turn.
        bool IsTopLevel(CloudDeployment candidate) =>
            candidate.Root is { Format: "Bicep" } or { ExplicitParameterFiles: not null }
            || rootPathsByReadFile[candidate.Root.Path].All(candidate.Evaluation.OpenedPaths.Contains);
    }
}

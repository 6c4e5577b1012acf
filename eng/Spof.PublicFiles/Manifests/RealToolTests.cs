using Spof.Manifests.Containers;
using Spof.Manifests.Kubernetes.Helm;
using Spof.Manifests.Kubernetes.Kustomize;
using Spof.Manifests.Scanning;
using Spof.Manifests.Tests.Clouds;
using Spof.Manifests.Tests.Renderers;
using Spof.Manifests.Tests.Scanning;

namespace Spof.PublicFiles.Manifests;

/// <summary>Compares the built-in renderers with Bicep, Helm and Kustomize.</summary>
public sealed class RealToolTests
{
    [Theory]
    [InlineData("eshop-on-dapr/deploy/containerapps")]
    [InlineData("practical-clean-architecture/deployments/Azure/bicep")]
    public void The_corpus_evaluates_to_the_resources_of_the_snapshot(string folder)
    {
        var root = Corpus.GetFolder(folder);
        using var tree = new TempTree([
            .. Directory
                .GetFiles(root, "*.bicep", SearchOption.AllDirectories)
                .Select(file => (Path.GetRelativePath(root, file), File.ReadAllText(file))),
        ]);

        BicepSnapshot.AssertMatches(tree);
    }

    [Fact]
    public void All_charts_and_overlays_in_a_configured_folder_match_the_real_tools()
    {
        var root = Environment.GetEnvironmentVariable("SPOF_RENDER_TREE");
        Assert.SkipWhen(root is null, "Set SPOF_RENDER_TREE to a folder with charts or overlays.");
        var files = RenderResult.ListFiles(root);

        var units = (
            from path in files.Paths
            where
                (KustomizeBuilder.IsKustomization(path) || RepositoryPath.GetFileName(path) == HelmChart.FileName)
                && !HelmChart.IsChartInternalFile(path, files)
            let folder = RepositoryPath.GetFolder(path)
            let real = RenderResult.RenderWithRealTool(Path.Join(root, folder))
            where real is not null
            select RenderResult.RenderBuiltIn(files, folder).FindDifferencesFrom(real).Select(d => $"\n{folder} {d}").ToList()
        ).ToList();

        Assert.True(
            units.TrueForAll(u => u.Count == 0),
            $"{units.Count(u => u.Count == 0)} of {units.Count} are the same{string.Concat(units.SelectMany(u => u))}"
        );
    }
}

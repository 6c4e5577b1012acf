using Spof.Manifests.Expressions;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Aspire;

/// <summary>
/// Reads Aspire AppHosts and their published manifests. Publish mode is the deployment, and run mode is its development variant.
/// </summary>
internal sealed class AspireFormat : IManifestFormat
{
    private const string Development = "Development";

    public string Name => "aspire";

    public bool IsCandidate(string path) => ManifestFileExtensions.IsJson(path);

    public bool CanRead(ManifestFile file) => AspireManifest.IsManifest(file);

    public void Read(IReadOnlyList<ManifestFile> claimed, ManifestScanContext scanContext)
    {
        var hosts = scanContext
            .Files.Paths.Where(path => InfrastructureProjectDetector.IsAppHost(path, scanContext.Files))
            .Select(path => scanContext.Files.Open(path)!)
            .ToList();
        var manifests = claimed.ToLookup(manifest =>
            Clouds.CloudRootModule.FindNearest(hosts, host => host.Path, manifest.Path).FirstOrDefault()
        );
        hosts.ForEach(host =>
            scanContext.RunIsolated(host.Start, "reading an AppHost", () => ReadHost(host, manifests[host], scanContext))
        );
        foreach (var manifest in manifests[null])
        {
            var model = CreateModel(new(manifest, scanContext.Files), scanContext, isPublished: true);
            model.Evaluation.RunIsolated(null, () => AspireManifest.PopulateModel(model));
            AddTarget(model, isVariant: false, scanContext);
        }
    }

    private static void ReadHost(ManifestFile file, IEnumerable<ManifestFile> manifests, ManifestScanContext scanContext)
    {
        var host = new AppHost(file, scanContext.Files);
        var isPublished = !EnvironmentNames.AreEquivalent(scanContext.Environment, Development);
        bool[] publishModes = isPublished ? [true, false] : [false];
        foreach (var isPublishMode in publishModes)
        {
            var model = CreateModel(host, scanContext, isPublishMode);
            model.Build();
            model.IsPublishAware |= manifests.Any();
            if (model.IsPublishMode)
            {
                foreach (var manifest in manifests)
                {
                    model.Evaluation.RunIsolated(manifest.Start, () => AspireManifest.ReportMissingResources(manifest, model));
                }
            }
            scanContext.AppHostConfigurationKeys.UnionWith(model.Configuration.RequestedKeys);
            AddTarget(model, isVariant: model.IsPublishMode != isPublished, scanContext);
            if (!model.IsPublishMode && scanContext.Sources?.Development is { } development)
            {
                model.Evaluation.RunIsolated(null, () =>
                    development.AppHosts.Add(new AspireDevelopmentReader(model, development).Read())
                );
            }
        }
    }

    /// <summary>Creates an empty model with the configuration of the given mode.</summary>
    public static AppModel CreateModel(AppHost host, ManifestScanContext scanContext, bool isPublished)
    {
        var evaluation = new EvaluationContext(scanContext, new(), "Aspire", host.File.Start);
        evaluation.OpenFile(host.File.Path);
        var environment = isPublished ? scanContext.Environment : Development;
        var configuration = new AppHostConfiguration(
            host.Folder,
            environment,
            scanContext.ConfiguredDeployments.Parameters,
            evaluation
        );
        return new(host, evaluation, configuration, isPublished);
    }

    private static void AddTarget(AppModel model, bool isVariant, ManifestScanContext scanContext)
    {
        var (evaluation, host) = (model.Evaluation, model.Host);
        var (idSuffix, name) = isVariant ? ("@run", "run mode") : ("", host.Name);
        var target = new TargetDeclaration
        {
            Id = $"aspire:{host.Name}{idSuffix}",
            Kind = TargetKind.Aspire,
            Name = name,
            IsVariant = isVariant,
            Variant = model.IsPublishMode ? null : "run mode",
            RenderedFrom = [host.File.Path],
        };
        evaluation.RunIsolated(null, () => target = new AspireTargetBuilder(model, scanContext).Build(target));
        if (model.Configuration.KeysAssumedUnset.Count > 0)
        {
            evaluation.AddGap(
                null,
                $"no file sets {string.Join(", ", model.Configuration.KeysAssumedUnset.Select(key => $"'{key}'"))}, so the AppHost is analyzed with no value there; set one with '--parameters KEY=VALUE'",
                GapKind.Note
            );
        }

        // A Kubernetes or cloud deployment that also runs programs may be analyzed instead of the AppHost. In that case, attach the
        // gaps to the AppHost's target, so that they are reported only if that target is analyzed.
        var isSecondary =
            isVariant
            || scanContext.Targets.Exists(t =>
                (t.IsCloud || t.Kind == TargetKind.Kubernetes) && t.Workloads.Any(w => !w.Containers.IsEmpty)
            );
        if (!isSecondary)
        {
            scanContext.AddGaps(evaluation.Gaps);
        }
        else if (target.Workloads.IsEmpty && !isVariant)
        {
            scanContext.AddGaps(evaluation.Gaps.Select(gap => gap with { Kind = GapKind.Note, Deploys = null }));
        }
        scanContext.AddTarget(target with { Gaps = isSecondary ? [.. evaluation.Gaps] : [] });
    }
}

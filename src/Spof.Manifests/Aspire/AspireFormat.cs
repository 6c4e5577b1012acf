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

    public bool IsCandidate(string path) => FileNames.IsJson(path);

    public bool Claims(ManifestFile file) => AspireManifest.IsOne(file);

    public void Read(IReadOnlyList<ManifestFile> claimed, ManifestReading reading)
    {
        var hosts = reading
            .Files.Paths.Where(path => ProjectPrograms.IsAppHost(path, reading.Files))
            .Select(path => reading.Files.Open(path)!)
            .ToList();
        var manifests = claimed.ToLookup(manifest =>
            Clouds.CloudRoot.Nearest(hosts, host => host.Path, manifest.Path).FirstOrDefault()
        );
        hosts.ForEach(host => reading.Isolate(host.Start, "reading an AppHost", () => ReadHost(host, manifests[host], reading)));
        foreach (var manifest in manifests[null])
        {
            var model = NewModel(new(manifest, reading.Files), reading, isPublished: true);
            model.Evaluation.Try(null, () => AspireManifest.Fill(model));
            Declare(model, isVariant: false, reading);
        }
    }

    private static void ReadHost(ManifestFile file, IEnumerable<ManifestFile> manifests, ManifestReading reading)
    {
        var host = new AppHost(file, reading.Files);
        var isPublished = !EnvironmentNames.AreSame(reading.Environment, Development);
        foreach (var model in new[] { isPublished, false }.Distinct().Select(mode => NewModel(host, reading, mode)))
        {
            model.Build();
            model.MindsPublishing |= manifests.Any();
            manifests
                .Where(_ => model.IsPublished)
                .ToList()
                .ForEach(manifest => model.Evaluation.Try(manifest.Start, () => AspireManifest.Compare(manifest, model)));
            reading.TakenNames.UnionWith(model.Configuration.Asked);
            Declare(model, isVariant: model.IsPublished != isPublished, reading);
        }
    }

    /// <summary>Creates an empty model with the configuration of the given mode.</summary>
    public static AppModel NewModel(AppHost host, ManifestReading reading, bool isPublished)
    {
        var evaluation = new Evaluation(reading, new(), "Aspire", host.File.Start);
        evaluation.Open(host.File.Path);
        return new(
            host,
            evaluation,
            new(host.Folder, isPublished ? reading.Environment : Development, reading.Stated.Parameters, evaluation),
            isPublished
        );
    }

    private static void Declare(AppModel model, bool isVariant, ManifestReading reading)
    {
        var (evaluation, host) = (model.Evaluation, model.Host);
        var (idSuffix, name) = isVariant ? ("@run", "run mode") : ("", host.Name);
        var target = new TargetDeclaration
        {
            Id = $"aspire:{host.Name}{idSuffix}",
            Kind = TargetKind.Aspire,
            Name = name,
            IsVariant = isVariant,
            Variant = model.IsPublished ? null : "run mode",
            RenderedFrom = [host.File.Path],
        };
        evaluation.Try(null, () => target = new AspireTarget(model, reading).Declare(target));
        if (model.Configuration.TakenAsUnset.Count > 0)
        {
            evaluation.AddGap(
                null,
                $"no file sets {string.Join(", ", model.Configuration.TakenAsUnset.Select(key => $"'{key}'"))}, so the AppHost is analyzed with no value there; set one with '--parameters KEY=VALUE'",
                GapKind.Note
            );
        }

        // If a cluster or cloud target also runs programs, the AppHost's gaps count only if the AppHost is analyzed.
        var isAside =
            isVariant
            || reading.Targets.Exists(t =>
                (t.IsCloud || t.Kind == TargetKind.Kubernetes) && t.Workloads.Any(w => !w.Containers.IsEmpty)
            );
        if (!isAside)
        {
            reading.AddGaps(evaluation.Gaps);
        }
        else if (target.Workloads.IsEmpty && !isVariant)
        {
            reading.AddGaps(evaluation.Gaps.Select(gap => gap with { Kind = GapKind.Note, Deploys = null }));
        }
        reading.AddTarget(target with { Gaps = isAside ? [.. evaluation.Gaps] : [] });
    }
}

using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Kubernetes.Helm.Inference;
using Spof.Manifests.Templates;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Helm;

/// <summary>Represents one installation of a Helm chart.</summary>
/// <param name="Name">The name of the release.</param>
/// <param name="Namespace">The namespace, or null if it is not specified.</param>
/// <param name="Values">The values that override the chart's defaults.</param>
internal sealed record HelmRelease(string Name, string? Namespace, Value Values)
{
    /// <summary>True if the release also has a values file that is not in the scanned files.</summary>
    public bool HasMissingValuesFile { get; init; }
}

/// <summary>Renders the objects of a release, as <c>helm install</c> would.</summary>
internal sealed partial class HelmRenderer(HelmRelease release, RenderContext rendering)
{
    private readonly TemplateEngine _engine = new(rendering.Budget);
    private readonly List<ChartTemplate> _templates = [];
    private readonly List<Value> _objects = [];
    private readonly HashSet<Gap> _assumptionGaps = [];
    private readonly List<Value> _missingDependencyNames = [];

    /// <summary>Renders the chart in a folder. A template that fails is recorded as a gap and skipped.</summary>
    public List<Value> Render(string folder)
    {
        rendering.ReleaseName = release.Name;
        ChartScope? root = null;
        rendering.RunStep(HelmChart.GetStart(folder), () =>
        {
            root = new ChartScopeResolver(rendering.Budget).Resolve(
                new HelmChart(folder, rendering),
                rendering.ApplyCommandLineValues(release.Values, folder)
            );
            CollectTemplates(root, root.Name, folder);
            DefineMissingHelpers();
        });

        // Use Helm's order, deepest first, so that a parent's definitions win. The order also matters because a template can
        // change values that later templates read.
        var parsed = new List<ChartTemplate>();
        var orderedTemplates = _templates
            .OrderByDescending(t => t.Name.Count('/'))
            .ThenByDescending(t => t.Name, StringComparer.Ordinal);
        foreach (var template in orderedTemplates)
        {
            rendering.RunStep(template.Start, () =>
            {
                _engine.DefineTemplates(TemplateParser.Parse(template.Name, template.Text, template.Start));
                parsed.Add(template);
            });
        }

        foreach (var template in parsed.FindAll(t => !IsPartial(t.Name)))
        {
            rendering.RunStep(template.Start, () => Render(template));
        }
        InferWorkloadOfMissingLibrary(root);
        MarkMissingReplicasUnknown();
        if (release.HasMissingValuesFile)
        {
            MarkDefaultReplicasUnknown(folder);
        }

        ReportWorkloadsWithoutValues(root, folder);
        rendering.Gaps.AddRange(
            _engine.MissingRequiredValues.Select(m => new Gap(m.Key, $"Helm: {m.Value.TrimEnd('.')}.")
            {
                Deploys = _objects.Count == 0 ? "Helm" : null,
                IsRequiredValue = true,
            })
        );
        rendering.Gaps.AddRange(
            _engine.UnknownConditions.Select(c => new Gap(
                c.Key,
                $"Helm: a condition is evaluated as for a first installation with no further input; {c.Value.Reason}.",
                GapKind.Note
            ))
        );
        rendering.Gaps.AddRange(_assumptionGaps);
        return KubernetesValueExtensions.ApplyDefaultNamespace(_objects, release.Namespace);
    }

    /// <summary>Keeps a workload without a count from running once, if a missing template may be its autoscaler.</summary>
    private void MarkMissingReplicasUnknown()
    {
        if (_missingDependencyNames.Count == 0 || _objects.Exists(IsAutoscaler) || !rendering.Gaps.Exists(IsUndefinedTemplate))
        {
            return;
        }

        var unknown = Value.Null.WithUnknownReason(TemplateEngine.MissingChartValue.Unknown);
        foreach (var workload in _objects.Where(item => item.ObjectKind is "Deployment" or "StatefulSet"))
        {
            workload.GetOrCreateMap("spec").Entries.TryAdd("replicas", unknown);
        }
    }

    private static bool IsAutoscaler(Value item) => item.ObjectKind == "HorizontalPodAutoscaler";

    private static bool IsUndefinedTemplate(Gap gap) => gap.IsError && TemplateEngine.IsAboutUndefinedTemplate(gap.Reason);

    private void MarkDefaultReplicasUnknown(string folder)
    {
        var defaultsPath = RepositoryPath.Join(folder, "values.yaml");
        foreach (var spec in _objects.Select(item => item["spec"]))
        {
            var key = spec["minReplicas"].IsNull ? "replicas" : "minReplicas";
            if (spec[key].At?.ValuePosition?.Path == defaultsPath)
            {
                spec.Entries[key] = spec[key].WithUnknownReason(new("a values file that is not in the scanned files may set it"));
            }
        }
    }

    /// <summary>Reports a chart whose workloads exist only with values that the scanned files do not have.</summary>
    private void ReportWorkloadsWithoutValues(ChartScope? root, string folder)
    {
        var hasValues = root?.Chart is not { } chart || chart.RelativePaths.Contains("values.yaml");
        if (hasValues || _objects.Exists(o => KubernetesObjectReader.IsControllerKind(o.ObjectKind)))
        {
            return;
        }

        if (_templates.Exists(template => template.Text.Contains("kind: Deployment", StringComparison.Ordinal)))
        {
            const string Reason = "Helm: the chart has no values.yaml, and renders no workload without values.";
            rendering.Gaps.Add(new Gap(HelmChart.GetStart(folder), Reason) { Deploys = "Helm" });
        }
    }

    /// <summary>Defines the common helpers before all templates, so that any real definition replaces them.</summary>
    private void DefineMissingHelpers()
    {
        if (_missingDependencyNames is [{ At: { } at }, ..])
        {
            var helpers = LibraryHelperStubs.DefineCalledHelpers(_templates.Select(template => template.Text));
            _engine.DefineTemplates(TemplateParser.Parse("missing helpers", helpers, at));
        }
    }

    /// <summary>Infers the application from the chart's values if its workload is a template of a missing library.</summary>
    private void InferWorkloadOfMissingLibrary(ChartScope? root)
    {
        var hasOwnWorkload = _objects.Exists(o =>
            KubernetesObjectReader.IsControllerKind(o.ObjectKind)
            && o["metadata"]["annotations"][KubernetesObject.InferredAnnotation].IsNull
        );
        if (root is null || _missingDependencyNames.Count == 0 || hasOwnWorkload || !rendering.Gaps.Exists(IsUndefinedTemplate))
        {
            return;
        }

        var factory = new InferredObjectFactory(_missingDependencyNames[0], root.Name, release with { Values = root.Values });
        if (ApplicationValues.CreateObjects(factory).ToList() is [_, ..] inferred)
        {
            var hasAutoscaler = _objects.Exists(IsAutoscaler);
            _objects.InsertRange(0, inferred.Where(item => !hasAutoscaler || !IsAutoscaler(item)));
            rendering.Gaps.RemoveAll(IsUndefinedTemplate);
        }
    }

    private static bool IsPartial(string name) => RepositoryPath.GetFileName(name).StartsWith('_');

    /// <summary>Collects the templates of a chart and its subcharts, and returns the chart's root template context.</summary>
    /// <param name="scope">The chart and its values.</param>
    /// <param name="path">The path of the chart within the release, as templates see it.</param>
    /// <param name="parentFolder">The folder of the chart that depends on this one.</param>
    private Value CollectTemplates(ChartScope scope, string path, string parentFolder)
    {
        if (scope.Chart is not { } chart)
        {
            return InferMissingDependency(scope, parentFolder);
        }

        var rootContext = Value.CreateMap(
            ("Values", scope.Values),
            ("Chart", HelmBuiltInObjects.CreateChartMetadata(scope, isRoot: path == scope.Name)),
            ("Release", HelmBuiltInObjects.CreateRelease(release)),
            ("Capabilities", HelmBuiltInObjects.CreateCapabilities(rendering.Operators, AddAssumptionGap)),
            ("Files", HelmBuiltInObjects.CreateFiles(chart, rendering.Budget)),
            ("Subcharts", CollectSubchartTemplates(scope, path, chart.Folder))
        );
        foreach (var name in chart.RelativePaths)
        {
            if (IsTemplate(chart, name) && chart.Open(name) is { } file)
            {
                var text = rendering.Budget.SpendOnTraversal(file.Text).Text!;
                _templates.Add(new ChartTemplate($"{path}/{name}", $"{path}/templates", text, file.Start, rootContext));
            }
        }

        return rootContext;
    }

    private Value CollectSubchartTemplates(ChartScope scope, string path, string folder) =>
        Value.CreateMap(
            scope.Children.Select(child => (child.Name, CollectTemplates(child, $"{path}/charts/{child.Name}", folder)))
        );

    /// <summary>Adds the objects that the values of a missing dependency imply, and returns its template context.</summary>
    private Value InferMissingDependency(ChartScope scope, string parentFolder)
    {
        var name = scope.Dependency["name"] with { At = scope.Dependency["name"].At ?? scope.Dependency.At };
        var command = RepositoryPath.IsSafeInCommand(parentFolder)
            ? $"helm dependency update {parentFolder}"
            : "helm dependency update";
        rendering.Gaps.Add(
            new Gap(name.At!, $"Helm: the dependency '{name.Text}' is not in the scanned files; '{command}' fetches it.")
            {
                FetchCommand = command,
            }
        );
        _missingDependencyNames.Add(name);
        _engine.MissingCharts.Add(scope.Name);
        _objects.AddRange(MissingChartStubs.CreateObjects(name, scope.Name, release with { Values = scope.Values }));
        return Value.CreateMap(
            ("Values", scope.Values),
            ("Chart", Value.CreateMap(("Name", scope.Name))),
            ("Release", HelmBuiltInObjects.CreateRelease(release))
        );
    }

    private void AddAssumptionGap(string assumption, GapKind kind) =>
        _assumptionGaps.Add(new(_engine.CurrentPosition, $"Helm: {assumption}.", kind));

    private static bool IsTemplate(HelmChart chart, string name)
    {
        if (name.Split('/') is not ["templates", .., var fileName] || fileName is "NOTES.txt" or ['.', ..])
        {
            return false;
        }

        return !chart.IsLibrary || IsPartial(name);
    }

    [GeneratedRegex("""\bkind["']?:[ \t]*["']?Secret\b""")]
    private static partial Regex SecretKindRegex();

    /// <summary>Renders a template. Like Helm, it splits documents at every line that starts with three dashes.</summary>
    private void Render(ChartTemplate template)
    {
        template.RootContext.Entries["Template"] = Value.CreateMap(("Name", template.Name), ("BasePath", template.Folder));
        rendering.Budget.Resume();
        var output = _engine.Render(template.Name, template.RootContext, isSecret: SecretKindRegex().IsMatch(template.Text));
        LineOrigin[] lines = [default, .. output.LineOrigins!];
        var first = 0;
        foreach (var text in ("\n" + output.Text).Split("\n---"))
        {
            var count = text.Count('\n') + 1;
            var document = new Value((object)(text + "\n")) { LineOrigins = new ArraySegment<LineOrigin>(lines, first, count) };
            first += count;
            if (!string.IsNullOrWhiteSpace(text))
            {
                rendering.RunStep(template.Start, () => AddObjects(document));
            }
        }
    }

    /// <summary>Adds the objects of a document. What was rendered is kept, even if a missing template should add to it.</summary>
    /// <exception cref="EvaluationException">The document is invalid, or a missing template leaves it incomplete.</exception>
    private void AddObjects(Value document)
    {
        if (_engine.UndefinedTemplate is not { } undefined)
        {
            _objects.AddRange(ParseObjects(document));
            return;
        }

        var output = new MissingTemplateOutput(document.Text!);
        ILookup<bool, Value> objectsByIsUsable;
        try
        {
            objectsByIsUsable = ParseObjects(document with { Data = output.Text })
                .ToLookup(item => output.TryComplete(item, TemplateEngine.MissingChartValue.Unknown!));
        }
        catch (EvaluationException failure) when (!failure.IsFatal)
        {
            throw undefined;
        }

        _objects.AddRange(objectsByIsUsable[true]);
        if (output.IsIncomplete || objectsByIsUsable.Contains(false))
        {
            throw undefined;
        }
    }

    private IEnumerable<Value> ParseObjects(Value document) =>
        YamlValueConverter
            .Parse(document, rendering.Budget)
            .SelectMany(o => rendering.ExtractObjectsAndChargeBudget(rendering.Budget.SpendOnTraversal(o)));

    private sealed record ChartTemplate(string Name, string Folder, string Text, SourcePosition Start, Value RootContext);
}

using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Templates;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Helm;

/// <summary>Represents one installation of a Helm chart.</summary>
/// <param name="Name">The name of the release.</param>
/// <param name="Namespace">The namespace, or null if it is not specified.</param>
/// <param name="Values">The values that override the chart's defaults.</param>
internal sealed record HelmRelease(string Name, string? Namespace, Value Values);

/// <summary>Renders the objects of a release, as <c>helm install</c> would.</summary>
internal sealed partial class HelmRenderer(HelmRelease release, Rendering rendering)
{
    private readonly TemplateEngine _engine = new(rendering.Budget);
    private readonly List<Template> _templates = [];
    private readonly List<Value> _objects = [];
    private readonly HashSet<Gap> _assumed = [];

    /// <summary>Renders the chart in a folder. A template that fails is recorded as a gap and skipped.</summary>
    public List<Value> Render(string folder)
    {
        rendering.Try(new(RootedPath.Join(folder, Chart.FileName), 1), () =>
        {
            var root = new ChartScopes(rendering.Budget).Resolve(
                new Chart(folder, rendering),
                rendering.WithStated(release.Values, folder)
            );
            Collect(root, root.Name);
        });

        // Use Helm's order, deepest first, so that a parent's definitions win. The order also matters because a template can
        // change values that later templates read.
        var parsed = new List<Template>();
        foreach (
            var template in _templates
                .OrderByDescending(t => t.Name.Count('/'))
                .ThenByDescending(t => t.Name, StringComparer.Ordinal)
        )
        {
            rendering.Try(template.Start, () =>
            {
                _engine.Define(TemplateParser.Parse(template.Name, template.Text, template.Start));
                parsed.Add(template);
            });
        }

        parsed.FindAll(t => !IsPartial(t.Name)).ForEach(t => rendering.Try(t.Start, () => Render(t)));
        rendering.Gaps.AddRange(
            _engine.Missing.Select(m => new Gap(m.Key, $"Helm: {m.Value.TrimEnd('.')}.")
            {
                Deploys = _objects.Count == 0 ? "Helm" : null,
            })
        );
        rendering.Gaps.AddRange(
            _engine.OpenConditions.Select(c => new Gap(
                c.Key,
                $"Helm: a condition is evaluated as for a first installation with no further input; {c.Value.Reason}.",
                GapKind.Note
            ))
        );
        rendering.Gaps.AddRange(_assumed);
        return ObjectValues.InNamespace(_objects, release.Namespace);
    }

    private static bool IsPartial(string name) => RootedPath.FileName(name).StartsWith('_');

    /// <summary>Collects the templates of a chart and its subcharts, and returns the chart's root template context.</summary>
    private Value Collect(ChartScope scope, string path)
    {
        if (scope.Chart is not { } chart)
        {
            var name = scope.Dependency["name"];
            rendering.Gaps.Add(
                new Gap(
                    name.At ?? scope.Dependency.At!,
                    $"Helm: the dependency '{name.Text}' is not in the scanned files; 'helm dependency build' fetches it."
                )
            );
            _objects.AddRange(AbsentChart.StandIn(name, scope.Name, release with { Values = scope.Values }));
            return Value.MapOf(("Values", scope.Values));
        }

        var dot = Value.MapOf(
            ("Values", scope.Values),
            ("Chart", BuiltInObjects.Metadata(scope, isRoot: path == scope.Name)),
            ("Release", BuiltInObjects.Release(release)),
            (
                "Capabilities",
                BuiltInObjects.Capabilities(rendering.Operators, (assumed, kind) =>
                    _assumed.Add(new(_engine.At, $"Helm: {assumed}.", kind))
                )
            ),
            ("Files", BuiltInObjects.Files(chart, rendering.Budget)),
            (
                "Subcharts",
                Value.MapOf(scope.Children.Select(child => (child.Name, Collect(child, $"{path}/charts/{child.Name}"))))
            )
        );
        _templates.AddRange(
            from name in chart.Names
            where name.Split('/') is ["templates", .., not ("NOTES.txt" or ['.', ..])] && (!chart.IsLibrary || IsPartial(name))
            let file = chart.Open(name)
            where file is not null
            select new Template($"{path}/{name}", $"{path}/templates", rendering.Budget.Walk(file.Text).Text!, file.Start, dot)
        );
        return dot;
    }

    [GeneratedRegex("""\bkind["']?:[ \t]*["']?Secret\b""")]
    private static partial Regex SecretKind();

    /// <summary>Renders a template. Like Helm, it splits documents at every line that starts with three dashes.</summary>
    private void Render(Template template)
    {
        template.Dot.Entries["Template"] = Value.MapOf(("Name", template.Name), ("BasePath", template.Folder));
        rendering.Budget.Resume();
        var made = _engine.Render(template.Name, template.Dot, isSecret: SecretKind().IsMatch(template.Text));
        LineOrigin[] lines = [default, .. made.Lines!];
        var first = 0;
        foreach (var text in ("\n" + made.Text).Split("\n---"))
        {
            var count = text.Count('\n') + 1;
            var document = new Value((object)(text + "\n")) { Lines = new ArraySegment<LineOrigin>(lines, first, count) };
            first += count;
            if (!string.IsNullOrWhiteSpace(text))
            {
                rendering.Try(template.Start, () =>
                    _objects.AddRange(
                        YamlConversion
                            .Parse(document, rendering.Budget)
                            .SelectMany(o => rendering.PayForObjects(rendering.Budget.Walk(o)))
                    )
                );
            }
        }
    }

    private sealed record Template(string Name, string Folder, string Text, SourcePosition Start, Value Dot);
}

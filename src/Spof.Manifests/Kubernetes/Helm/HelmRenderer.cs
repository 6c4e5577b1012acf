using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Templates;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Helm;

/// <summary>A chart as somebody installs it.</summary>
/// <param name="Name">Name of the release.</param>
/// <param name="Namespace">Null where nobody says it.</param>
/// <param name="Values">What stands over the chart's own values.</param>
internal sealed record HelmRelease(string Name, string? Namespace, Value Values);

/// <summary>Makes the objects of a release, as <c>helm install</c> would.</summary>
internal sealed partial class HelmRenderer(HelmRelease release, Rendering rendering)
{
    private readonly TemplateEngine _engine = new(rendering.Budget);
    private readonly List<Template> _templates = [];
    private readonly List<Value> _objects = [];
    private readonly HashSet<Gap> _assumed = [];

    /// <summary>A template that fails is a gap, and the others go on.</summary>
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

        // Helm's order: the deepest first, so that a definition of a parent wins; and templates change values that later ones see.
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

    /// <summary>Gathers the templates of a chart and of those below it, and returns what they see as the dot.</summary>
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

    /// <summary>Helm cuts the text wherever a line begins with three dashes, also where more follows them.</summary>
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

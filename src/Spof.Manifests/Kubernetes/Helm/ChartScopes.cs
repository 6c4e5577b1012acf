using Spof.Manifests.Templates;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Helm;

/// <summary>Represents a chart or subchart within a release.</summary>
/// <param name="Chart">The chart, or null for a dependency that is not among the scanned files.</param>
/// <param name="Dependency">The entry for this chart in its parent's dependencies.</param>
/// <param name="Values">The <c>.Values</c> object of its templates.</param>
/// <param name="Children">The enabled subcharts.</param>
internal sealed record ChartScope(Chart? Chart, Value Dependency, Value Values, List<ChartScope> Children)
{
    public string Name => Dependency["alias"].Text ?? Dependency["name"].Text ?? "";
}

/// <summary>Determines which subcharts of a release are enabled, and the values of each.</summary>
internal sealed class ChartScopes(Budget budget)
{
    private const int MaxDepth = 16;
    private const string VersionsDiffer =
        "whether null removes a subchart's default here depends on the Helm version (3.16, 3.17 and 4.2 differ)";

    /// <summary>Null values for a subchart that its parent specifies (true) or that override a parent's value (false).</summary>
    private readonly Dictionary<Value, bool> _disputed = new(ReferenceEqualityComparer.Instance);

    /// <exception cref="EvaluationException">The depth limit or the work budget is exceeded.</exception>
    public ChartScope Resolve(Chart chart, Value given) =>
        Resolve(chart, Value.MapOf(("name", chart.Name)), given.Copy(), Value.Null, 0);

    private ChartScope Resolve(Chart? chart, Value entry, Value values, Value tags, int depth)
    {
        var scope = new ChartScope(chart, entry, budget.Walk(values), []);
        if (chart is null)
        {
            return scope;
        }

        var (charts, listed) = (
            depth < MaxDepth ? chart.SubCharts() : throw new EvaluationException("the chart dependencies are circular", entry.At),
            chart.Dependencies
        );
        var children = listed
            .Concat(charts.Where(c => !listed.Exists(d => d["name"].Text == c.Name)).Select(c => Value.MapOf(("name", c.Name))))
            .Select(d => new ChartScope(charts.Find(c => c.Name == d["name"].Text), d, Value.Null, []))
            .ToList();
        foreach (var (key, fallback) in chart.Read("values.yaml").Entries)
        {
            Fill(values, key, fallback, isForSubChart: children.Exists(c => c.Name == key));
        }

        tags = HelmValues.Overlay(values["tags"], tags);
        foreach (var child in children)
        {
            var own = values.Section(child.Name);
            own.Entries["global"] = HelmValues.Overlay(own["global"], values["global"]);
            scope.Children.Add(Resolve(child.Chart, child.Dependency, own, tags, depth + 1));
        }

        scope.Children.RemoveAll(child => !IsEnabled(child.Dependency, values, tags));
        scope.Children.ForEach(child => Import(child, values));
        return scope;
    }

    /// <summary>
    /// Uses the first boolean condition. Otherwise, a dependency is enabled if any tag is true or no tag is false.
    /// </summary>
    private static bool IsEnabled(Value dependency, Value values, Value tags) =>
        (dependency["condition"].Text ?? "")
            .Split(',')
            .Select(path => values.Find(path.Trim()).Data as bool?)
            .FirstOrDefault(on => on is not null)
        ?? dependency["tags"].Items.Max(tag => tags[tag.Text ?? ""].Data as bool?)
        ?? true;

    private void Import(ChartScope child, Value values)
    {
        foreach (var import in child.Dependency["import-values"].Items)
        {
            var into = (import["parent"].Text ?? "")
                .Split('.', Budget.MaxDepth, StringSplitOptions.RemoveEmptyEntries)
                .Aggregate(values, (at, key) => at.Section(key));
            foreach (
                var (key, value) in budget
                    .Walk(child.Values.Find(import["child"].Text ?? "exports." + import.Text))
                    .Copy()
                    .Entries
            )
            {
                Fill(into, key, value, isForSubChart: false);
            }
        }
    }

    /// <summary>Applies a key's default; null removes the key. Where Helm versions differ, the newest behavior is used.</summary>
    private void Fill(Value values, string key, Value fallback, bool isForSubChart)
    {
        if (!values.Entries.TryGetValue(key, out var given))
        {
            // Helm 4.2 leaves out the nulls among a chart's own defaults; 3.17 keeps them.
            if (fallback.Map is not null)
            {
                values.Entries[key] = fallback with { Data = new ValueMap() };
                Fill(values, key, fallback, isForSubChart);
            }
            else if (!fallback.IsNull || isForSubChart)
            {
                values.Entries[key] = fallback.IsNull ? Disputed(fallback, isOfParent: true) : fallback;
            }
        }
        else if (given.Map is not null)
        {
            foreach (var (inner, value) in fallback.Entries)
            {
                Fill(given, inner, value, isForSubChart);
            }
        }
        else if (given.IsNull && isForSubChart)
        {
            Disputed(given, isOfParent: false);
        }
        else if (!fallback.IsNull && _disputed.TryGetValue(given, out var isOfParent))
        {
            var newestResult = isOfParent ? fallback : given;
            values.Entries[key] = newestResult with
            {
                At = given.At,
                Unknown = new(VersionsDiffer, fallback.Data is double ? (int)fallback.AsInteger() : null),
            };
        }
        else if (given.IsNull)
        {
            values.Entries.Remove(key);
        }
    }

    private Value Disputed(Value nothing, bool isOfParent)
    {
        _disputed.TryAdd(nothing, isOfParent);
        return nothing;
    }
}

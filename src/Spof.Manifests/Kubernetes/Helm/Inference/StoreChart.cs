using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Helm.Inference;

/// <summary>Describes one workload of a store's chart.</summary>
/// <param name="Suffix">The text that the chart appends to its full name to name the workload.</param>
/// <param name="CountKeys">The values that can set the replica count, in order of precedence.</param>
/// <param name="DefaultCount">The replica count if no value sets it; null if it differs between charts or versions.</param>
/// <param name="ServiceSuffixes">The suffixes of the Services that select the workload.</param>
internal sealed record StoreWorkload(string Suffix, string[] CountKeys, int? DefaultCount, params string[] ServiceSuffixes)
{
    /// <summary>Gets the variables that show how the store replicates. <c>*</c> stands for the chart's full name.</summary>
    public Dictionary<string, string> Variables { get; init; } = [];

    /// <summary>Gets the variables that the chart copies from its values, each with the chart's default.</summary>
    public CopiedVariable[] VariablesFromValues { get; init; } = [];

    public Value? FindStatedCount(Value values) => CountKeys.Select(values.Find).FirstOrDefault(count => count.Text is not null);
}

internal sealed record CopiedVariable(string Name, string Key, string Default);

/// <summary>Describes one way in which a chart runs its store.</summary>
/// <param name="Conditions">The values that select the layout, as <c>key=value</c>. One of them is sufficient.</param>
/// <param name="Workloads">The workloads of the layout.</param>
internal sealed record StoreLayout(string[] Conditions, params StoreWorkload[] Workloads)
{
    public IEnumerable<(Value Stated, string Expected)> ReadConditions(Value values) =>
        Conditions.Select(condition => condition.Split('=')).Select(parts => (values.Find(parts[0]), parts[1]));
}

/// <summary>Describes the public chart of a data store or a similar product, so that its values can be read without it.</summary>
/// <param name="Name">The name of the chart.</param>
/// <param name="Image">The name of the product's image.</param>
/// <param name="Layouts">The layouts in order of precedence. The last one is the chart's default.</param>
internal sealed record StoreChart(string Name, string Image, params StoreLayout[] Layouts)
{
    private static readonly string[] PersistenceKeys =
    [
        "persistence.enabled",
        "primary.persistence.enabled",
        "master.persistence.enabled",
    ];

    /// <summary>Returns the description of a chart that is in the catalog or is named after a store; otherwise null.</summary>
    public static StoreChart? Find(string name)
    {
        if (Array.Find(StoreChartCatalog.All, chart => chart.Name == name) is { } known)
        {
            return known;
        }

        return ProductImages.FindProductByImage(name)?.Kind.IsStore() == true ? new(name, name) : null;
    }

    /// <summary>Creates the workloads and Services that the values of a release select.</summary>
    /// <param name="factory">Creates the objects of the release.</param>
    /// <param name="appliesDefaults">False if the chart is only assumed, so that only stated values count.</param>
    public IEnumerable<Value> CreateObjects(InferredObjectFactory factory, bool appliesDefaults = true) =>
        SelectWorkloads(factory.Release.Values, appliesDefaults).SelectMany(workload => CreateObjects(workload, factory));

    private StoreWorkload[] SelectWorkloads(Value values, bool appliesDefaults)
    {
        var general = StoreChartCatalog.AnyStore;
        if (Layouts.Length == 0 || Layouts.SelectMany(l => l.ReadConditions(values)).Any(c => c.Stated.Unknown is not null))
        {
            return [general];
        }

        if (Array.Find(Layouts, l => l.ReadConditions(values).Any(c => c.Stated.Text == c.Expected)) is { } selected)
        {
            return selected.Workloads;
        }

        var defaults = Layouts[^1].Workloads;
        if (defaults.Any(workload => workload.FindStatedCount(values) is not null))
        {
            return defaults;
        }

        // A count under another key shows that this is another publisher's chart of the same name.
        return appliesDefaults && general.FindStatedCount(values) is null ? defaults : [general];
    }

    private IEnumerable<Value> CreateObjects(StoreWorkload workload, InferredObjectFactory factory)
    {
        var (values, fullName) = (factory.Release.Values, factory.FullName);
        var name = fullName + workload.Suffix;
        var variables = workload.Variables.Select(v =>
            InferredObjectFactory.CreateVariable(v.Key, v.Value.Replace("*", fullName, StringComparison.Ordinal))
        );
        var copiedVariables = workload.VariablesFromValues.Select(v =>
            Value.CreateMap(("name", v.Name), ("value", values.Find(v.Key).DefaultIfNull(v.Default)))
        );
        var environment = Value.CreateList(variables.Concat(copiedVariables));
        var container = Value.CreateMap(("name", Image), ("image", Image), ("env", environment));
        var pod = Value.CreateMap(("containers", Value.CreateList([container])));
        var isPersistent = !PersistenceKeys.Any(key => values.Find(key).Data is false);
        Value[] claims = isPersistent ? [Value.CreateMap(("metadata", Value.CreateMap(("name", "data"))))] : [];
        var defaultCount = workload.DefaultCount is { } count ? count : factory.UnknownReplicas;
        var statefulSet = factory.Create(
            "apps/v1",
            "StatefulSet",
            name,
            ("replicas", workload.FindStatedCount(values) ?? defaultCount),
            ("template", InferredObjectFactory.CreatePodTemplate(name, pod)),
            ("volumeClaimTemplates", Value.CreateList(claims))
        );
        return workload.ServiceSuffixes.Select(suffix => factory.CreateService(fullName + suffix, name)).Prepend(statefulSet);
    }
}

using System.Text.RegularExpressions;
using Spof.Shared;

namespace Spof.Manifests.Kubernetes;

/// <summary>
/// Converts an item of <c>operators</c> in a catalog. <c>schema/spof-catalog.schema.json</c> defines the format.
/// </summary>
internal static partial class OperatorModelReader
{
    private const string NamePlaceholder = "{name}";
    private const string SpecPrefix = "spec.";

    private static readonly (string, ComponentKind)[] ComponentKindNames =
    [
        ("service", ComponentKind.Workload),
        ("database", ComponentKind.Database),
        ("cache", ComponentKind.Cache),
        ("broker", ComponentKind.Broker),
        ("searchEngine", ComponentKind.SearchEngine),
        ("objectStore", ComponentKind.ObjectStore),
        ("coordination", ComponentKind.Coordination),
    ];

    private static readonly (string, ReplicationStyle)[] ReplicationStyleNames =
    [
        ("none", ReplicationStyle.None),
        ("primaryReplica", ReplicationStyle.PrimaryReplica),
        ("quorum", ReplicationStyle.Quorum),
        ("multiPrimary", ReplicationStyle.MultiPrimary),
        ("sharded", ReplicationStyle.Sharded),
        ("unknown", ReplicationStyle.Unknown),
    ];

    private static readonly (string, FailoverKind)[] FailoverKindNames =
    [
        ("none", FailoverKind.None),
        ("manual", FailoverKind.Manual),
        ("automatic", FailoverKind.Automatic),
        ("activeActive", FailoverKind.ActiveActive),
        ("unknown", FailoverKind.Unknown),
    ];

    /// <summary>Reads one operator. Errors are reported through <paramref name="fields"/>.</summary>
    public static OperatorResource Read(JsonFields fields)
    {
        // The notes are for human readers. They are read only so that they are not reported as an unknown field.
        fields.GetString("notes");
        var kind = fields.GetRequiredString("kind");
        if (kind.Length > 0 && (!char.IsAsciiLetterUpper(kind[0]) || KubernetesKindCatalog.HasBuiltInMeaning(kind)))
        {
            fields.ReportError(
                "'kind' must start with an uppercase letter and must not be a kind that spof reads itself",
                fields.Get("kind")
            );
        }

        fields.Require("workload");
        var workload = fields.GetObject("workload", componentFields => ReadComponent(componentFields, suffix: ""));
        var coordinator = fields.GetObject("coordinator", componentFields =>
            ReadComponent(componentFields, "#" + ReadCoordinatorName(componentFields))
        );
        return new OperatorResource
        {
            Group = fields.GetRequiredString("group"),
            Kind = kind,
            NameLabel = fields.GetString("nameLabel"),
            Components = [.. new[] { workload, coordinator }.OfType<OperatorComponent>()],
        };
    }

    private static string ReadCoordinatorName(JsonFields fields)
    {
        var name = fields.GetRequiredString("name");
        if (!name.All(c => char.IsAsciiLetterOrDigit(c) || c == '-'))
        {
            fields.ReportError("'name' must contain only letters, digits and hyphens", fields.Get("name"));
        }

        return name;
    }

    private static OperatorComponent ReadComponent(JsonFields fields, string suffix)
    {
        fields.Require("replicasPath");
        fields.Require("defaultReplicas");
        var port = fields.GetNonNegativeInteger("port");
        if (port is 0 or > ushort.MaxValue)
        {
            fields.ReportError("'port' must be from 1 to 65535", fields.Get("port"));
        }

        var podLabels = fields.GetMembers("podLabels");
        var podSpec = fields.GetString("podSpecPath") == "spec" ? "" : ReadPath(fields, "podSpecPath", SpecPathRegex());
        return new OperatorComponent
        {
            IdSuffix = suffix,
            Technology = fields.GetRequiredString("product"),
            Kind = ReadChoice(fields, "kind", ComponentKindNames),
            InstanceCountPath = ReadPath(fields, "replicasPath", ReplicasPathRegex()) ?? "",
            DefaultInstanceCount = fields.GetNonNegativeInteger("defaultReplicas") ?? 0,
            Style = ReadChoice(fields, "replication", ReplicationStyleNames),
            Failover = new Failover(ReadChoice(fields, "failover", FailoverKindNames)),
            Port = port,
            ServiceNamePatterns =
            [
                .. ReadServices(fields, "services", AccessModes.Both),
                .. ReadServices(fields, "readOnlyServices", AccessModes.Read),
            ],
            PodTemplatePath = podSpec,
            PodLabels = podLabels
                .Select(label => (label.Name, ReadPattern(fields, label.Value)))
                .DistinctBy(label => label.Name)
                .ToDictionary(),
        };
    }

    private static T ReadChoice<T>(JsonFields fields, string name, (string Text, T Value)[] choices)
    {
        fields.Require(name);
        return choices[fields.GetChoiceIndex(name, [.. choices.Select(choice => choice.Text)]) ?? 0].Value;
    }

    /// <summary>Converts <c>spec.a.b</c> to <c>a/b</c>.</summary>
    private static string? ReadPath(JsonFields fields, string name, Regex form)
    {
        if (fields.GetString(name) is not { } path)
        {
            return null;
        }

        if (!form.IsMatch(path))
        {
            fields.ReportError($"'{name}' must be a dotted path that starts with 'spec'", fields.Get(name));
            return null;
        }

        return path[SpecPrefix.Length..].Replace('.', '/');
    }

    private static IEnumerable<ServiceNamePattern> ReadServices(JsonFields fields, string name, AccessModes access) =>
        fields.GetItems(name).Select(item => new ServiceNamePattern(ReadPattern(fields, item), access));

    /// <summary>Converts a string that may contain <c>{name}</c> to a format string.</summary>
    private static string ReadPattern(JsonFields fields, JsonValue value)
    {
        var literal = value.Text.Replace(NamePlaceholder, "", StringComparison.Ordinal);
        if (value is not { Kind: JsonKind.String, Text.Length: > 0 } || literal.AsSpan().ContainsAny('{', '}'))
        {
            fields.ReportError($"a service name or label must be a string whose only placeholder is {NamePlaceholder}", value);
        }

        return value.Text.Replace(NamePlaceholder, "{0}", StringComparison.Ordinal);
    }

    [GeneratedRegex(@"^spec(\.[\w-]+)+$")]
    private static partial Regex SpecPathRegex();

    /// <summary>Matches a dotted path, or a field in each item of a list, such as <c>spec.pools[].size</c>.</summary>
    [GeneratedRegex(@"^spec((\.[\w-]+)+|\.[\w-]+\[\]\.[\w-]+)$")]
    private static partial Regex ReplicasPathRegex();
}

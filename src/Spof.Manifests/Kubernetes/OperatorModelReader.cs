using System.Text.RegularExpressions;
using Spof.Text;

namespace Spof.Manifests.Kubernetes;

/// <summary>
/// Converts an item of <c>operators</c> in a catalog. <c>schema/spof-catalogue.schema.json</c> defines the format.
/// </summary>
internal static partial class OperatorModelReader
{
    private const string NamePlaceholder = "{name}";
    private const string SpecPrefix = "spec.";

    private static readonly (string, ComponentKind)[] Kinds =
    [
        ("service", ComponentKind.Workload),
        ("database", ComponentKind.Database),
        ("cache", ComponentKind.Cache),
        ("broker", ComponentKind.Broker),
        ("searchEngine", ComponentKind.SearchEngine),
        ("objectStore", ComponentKind.ObjectStore),
        ("coordination", ComponentKind.Coordination),
    ];

    private static readonly (string, ReplicationStyle)[] Styles =
    [
        ("none", ReplicationStyle.None),
        ("primaryReplica", ReplicationStyle.PrimaryReplica),
        ("quorum", ReplicationStyle.Quorum),
        ("multiPrimary", ReplicationStyle.MultiPrimary),
        ("sharded", ReplicationStyle.Sharded),
        ("unknown", ReplicationStyle.Unknown),
    ];

    private static readonly (string, FailoverKind)[] Failovers =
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
        fields.GetString("notes");
        var kind = fields.GetRequiredString("kind");
        if (kind.Length > 0 && (!char.IsAsciiLetterUpper(kind[0]) || KindCatalog.HasBuiltInMeaning(kind)))
        {
            fields.Report(
                "'kind' must start with an uppercase letter and must not be a kind that spof reads itself",
                fields.Get("kind")
            );
        }

        fields.Require("workload");
        var workload = fields.GetObject("workload", part => ReadPart(part, suffix: ""));
        var coordinator = fields.GetObject("coordinator", part => ReadPart(part, "#" + ReadCoordinatorName(part)));
        return new OperatorResource
        {
            Group = fields.GetRequiredString("group"),
            Kind = kind,
            NameLabel = fields.GetString("nameLabel"),
            Parts = [.. new[] { workload, coordinator }.OfType<OperatorPart>()],
        };
    }

    private static string ReadCoordinatorName(JsonFields fields)
    {
        var name = fields.GetRequiredString("name");
        if (!name.All(c => char.IsAsciiLetterOrDigit(c) || c == '-'))
        {
            fields.Report("'name' must contain only letters, digits and hyphens", fields.Get("name"));
        }

        return name;
    }

    private static OperatorPart ReadPart(JsonFields fields, string suffix)
    {
        fields.Require("replicasPath");
        fields.Require("defaultReplicas");
        var port = fields.GetCount("port");
        if (port is 0 or > ushort.MaxValue)
        {
            fields.Report("'port' must be from 1 to 65535", fields.Get("port"));
        }

        var podSpec = fields.GetString("podSpecPath") == "spec" ? "" : ReadPath(fields, "podSpecPath", PlainPath());
        return new OperatorPart
        {
            Suffix = suffix,
            Technology = fields.GetRequiredString("product"),
            Component = ReadChoice(fields, "kind", Kinds),
            CountPath = ReadPath(fields, "replicasPath", CountPath()) ?? "",
            DefaultCount = fields.GetCount("defaultReplicas") ?? 0,
            Style = ReadChoice(fields, "replication", Styles),
            Failover = new Failover(ReadChoice(fields, "failover", Failovers)),
            Port = port,
            Names = [.. ReadServices(fields, "services", Access.Both), .. ReadServices(fields, "readOnlyServices", Access.Read)],
            PodTemplatePath = podSpec,
            PodLabels = [.. fields.GetMembers("podLabels").Select(label => (label.Name, ReadPattern(fields, label.Value)))],
        };
    }

    private static T ReadChoice<T>(JsonFields fields, string name, (string Text, T Value)[] choices)
    {
        fields.Require(name);
        return choices[fields.GetChoice(name, [.. choices.Select(choice => choice.Text)]) ?? 0].Value;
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
            fields.Report($"'{name}' must be a dotted path that starts with 'spec'", fields.Get(name));
            return null;
        }

        return path[SpecPrefix.Length..].Replace('.', '/');
    }

    private static IEnumerable<(string, Access)> ReadServices(JsonFields fields, string name, Access access) =>
        fields.GetItems(name).Select(item => (ReadPattern(fields, item), access));

    /// <summary>Converts a string that may contain <c>{name}</c> to a format string.</summary>
    private static string ReadPattern(JsonFields fields, JsonValue value)
    {
        var literal = value.Text.Replace(NamePlaceholder, "", StringComparison.Ordinal);
        if (value is not { Kind: JsonKind.String, Text.Length: > 0 } || literal.AsSpan().ContainsAny('{', '}'))
        {
            fields.Report($"a service name or label must be a string whose only placeholder is {NamePlaceholder}", value);
        }

        return value.Text.Replace(NamePlaceholder, "{0}", StringComparison.Ordinal);
    }

    [GeneratedRegex(@"^spec(\.[\w-]+)+$")]
    private static partial Regex PlainPath();

    /// <summary>Matches a dotted path, or a field in each item of a list, such as <c>spec.pools[].size</c>.</summary>
    [GeneratedRegex(@"^spec((\.[\w-]+)+|\.[\w-]+\[\]\.[\w-]+)$")]
    private static partial Regex CountPath();
}

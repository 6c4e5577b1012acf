using System.Xml.Linq;

namespace Spof.Reporting;

public enum GraphFormat
{
    Mermaid,

    /// <summary>The Graphviz DOT language.</summary>
    Dot,
    GraphMl,

    /// <summary>A Structurizr DSL workspace with a container view.</summary>
    Structurizr,

    /// <summary>Backstage catalog entities.</summary>
    Backstage,

    /// <summary>A JSON list of nodes and edges.</summary>
    Json,
}

/// <summary>Exports the dependency graph in the formats of other tools.</summary>
public static class GraphExport
{
    /// <summary>
    /// The maximum size of a Mermaid graph. Larger graphs are unreadable, and Git hosts time out rendering them.
    /// </summary>
    public const int MaxMermaidEdges = 200;

    private const string SinglePointLabel = "single point of failure";

    /// <summary>Exports the graph of a target.</summary>
    /// <param name="assessment">The analysis result.</param>
    /// <param name="target">The target to export.</param>
    /// <param name="format">The output format.</param>
    /// <param name="focus">The IDs of the components to start from; empty for all components.</param>
    /// <param name="depth">The number of edges to follow from those components.</param>
    /// <returns>The text, or null for a Mermaid graph with more than <see cref="MaxMermaidEdges"/> edges.</returns>
    public static string? Export(
        Assessment assessment,
        DeploymentTarget target,
        GraphFormat format,
        IReadOnlyCollection<string> focus,
        int depth
    )
    {
        var map = new ComponentMap(target);
        var includedIndexes =
            focus.Count == 0
                ? Enumerable.Range(0, map.Components.Length)
                : map.GetNeighborhood(focus.Select(map.FindIndex).OfType<int>(), depth);
        var graph = new GraphSlice(assessment, target, map, includedIndexes);
        return format == GraphFormat.Mermaid && graph.Edges.Length > MaxMermaidEdges ? null : Export(graph, format);
    }

    internal static string Export(GraphSlice graph, GraphFormat format)
    {
        string[] lines = format switch
        {
            GraphFormat.Mermaid => FormatMermaid(graph),
            GraphFormat.Dot => FormatDot(graph),
            GraphFormat.Json => [GraphJson.Serialize(graph)],
            GraphFormat.GraphMl => FormatGraphMl(graph),
            GraphFormat.Structurizr => FormatStructurizr(graph),
            _ => FormatBackstage(graph),
        };
        return string.Concat(lines.Select(line => line + "\n"));
    }

    private static string DescribeNode(GraphNode node) =>
        DisplayText.Describe(node.Component) + (node.IsSinglePoint ? ", " + SinglePointLabel : "");

    private static string DescribeStrength(DependencyStrength strength) =>
        strength switch
        {
            DependencyStrength.Hard => "needs",
            DependencyStrength.Soft => "runs on without",
            _ => "may need",
        };

    /// <summary>Returns an identifier that has no hyphens and is not a keyword in any of the formats.</summary>
    private static string GetIdentifier(GraphNode node) =>
        "n_" + node.Key.Replace("_", "__", StringComparison.Ordinal).Replace('-', '_');

    /// <summary>Escapes text for a double-quoted DOT or YAML string.</summary>
    private static string Escape(string text) =>
        SafeText
            .MakeSafeForXml(text)
            .Replace("\\", @"\\", StringComparison.Ordinal)
            .Replace("\"", "\\\"", StringComparison.Ordinal);

    private static string[] FormatMermaid(GraphSlice graph)
    {
        var lines = new List<string> { "flowchart LR" };
        foreach (var node in graph.Nodes)
        {
            var label = $"{EscapeLabel(node.Component.Name)}<br>{EscapeLabel(DescribeNode(node))}";
            var style = node.IsSinglePoint ? ":::spof" : "";
            lines.Add($"  {GetIdentifier(node)}[\"{label}\"]{style}");
        }

        foreach (var edge in graph.Edges)
        {
            var arrow = edge.Strength switch
            {
                DependencyStrength.Hard => "-->",
                DependencyStrength.Soft => "-.->",
                _ => "-. may need .->",
            };
            lines.Add($"  {GetIdentifier(edge.From)} {arrow} {GetIdentifier(edge.To)}");
        }

        lines.Add("  classDef spof stroke:#b81d35,stroke-width:3px");
        return [.. lines];

        // Mermaid parses a label as both HTML and Markdown, so special characters are written as numeric entities.
        static string EscapeLabel(string text) => string.Concat(SafeText.MakeSafe(text).EnumerateRunes().Select(EscapeCharacter));

        static string EscapeCharacter(System.Text.Rune c)
        {
            var isPlain = !c.IsAscii || char.IsAsciiLetterOrDigit((char)c.Value) || c.Value is ' ' or ',' or '.' or '-';
            return isPlain ? $"{c}" : $"#{c.Value};";
        }
    }

    private static string[] FormatDot(GraphSlice graph) =>
        [
            $"digraph \"{Escape(graph.Name)}\" {{",
            "  rankdir=LR",
            "  node [shape=box, style=rounded, fontname=\"sans-serif\"]",
            .. graph.Nodes.Select(FormatDotNode),
            .. graph.Edges.Select(edge =>
                $"  {GetIdentifier(edge.From)} -> {GetIdentifier(edge.To)}{GetDotEdgeStyle(edge.Strength)}"
            ),
            "}",
        ];

    private static string FormatDotNode(GraphNode node)
    {
        var highlight = node.IsSinglePoint ? ", color=\"#b81d35\", penwidth=2" : "";
        return $"  {GetIdentifier(node)} [label=\"{Escape(node.Component.Name)}\\n{Escape(DescribeNode(node))}\"{highlight}]";
    }

    private static string GetDotEdgeStyle(DependencyStrength strength) =>
        strength switch
        {
            DependencyStrength.Hard => "",
            DependencyStrength.Soft => " [style=dashed]",
            _ => " [style=dotted]",
        };

    private static string[] FormatGraphMl(GraphSlice graph)
    {
        XNamespace xmlNamespace = "http://graphml.graphdrawing.org/xmlns";
        var nodes = graph.Nodes.Select(node => new XElement(
            xmlNamespace + "node",
            new XAttribute("id", node.Key),
            CreateDataElement("label", node.Component.Name),
            CreateDataElement("id", node.Component.Id),
            CreateDataElement("kind", DisplayText.Describe(node.Component.Kind)),
            CreateDataElement("technology", node.Component.Technology ?? ""),
            CreateDataElement("instances", $"{node.Component.Instances}"),
            CreateDataElement("singlePoint", node.IsSinglePoint ? "true" : "false")
        ));
        var edges = graph.Edges.Select(edge => new XElement(
            xmlNamespace + "edge",
            new XAttribute("source", edge.From.Key),
            new XAttribute("target", edge.To.Key),
            CreateDataElement("strength", DisplayText.Describe(edge.Strength))
        ));
        string[] nodeTextKeys = ["label", "id", "kind", "technology", "instances"];
        var document = new XElement(
            xmlNamespace + "graphml",
            nodeTextKeys.Select(name => CreateKeyElement(name, "node", "string")),
            CreateKeyElement("singlePoint", "node", "boolean"),
            CreateKeyElement("strength", "edge", "string"),
            new XElement(xmlNamespace + "graph", new XAttribute("edgedefault", "directed"), nodes, edges)
        );
        return ["""<?xml version="1.0" encoding="utf-8"?>""", document.ToString().ReplaceLineEndings("\n")];

        XElement CreateKeyElement(string name, string owner, string type) =>
            new(
                xmlNamespace + "key",
                new XAttribute("id", name),
                new XAttribute("for", owner),
                new XAttribute("attr.name", name),
                new XAttribute("attr.type", type)
            );
        XElement CreateDataElement(string key, string value) =>
            new(xmlNamespace + "data", new XAttribute("key", key), SafeText.MakeSafeForXml(value));
    }

    private static string[] FormatStructurizr(GraphSlice graph)
    {
        var nodesByIsThirdParty = graph.Nodes.ToLookup(node => node.Component.Kind == ComponentKind.ThirdParty);
        var names = graph.Nodes.ToLookup(node => Quote(node.Component.Name), StringComparer.OrdinalIgnoreCase);
        return
        [
            $"workspace {Quote(graph.Name)} {{",
            "  model {",
            $"    system = softwareSystem {Quote(graph.Name)} {{",
            .. nodesByIsThirdParty[false]
                .Select(node =>
                    $"      {GetIdentifier(node)} = container {GetUniqueName(node)} {Quote(DescribeNode(node))} {Quote(node.Component.Technology ?? "")} {FormatTags(node)}"
                ),
            "    }",
            .. nodesByIsThirdParty[true]
                .Select(node =>
                    $"    {GetIdentifier(node)} = softwareSystem {GetUniqueName(node)} {Quote(DescribeNode(node))} {FormatTags(node)}"
                ),
            .. graph.Edges.Select(edge =>
                $"    {GetIdentifier(edge.From)} -> {GetIdentifier(edge.To)} \"{DescribeStrength(edge.Strength)}\""
            ),
            "  }",
            "  views {",
            "    container system {",
            "      include *",
            "      autoLayout lr",
            "    }",
            "    styles {",
            $"      element \"{SinglePointLabel}\" {{",
            "        stroke #b81d35",
            "      }",
            "    }",
            "  }",
            "}",
        ];

        // Structurizr requires unique names, and it expands "${...}" from environment variables.
        string GetUniqueName(GraphNode node) =>
            Quote(names[Quote(node.Component.Name)].Count() > 1 ? node.Key : node.Component.Name);
        static string FormatTags(GraphNode node)
        {
            var singlePointTag = node.IsSinglePoint ? "," + SinglePointLabel : "";
            return $"\"{DisplayText.Describe(node.Component.Kind)}{singlePointTag}\"";
        }
        static string Quote(string text) =>
            $"\"{SafeText.MakeSafe(text).Replace('"', '\'').Replace('\\', '/').Replace("${", "$ {", StringComparison.Ordinal)}\"";
    }

    private static string[] FormatBackstage(GraphSlice graph)
    {
        var system = GraphSlice.CreateKey(graph.Name);
        var dependencies = graph.Edges.ToLookup(
            edge => edge.From,
            edge => $"{GetEntityKind(edge.To).ToLowerInvariant()}:{edge.To.Key}"
        );
        return
        [
            "apiVersion: backstage.io/v1alpha1",
            "kind: System",
            $"metadata: {{ name: \"{system}\" }}",
            "spec: { owner: unknown }",
            .. graph.Nodes.Select(node =>
                $$"""
                    ---
                    apiVersion: backstage.io/v1alpha1
                    kind: {{GetEntityKind(node)}}
                    metadata:
                      name: "{{node.Key}}"
                      title: "{{Escape(node.Component.Name)}}"
                      description: "{{Escape(DescribeNode(node))}}"
                      tags: [{{FormatTags(node)}}]
                    spec:
                      type: {{FormatType(node)}}
                      owner: unknown
                      system: "{{system}}"
                      dependsOn: [{{string.Join(", ", dependencies[node].Select(name => $"\"{name}\""))}}]
                    """.ReplaceLineEndings("\n")
            ),
        ];

        static string FormatTags(GraphNode node) => node.IsSinglePoint ? "single-point-of-failure" : "";
        static string FormatType(GraphNode node) =>
            node.Component.Kind == ComponentKind.Workload
                ? "service\n  lifecycle: production"
                : DisplayText.Describe(node.Component.Kind);
        static string GetEntityKind(GraphNode node) => node.Component.Kind == ComponentKind.Workload ? "Component" : "Resource";
    }
}

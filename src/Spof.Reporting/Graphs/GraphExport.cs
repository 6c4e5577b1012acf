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
    public const int MostMermaidEdges = 200;

    private const string SinglePoint = "single point of failure";

    /// <summary>Exports the graph of a target.</summary>
    /// <param name="assessment">The analysis result.</param>
    /// <param name="target">The target to export.</param>
    /// <param name="format">The output format.</param>
    /// <param name="focus">The IDs of the components to start from; empty for all components.</param>
    /// <param name="depth">The number of edges to follow from those components.</param>
    /// <returns>The text, or null for a Mermaid graph with more than <see cref="MostMermaidEdges"/> edges.</returns>
    public static string? Text(
        Assessment assessment,
        DeploymentTarget target,
        GraphFormat format,
        IReadOnlyCollection<string> focus,
        int depth
    )
    {
        var map = new ComponentMap(target);
        var graph = new GraphSlice(
            assessment,
            target,
            map,
            focus.Count == 0
                ? Enumerable.Range(0, map.Parts.Length)
                : map.Around(focus.Select(map.PositionOf).OfType<int>(), depth)
        );
        return format == GraphFormat.Mermaid && graph.Edges.Length > MostMermaidEdges ? null : Text(graph, format);
    }

    internal static string Text(GraphSlice graph, GraphFormat format)
    {
        string[] lines = format switch
        {
            GraphFormat.Mermaid => Mermaid(graph),
            GraphFormat.Dot => Dot(graph),
            GraphFormat.Json => [GraphJson.Serialize(graph)],
            GraphFormat.GraphMl => GraphMl(graph),
            GraphFormat.Structurizr => Structurizr(graph),
            _ => Backstage(graph),
        };
        return string.Concat(lines.Select(line => line + "\n"));
    }

    private static string What(GraphNode node) => Words.Describe(node.Component) + (node.IsSinglePoint ? ", " + SinglePoint : "");

    private static string Need(Strength strength) =>
        strength switch
        {
            Strength.Hard => "needs",
            Strength.Soft => "runs on without",
            _ => "may need",
        };

    /// <summary>Returns an identifier that has no hyphens and is not a keyword in any of the formats.</summary>
    private static string Identifier(GraphNode node) =>
        "n_" + node.Key.Replace("_", "__", StringComparison.Ordinal).Replace('-', '_');

    /// <summary>Escapes text for a double-quoted DOT or YAML string.</summary>
    private static string Escape(string text) =>
        SafeText.ForXml(text).Replace("\\", @"\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal);

    private static string[] Mermaid(GraphSlice graph)
    {
        return
        [
            "flowchart LR",
            .. graph.Nodes.Select(node =>
                $"  {Identifier(node)}[\"{Label(node.Component.Name)}<br>{Label(What(node))}\"]{(node.IsSinglePoint ? ":::spof" : "")}"
            ),
            .. graph.Edges.Select(edge =>
                $"  {Identifier(edge.From)} {edge.Strength switch { Strength.Hard => "-->", Strength.Soft => "-.->", _ => "-. may need .->" }} {Identifier(edge.To)}"
            ),
            "  classDef spof stroke:#b81d35,stroke-width:3px",
        ];

        // Mermaid parses a label as both HTML and Markdown, so special characters are written as numeric entities.
        static string Label(string text) =>
            string.Concat(
                SafeText
                    .MakeSafe(text)
                    .EnumerateRunes()
                    .Select(c =>
                        !c.IsAscii || char.IsAsciiLetterOrDigit((char)c.Value) || c.Value is ' ' or ',' or '.' or '-'
                            ? $"{c}"
                            : $"#{c.Value};"
                    )
            );
    }

    private static string[] Dot(GraphSlice graph) =>
        [
            $"digraph \"{Escape(graph.Name)}\" {{",
            "  rankdir=LR",
            "  node [shape=box, style=rounded, fontname=\"sans-serif\"]",
            .. graph.Nodes.Select(node =>
                $"  {Identifier(node)} [label=\"{Escape(node.Component.Name)}\\n{Escape(What(node))}\"{(node.IsSinglePoint ? ", color=\"#b81d35\", penwidth=2" : "")}]"
            ),
            .. graph.Edges.Select(edge =>
                $"  {Identifier(edge.From)} -> {Identifier(edge.To)}{edge.Strength switch { Strength.Hard => "", Strength.Soft => " [style=dashed]", _ => " [style=dotted]" }}"
            ),
            "}",
        ];

    private static string[] GraphMl(GraphSlice graph)
    {
        XNamespace space = "http://graphml.graphdrawing.org/xmlns";
        var document = new XElement(
            space + "graphml",
            new[] { "label", "id", "kind", "technology", "instances" }.Select(name => Key(name, "node", "string")),
            Key("singlePoint", "node", "boolean"),
            Key("strength", "edge", "string"),
            new XElement(
                space + "graph",
                new XAttribute("edgedefault", "directed"),
                graph.Nodes.Select(node => new XElement(
                    space + "node",
                    new XAttribute("id", node.Key),
                    Data("label", node.Component.Name),
                    Data("id", node.Component.Id),
                    Data("kind", Words.Describe(node.Component.Kind)),
                    Data("technology", node.Component.Technology ?? ""),
                    Data("instances", $"{node.Component.Instances}"),
                    Data("singlePoint", node.IsSinglePoint ? "true" : "false")
                )),
                graph.Edges.Select(edge => new XElement(
                    space + "edge",
                    new XAttribute("source", edge.From.Key),
                    new XAttribute("target", edge.To.Key),
                    Data("strength", Words.Describe(edge.Strength))
                ))
            )
        );
        return ["""<?xml version="1.0" encoding="utf-8"?>""", document.ToString().ReplaceLineEndings("\n")];

        XElement Key(string name, string owner, string type) =>
            new(
                space + "key",
                new XAttribute("id", name),
                new XAttribute("for", owner),
                new XAttribute("attr.name", name),
                new XAttribute("attr.type", type)
            );
        XElement Data(string key, string value) => new(space + "data", new XAttribute("key", key), SafeText.ForXml(value));
    }

    private static string[] Structurizr(GraphSlice graph)
    {
        var isOutside = graph.Nodes.ToLookup(node => node.Component.Kind == ComponentKind.ThirdParty);
        var names = graph.Nodes.ToLookup(node => Quoted(node.Component.Name), StringComparer.OrdinalIgnoreCase);
        return
        [
            $"workspace {Quoted(graph.Name)} {{",
            "  model {",
            $"    system = softwareSystem {Quoted(graph.Name)} {{",
            .. isOutside[false]
                .Select(node =>
                    $"      {Identifier(node)} = container {Name(node)} {Quoted(What(node))} {Quoted(node.Component.Technology ?? "")} {Tags(node)}"
                ),
            "    }",
            .. isOutside[true]
                .Select(node => $"    {Identifier(node)} = softwareSystem {Name(node)} {Quoted(What(node))} {Tags(node)}"),
            .. graph.Edges.Select(edge => $"    {Identifier(edge.From)} -> {Identifier(edge.To)} \"{Need(edge.Strength)}\""),
            "  }",
            "  views {",
            "    container system {",
            "      include *",
            "      autoLayout lr",
            "    }",
            "    styles {",
            $"      element \"{SinglePoint}\" {{",
            "        stroke #b81d35",
            "      }",
            "    }",
            "  }",
            "}",
        ];

        // Structurizr requires unique names, and it expands "${...}" from environment variables.
        string Name(GraphNode node) => Quoted(names[Quoted(node.Component.Name)].Count() > 1 ? node.Key : node.Component.Name);
        static string Tags(GraphNode node) =>
            $"\"{Words.Describe(node.Component.Kind)}{(node.IsSinglePoint ? "," + SinglePoint : "")}\"";
        static string Quoted(string text) =>
            $"\"{SafeText.MakeSafe(text).Replace('"', '\'').Replace('\\', '/').Replace("${", "$ {", StringComparison.Ordinal)}\"";
    }

    private static string[] Backstage(GraphSlice graph)
    {
        var system = GraphSlice.KeyOf(graph.Name);
        var needs = graph.Edges.ToLookup(edge => edge.From, edge => $"{KindOf(edge.To).ToLowerInvariant()}:{edge.To.Key}");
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
                    kind: {{KindOf(node)}}
                    metadata:
                      name: "{{node.Key}}"
                      title: "{{Escape(node.Component.Name)}}"
                      description: "{{Escape(What(node))}}"
                      tags: [{{FormatTags(node)}}]
                    spec:
                      type: {{FormatType(node)}}
                      owner: unknown
                      system: "{{system}}"
                      dependsOn: [{{string.Join(", ", needs[node].Select(name => $"\"{name}\""))}}]
                    """.ReplaceLineEndings("\n")
            ),
        ];

        static string FormatTags(GraphNode node) => node.IsSinglePoint ? "single-point-of-failure" : "";
        static string FormatType(GraphNode node) =>
            node.Component.Kind == ComponentKind.Workload
                ? "service\n  lifecycle: production"
                : Words.Describe(node.Component.Kind);
        static string KindOf(GraphNode node) => node.Component.Kind == ComponentKind.Workload ? "Component" : "Resource";
    }
}

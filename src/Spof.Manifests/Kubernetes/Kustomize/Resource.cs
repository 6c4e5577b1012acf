using System.Text.RegularExpressions;
using Spof.Manifests.Templates;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Kustomize;

/// <summary>An object while kustomizations change it.</summary>
internal sealed partial class Resource(Value node)
{
    public Value Node { get; set; } = node;

    public string Kind => Node.ObjectKind;

    /// <summary>What it was called before; it is still found so.</summary>
    public List<(string Name, string Namespace)> Earlier { get; } = [];

    /// <summary>True for what a generator made, whose name ends with a hash of its content.</summary>
    public bool NeedsHash { get; set; }

    private IEnumerable<(string Name, string Namespace)> Ids => Earlier.Append((Node.Name, Node.Namespace));

    /// <summary>Sets its name or its namespace.</summary>
    public void Rename(string field, string text)
    {
        Earlier.Add((Node.Name, Node.Namespace));
        Node.Section("metadata").Entries[field] = Node["metadata"][field] with { Data = text };
    }

    public bool IsOrWasCalled(string? name) => Ids.Any(id => id.Name == name);

    /// <summary>True for the object that a patch or a generator means by its own kind, name and namespace.</summary>
    public bool IsMeantBy(Value other) =>
        Kind == other.ObjectKind
        && Ids.Any(id => id.Name == other.Name && (id.Namespace == other.Namespace || KindCatalog.IsClusterWide(Kind)));

    /// <summary>The texts of a selector are patterns for the whole name.</summary>
    /// <exception cref="EvaluationException">One is no pattern.</exception>
    public bool IsSelectedBy(Value selector) =>
        Fits(selector["kind"], Kind)
        && Fits(selector["group"], Node.Group)
        && Fits(selector["version"], (Node["apiVersion"].Text ?? "").Split('/')[^1])
        && Ids.Any(id => Fits(selector["name"], id.Name))
        && Ids.Any(id => Fits(selector["namespace"], id.Namespace))
        && Carries(selector["labelSelector"], Node["metadata"]["labels"])
        && Carries(selector["annotationSelector"], Node["metadata"]["annotations"]);

    private static bool Fits(Value pattern, string text) =>
        pattern.Text is not { Length: > 0 } wanted
        || wanted == text
        || (!wanted.All(c => char.IsLetterOrDigit(c) || c == '-') && GoRegex.Parse($"^(?:{wanted})$").IsMatch(text));

    private static bool Carries(Value selector, Value labels) =>
        selector.Text is not { } text
        || Requirement()
            .Matches(text)
            .All(term =>
            {
                var (value, operation) = (labels[term.Groups[2].Value].Text, term.Groups[3].Value);
                return operation.Length == 0
                    ? value is null == term.Groups[1].Success
                    : term.Groups[4].Value.Trim('(', ')').Split(',', StringSplitOptions.TrimEntries).Contains(value)
                        == operation is not ("!=" or "notin");
            });

    [GeneratedRegex(@"(!)?([\w./-]+)\s*(?:(==?|!=|in\b|notin\b)\s*(\([^()]*\)|[\w.-]*))?")]
    private static partial Regex Requirement();
}

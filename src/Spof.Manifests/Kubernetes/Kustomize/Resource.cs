using System.Text.RegularExpressions;
using Spof.Manifests.Templates;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Kustomize;

/// <summary>An object while kustomizations change it.</summary>
/// <param name="node">The object.</param>
/// <param name="budget">Pays each time the object is examined or renamed.</param>
internal sealed partial class Resource(Value node, Budget budget)
{
    private const int VisitsAStep = 8;

    /// <summary>Kubernetes allows 253 for most kinds. The rest of the scan copies a name into many ids and messages.</summary>
    private const int MaxNameLength = 1000;

    public Value Node { get; set; } = node;

    public string Kind => Node.ObjectKind;

    /// <summary>What it was called before; it is still found so.</summary>
    public List<(string Name, string Namespace)> Earlier { get; } = [];

    /// <summary>True for what a generator made, whose name ends with a hash of its content.</summary>
    public bool NeedsHash { get; set; }

    /// <summary>Returns the earlier names and namespaces, and then the current ones. The caller's pass over them is paid.</summary>
    public IEnumerable<(string Name, string Namespace)> ListIds()
    {
        budget.Spend(1 + Earlier.Count);
        return Earlier.Append((Node.Name, Node.Namespace));
    }

    /// <summary>Calls <see cref="Fields.VisitMaps"/> for a part of the object, and pays for the values that it passes.</summary>
    public void VisitMaps(Value part, Action<string, Value> visit) =>
        budget.Spend(1 + (Fields.VisitMaps(part, visit) / VisitsAStep));

    /// <summary>Sets its name or its namespace.</summary>
    public void Rename(string field, string text)
    {
        if (text.Length > MaxNameLength)
        {
            throw new EvaluationException($"a name is longer than {MaxNameLength} characters");
        }

        budget.Spend((2 * Budget.StepsOfValue) + (text.Length / Budget.CharactersAStep));
        Earlier.Add((Node.Name, Node.Namespace));
        Node.Section("metadata").Entries[field] = Node["metadata"][field] with { Data = text };
    }

    public bool IsOrWasCalled(string? name) => ListIds().Any(id => id.Name == name);

    /// <summary>True for the object that a patch or a generator means by its own kind, name and namespace.</summary>
    public bool IsMeantBy(Value other) =>
        Kind == other.ObjectKind
        && ListIds().Any(id => id.Name == other.Name && (id.Namespace == other.Namespace || KindCatalog.IsClusterWide(Kind)));

    /// <summary>The texts of a selector are patterns for the whole name.</summary>
    /// <exception cref="EvaluationException">One is no pattern.</exception>
    public bool IsSelectedBy(Value selector) =>
        Fits(selector["kind"], Kind)
        && Fits(selector["group"], Node.Group)
        && Fits(selector["version"], (Node["apiVersion"].Text ?? "").Split('/')[^1])
        && ListIds().Any(id => Fits(selector["name"], id.Name))
        && ListIds().Any(id => Fits(selector["namespace"], id.Namespace))
        && Carries(selector["labelSelector"], Node["metadata"]["labels"])
        && Carries(selector["annotationSelector"], Node["metadata"]["annotations"]);

    private bool Fits(Value pattern, string text) =>
        budget.Walk(pattern).Text is not { Length: > 0 } wanted
        || wanted == text
        || (
            !wanted.All(c => char.IsLetterOrDigit(c) || c == '-')
            && GoRegex.Prepare($"^(?:{wanted})$", text, budget).IsMatch(text)
        );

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

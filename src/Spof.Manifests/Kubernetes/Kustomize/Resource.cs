using System.Text.RegularExpressions;
using Spof.Manifests.Templates;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Kustomize;

/// <summary>Represents a Kubernetes object that kustomizations are transforming.</summary>
/// <param name="node">The object.</param>
/// <param name="budget">The work budget that is charged each time the object is examined or renamed.</param>
internal sealed partial class Resource(Value node, Budget budget)
{
    private const int VisitsAStep = 8;

    /// <summary>Limits names, which the scan copies into many IDs and messages. Kubernetes allows 253 for most kinds.</summary>
    private const int MaxNameLength = 1000;

    public Value Node { get; set; } = node;

    public string Kind => Node.ObjectKind;

    /// <summary>Gets the previous names and namespaces, by which the object can still be selected.</summary>
    public List<(string Name, string Namespace)> Earlier { get; } = [];

    /// <summary>Gets or sets whether the object is generated and its name must end with a hash of its content.</summary>
    public bool NeedsHash { get; set; }

    /// <summary>Returns the previous IDs and then the current one, and charges the budget for enumerating them.</summary>
    public IEnumerable<(string Name, string Namespace)> ListIds()
    {
        budget.Spend(1 + Earlier.Count);
        return Earlier.Append((Node.Name, Node.Namespace));
    }

    /// <summary>Calls <see cref="Fields.VisitMaps"/> on part of the object and charges the budget for the traversal.</summary>
    public void VisitMaps(Value part, Action<string, Value> visit) =>
        budget.Spend(1 + (Fields.VisitMaps(part, visit) / VisitsAStep));

    /// <summary>Sets the name or the namespace and records the previous one.</summary>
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

    /// <summary>Returns whether a patch or generated object targets this one by its kind, name and namespace.</summary>
    public bool IsMeantBy(Value other) =>
        Kind == other.ObjectKind
        && ListIds().Any(id => id.Name == other.Name && (id.Namespace == other.Namespace || KindCatalog.IsClusterWide(Kind)));

    /// <summary>Returns whether a selector matches. Its values are regular expressions that must match the whole text.</summary>
    /// <exception cref="EvaluationException">A value is not a valid regular expression.</exception>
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
                if (operation.Length == 0)
                {
                    var requiresAbsence = term.Groups[1].Success;
                    return (value is null) == requiresAbsence;
                }

                var isListed = term.Groups[4].Value.Trim('(', ')').Split(',', StringSplitOptions.TrimEntries).Contains(value);
                return operation is "!=" or "notin" ? !isListed : isListed;
            });

    [GeneratedRegex(@"(!)?([\w./-]+)\s*(?:(==?|!=|in\b|notin\b)\s*(\([^()]*\)|[\w.-]*))?")]
    private static partial Regex Requirement();
}

using System.Text.RegularExpressions;
using Spof.Manifests.Templates;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Kustomize;

/// <summary>Represents a Kubernetes object that kustomizations are transforming.</summary>
/// <param name="node">The object.</param>
/// <param name="budget">The work budget that is charged each time the object is examined or renamed.</param>
internal sealed partial class KustomizeResource(Value node, EvaluationBudget budget)
{
    private const int VisitsPerBudgetStep = 8;

    /// <summary>Limits names, which the scan copies into many IDs and messages. Kubernetes allows 253 for most kinds.</summary>
    private const int MaxNameLength = 1000;

    public Value Node { get; set; } = node;

    public string Kind => Node.ObjectKind;

    /// <summary>Gets the previous names and namespaces, by which the object can still be selected.</summary>
    public List<(string Name, string Namespace)> PreviousIds { get; } = [];

    /// <summary>Gets or sets whether the object is generated and its name must end with a hash of its content.</summary>
    public bool IsHashSuffixRequired { get; set; }

    /// <summary>Returns the previous IDs and then the current one, and charges the budget for enumerating them.</summary>
    public IEnumerable<(string Name, string Namespace)> ListIds()
    {
        budget.Spend(1 + PreviousIds.Count);
        return PreviousIds.Append((Node.Name, Node.Namespace));
    }

    /// <summary>Calls <see cref="FieldPaths.VisitMaps"/> on part of the object and charges the budget for the traversal.</summary>
    public void VisitMaps(Value part, Action<string, Value> visit) =>
        budget.Spend(1 + (FieldPaths.VisitMaps(part, visit) / VisitsPerBudgetStep));

    /// <summary>Sets the name or the namespace and records the previous one.</summary>
    public void Rename(string field, string text)
    {
        if (text.Length > MaxNameLength)
        {
            throw new EvaluationException($"a name is longer than {MaxNameLength} characters");
        }

        budget.Spend((2 * EvaluationBudget.StepsPerValue) + (text.Length / EvaluationBudget.CharactersPerStep));
        PreviousIds.Add((Node.Name, Node.Namespace));
        Node.GetOrCreateMap("metadata").Entries[field] = Node["metadata"][field] with { Data = text };
    }

    public bool HasCurrentOrPreviousName(string? name) => ListIds().Any(id => id.Name == name);

    /// <summary>Returns whether a patch or generated object targets this one by its kind, name and namespace.</summary>
    public bool IsTargetOf(Value other) =>
        Kind == other.ObjectKind
        && ListIds()
            .Any(id => id.Name == other.Name && (id.Namespace == other.Namespace || KubernetesKindCatalog.IsClusterScoped(Kind)));

    /// <summary>Returns whether a selector matches. Its values are regular expressions that must match the whole text.</summary>
    /// <exception cref="EvaluationException">A value is not a valid regular expression.</exception>
    public bool IsSelectedBy(Value selector) =>
        MatchesPattern(selector["kind"], Kind)
        && MatchesPattern(selector["group"], Node.Group)
        && MatchesPattern(selector["version"], (Node["apiVersion"].Text ?? "").Split('/')[^1])
        && ListIds().Any(id => MatchesPattern(selector["name"], id.Name))
        && ListIds().Any(id => MatchesPattern(selector["namespace"], id.Namespace))
        && MatchesLabelSelector(selector["labelSelector"], Node["metadata"]["labels"])
        && MatchesLabelSelector(selector["annotationSelector"], Node["metadata"]["annotations"]);

    private bool MatchesPattern(Value pattern, string text)
    {
        var patternText = budget.SpendOnTraversal(pattern).Text;
        if (string.IsNullOrEmpty(patternText) || patternText == text)
        {
            return true;
        }

        var isLiteral = patternText.All(c => char.IsLetterOrDigit(c) || c == '-');
        return !isLiteral && GoRegex.ParseAndCharge($"^(?:{patternText})$", text, budget).IsMatch(text);
    }

    private static bool MatchesLabelSelector(Value selector, Value labels) =>
        selector.Text is not { } text
        || LabelRequirementRegex()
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

    /// <summary>Matches one label requirement. The groups are 1: negation (!), 2: key, 3: operator, 4: value or list.</summary>
    [GeneratedRegex(@"(!)?([\w./-]+)\s*(?:(==?|!=|in\b|notin\b)\s*(\([^()]*\)|[\w.-]*))?")]
    private static partial Regex LabelRequirementRegex();
}

using System.Runtime.CompilerServices;

namespace Spof.Model;

/// <summary>A component or failure domain with the names by which users can refer to it.</summary>
/// <param name="Id">The logical id.</param>
/// <param name="Name">The short name.</param>
/// <param name="Aliases">The other ids of the same node.</param>
public sealed record NamedNode(string Id, string Name, ImmutableArray<string> Aliases)
{
    private static readonly ConditionalWeakTable<DeploymentTarget, Dictionary<string, string>> UniqueNamesByTarget = [];

    /// <summary>The product that reports may add to the name; null if there is none.</summary>
    public string? Product { get; init; }

    public static NamedNode FromComponent(Component component) =>
        new(component.Id, component.Name, component.Aliases) { Product = component.Technology };

    public static NamedNode FromDomain(FailureDomain domain) => new(domain.Id, domain.Name, []);

    /// <summary>Returns the name of a component or domain, or its id if another one in the target has the same name.</summary>
    public static string GetUniqueName(DeploymentTarget target, string id) =>
        UniqueNamesByTarget.GetValue(target, FindUniqueNames).GetValueOrDefault(id, id);

    /// <summary>Returns all components and failure domains of a target.</summary>
    public static IEnumerable<NamedNode> GetAllInTarget(DeploymentTarget target) =>
        target.Components.Select(FromComponent).Concat(target.Domains.Select(FromDomain));

    internal IEnumerable<string> Ids => Aliases.Prepend(Id);

    private static Dictionary<string, string> FindUniqueNames(DeploymentTarget target) =>
        GetAllInTarget(target)
            .DistinctBy(node => node.Id)
            .GroupBy(node => node.Name)
            .Where(namesakes => namesakes.Count() == 1)
            .ToDictionary(namesakes => namesakes.First().Id, namesakes => namesakes.Key);
}

/// <summary>Resolves the node names that users write on the command line and in settings.</summary>
public static class NodeNameResolver
{
    /// <summary>
    /// Returns the ids of the nodes that the text refers to. It tries ids and aliases, then names, then id or alias suffixes
    /// after a slash or colon, then the forms of a name in reports. More than one result means that the text is ambiguous.
    /// </summary>
    public static ImmutableArray<string> FindMatchingIds(IReadOnlyCollection<NamedNode> nodes, string text)
    {
        var found = nodes.Where(n => n.Ids.Contains(text, StringComparer.Ordinal)).ToArray();
        if (found.Length == 0)
        {
            found = [.. nodes.Where(n => n.Name == text)];
        }

        if (found.Length == 0)
        {
            found = [.. nodes.Where(n => n.Ids.Any(id => EndsWithSegments(id, text)))];
        }

        if (found.Length == 0)
        {
            found = [.. nodes.Where(n => IsDisplayName(n, text))];
        }

        return [.. found.Select(n => n.Id).Distinct().Order(StringComparer.Ordinal)];
    }

    /// <summary>Returns the ids of the nodes whose names resemble the last segment of the text, best match first.</summary>
    public static ImmutableArray<string> FindSimilar(IEnumerable<NamedNode> nodes, string text, int maxResults = 3)
    {
        var searchTerm = new NodeId(text.TrimEnd('*').TrimEnd('/', ':')).Name.ToLowerInvariant();
        if (searchTerm.Length == 0)
        {
            return [];
        }

        var maxDistance = Math.Max(1, searchTerm.Length / 4);
        var candidates = nodes.Select(n => (n.Id, Distance: GetSmallestNameDistance(n, searchTerm)));
        var ranked = candidates
            .Where(n => n.Distance <= maxDistance)
            .OrderBy(n => n.Distance)
            .ThenBy(n => n.Id, StringComparer.Ordinal);
        return [.. ranked.Select(n => n.Id).Distinct().Take(maxResults)];
    }

    /// <summary>
    /// Formats a suggestion, such as "; did you mean 'k8s:shop/StatefulSet/orders-db'?"; empty if there is none.
    /// </summary>
    public static string FormatSuggestion(IEnumerable<NamedNode> nodes, string text) => FormatSuggestion([.. nodes], [text]);

    /// <summary>
    /// Formats one suggestion for several texts, such as "; did you mean 'host:api.stripe.com', and 'host:api.adyen.com'?".
    /// </summary>
    public static string FormatSuggestion(IReadOnlyCollection<NamedNode> nodes, IEnumerable<string> texts)
    {
        var suggestionPerText = texts.Select(text => string.Join(" or ", FindSimilar(nodes, text).Select(id => $"'{id}'")));
        var suggestions = suggestionPerText.Where(suggestion => suggestion.Length > 0).ToArray();
        return suggestions.Length == 0 ? "" : $"; did you mean {string.Join(", and ", suggestions)}?";
    }

    private static int GetSmallestNameDistance(NamedNode node, string searchTerm)
    {
        var names = node.Ids.Select(id => new NodeId(id).Name).Append(node.Name);
        return names.Min(name => GetNameDistance(name.ToLowerInvariant(), searchTerm));
    }

    /// <summary>Returns the edit distance, except that a longer name that contains the search term has distance 1.</summary>
    private static int GetNameDistance(string name, string searchTerm) =>
        name.Contains(searchTerm, StringComparison.Ordinal)
            ? Math.Min(1, name.Length - searchTerm.Length)
            : EditDistance.Compute(name, searchTerm);

    /// <summary>Returns true for a name to which a report has added the product, or of which it has omitted parts.</summary>
    private static bool IsDisplayName(NamedNode node, string text)
    {
        var parts = SplitName(text);
        var ownParts = SplitName(node.Name);
        var isProjectSuffix =
            text.Contains('.') && char.IsUpper(text[0]) && node.Name.EndsWith("." + text, StringComparison.Ordinal);
        var isShortened = ownParts.Length > 1 && parts.FirstOrDefault() == ownParts[0] && !parts.Except(ownParts).Any();
        var hasProduct = parts.Length > 1 && parts.Contains(node.Product) && parts.Except([node.Product]).SequenceEqual(ownParts);
        return isProjectSuffix || isShortened || hasProduct;

        static string[] SplitName(string name) =>
            name.Split(['(', ')', ':'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
    }

    private static bool EndsWithSegments(string id, string text) =>
        id.Length > text.Length && id.EndsWith(text, StringComparison.Ordinal) && (id[^(text.Length + 1)] is '/' or ':');
}

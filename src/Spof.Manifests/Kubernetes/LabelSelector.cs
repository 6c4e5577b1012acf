namespace Spof.Manifests.Kubernetes;

/// <summary>Evaluates Kubernetes label selectors. A null selector matches nothing and an empty one matches everything.</summary>
internal static class LabelSelector
{
    /// <summary>Determines whether labels satisfy a selector's <c>matchLabels</c> and <c>matchExpressions</c>.</summary>
    public static bool Matches(YamlNode? selector, YamlNode? labels) => Matches(selector, key => labels?[key]?.Text);

    /// <summary>Determines whether the labels that a lookup function provides satisfy a selector.</summary>
    /// <param name="selector">The selector.</param>
    /// <param name="getLabelValue">Returns the value of a label, or null if it is not set.</param>
    public static bool Matches(YamlNode? selector, Func<string, string?> getLabelValue)
    {
        if (selector is not YamlMapping)
        {
            return false;
        }

        foreach (var requirement in selector["matchLabels"]?.Entries ?? [])
        {
            if (!string.Equals(getLabelValue(requirement.Key), requirement.Value.Text, StringComparison.Ordinal))
            {
                return false;
            }
        }

        return (selector["matchExpressions"]?.Items ?? []).All(expression => MatchesExpression(expression, getLabelValue));
    }

    /// <summary>Determines whether a selector has no requirements and therefore matches everything.</summary>
    public static bool IsEmpty(YamlNode? selector) =>
        selector?["matchLabels"]?.Entries is not { Count: > 0 } && selector?["matchExpressions"]?.Items is not { Count: > 0 };

    /// <summary>Determines whether a selector requires some label to be present, as opposed to only excluding labels.</summary>
    public static bool RequiresLabel(YamlNode? selector) =>
        selector?["matchLabels"]?.Entries is { Count: > 0 }
        || (selector?["matchExpressions"]?.Items ?? []).Any(e => e["operator"]?.Text is "In" or "Exists");

    /// <summary>Determines whether labels contain all pairs of a Service-style selector. An empty one matches nothing.</summary>
    public static bool MatchesMap(IReadOnlyList<YamlEntry> selector, YamlNode? labels) =>
        selector.Count > 0
        && selector.All(pair => string.Equals(labels?[pair.Key]?.Text, pair.Value.Text, StringComparison.Ordinal));

    private static bool MatchesExpression(YamlNode expression, Func<string, string?> getLabelValue)
    {
        var value = expression["key"]?.Text is { } key ? getLabelValue(key) : null;
        var values = expression["values"]?.Items ?? [];
        return expression["operator"]?.Text switch
        {
            "In" => value is not null && values.Any(v => v.Text == value),
            "NotIn" => value is null || values.All(v => v.Text != value),
            "Exists" => value is not null,
            "DoesNotExist" => value is null,
            _ => false,
        };
    }
}

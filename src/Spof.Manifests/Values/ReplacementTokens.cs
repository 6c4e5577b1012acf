using System.Text.RegularExpressions;

namespace Spof.Manifests.Values;

/// <summary>
/// Recognizes the tokens that a pipeline replaces before it deploys a file: <c>#{Name}#</c>, <c>#{Name}</c>, <c>__Name__</c>,
/// <c>${Name}</c>, <c>$(Name)</c> and <c>{{Name}}</c>.
/// </summary>
internal static partial class ReplacementTokens
{
    /// <summary>Rewrites each token that YAML would read as a comment, as in <c>replicas: #{Count}#</c>.</summary>
    public static string ProtectFromYamlComments(string text) =>
        text.Contains("#{", StringComparison.Ordinal) ? CommentLikeTokenRegex().Replace(text, "$$(${name})") : text;

    /// <summary>Rewrites each <c>{{Name}}</c> as <c>$(Name)</c>. Returns null if the text has none, or also other template markup.</summary>
    public static string? ReplaceDoubleBraces(string text)
    {
        if (!text.Contains("{{", StringComparison.Ordinal) || text.Contains("{%", StringComparison.Ordinal))
        {
            return null;
        }

        var replaced = DoubleBraceTokenRegex().Replace(text, "$$(${name})");
        return replaced.Contains("{{", StringComparison.Ordinal) ? null : replaced;
    }

    /// <summary>Returns the name of the token if the text consists of exactly one token; otherwise null.</summary>
    public static string? FindName(string? text)
    {
        if (text is not ['#' or '$' or '_', ..] or UnknownValueInfo.PlaceholderText)
        {
            return null;
        }

        var match = TokenRegex().Match(text);
        return match.Length == text.Length ? match.Groups["name"].Value : null;
    }

    /// <summary>Returns the reason why a text that consists of one token is unknown, or null for any other text.</summary>
    public static string? DescribeUnknown(string? text) =>
        FindName(text) is { } name ? $"the pipeline sets '{Spof.Shared.Redaction.RedactText(name)}'" : null;

    /// <summary>Rewrites tokens as <c>${Name}</c>, the form that address parsers recognize as a placeholder.</summary>
    /// <param name="text">The text that may contain tokens.</param>
    /// <param name="isVariable">Returns true for a name that refers to something else, and is left as it is.</param>
    public static string ToPlaceholders(string text, Func<string, bool> isVariable) =>
        TokenRegex()
            .Replace(text, token => FindName(token.Value) is not { } name || isVariable(name) ? token.Value : $"${{{name}}}");

    /// <summary>Rewrites <c>${Name}</c> as <c>$(Name)</c>, for text in which braces have a meaning of their own.</summary>
    public static string ToParentheses(string text) =>
        TokenRegex().Replace(text, token => token.Value[0] == '$' ? $"$({token.Groups["name"]})" : token.Value);

    /// <summary>Returns a copy of a value in which each scalar that consists of one token is unknown.</summary>
    public static Value MarkUnknown(Value value) =>
        value.Copy(scalar =>
            DescribeUnknown(scalar.Data as string) is { } reason ? scalar.WithUnknownReason(new(reason)) : scalar
        );

    [GeneratedRegex(@"(?<=[:-][ \t]{1,40})#\{(?<name>[\w.:-]{1,100})\}#?")]
    private static partial Regex CommentLikeTokenRegex();

    [GeneratedRegex(@"\$?\{\{ *(?<name>[A-Za-z_][\w.-]{0,99}) *\}\}")]
    private static partial Regex DoubleBraceTokenRegex();

    [GeneratedRegex(
        @"#\{(?<name>[\w.:-]{1,100})\}#?|\$\{(?<name>[\w.-]{1,100})\}|\$\((?<name>[\w.-]{1,100})\)|(?<!\w)__(?<name>[A-Za-z][\w.-]{0,100}?)__(?!\w)"
    )]
    private static partial Regex TokenRegex();
}

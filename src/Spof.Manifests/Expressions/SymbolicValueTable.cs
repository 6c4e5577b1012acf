using System.Text.RegularExpressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Expressions;

/// <summary>Describes a value that is not known until deployment, or a masked secret.</summary>
/// <param name="Label">The display name, or an empty string if the value has none.</param>
/// <param name="Reason">The reason why the value is unknown.</param>
/// <param name="ResourceKey">The key of the resource if the value is one of its attributes; otherwise, null.</param>
internal sealed record SymbolicValue(string Label, string Reason, string? ResourceKey = null)
{
    /// <summary>The real string if the value is a secret, or null if it is unknown. See <see cref="SecretMasker"/>.</summary>
    public string? Secret { get; init; }
}

/// <summary>
/// Assigns each unknown value a placeholder, which is one character from the Unicode private use planes. Placeholders survive
/// formatting, concatenation and encoding. A composed connection string therefore still identifies its database, and two names
/// built from the same unknown value compare equal.
/// </summary>
internal sealed partial class SymbolicValueTable
{
    public const string PlaceholderPattern = @"[\uDB80-\uDBFF][\uDC00-\uDFFF]";

    private const int FirstPlaceholderCodePoint = 0xF0000;
    private const int MaxPlaceholders = 0x1FFFE;

    private readonly List<SymbolicValue> _symbols = [];
    private readonly Dictionary<string, Value> _byIdentity = [];

    /// <summary>Whether any placeholder represents a secret.</summary>
    public bool HasSecrets { get; private set; }

    /// <summary>The strings that <see cref="SecretMasker.RegisterSecretSettings"/> recorded, across all deployments.</summary>
    public HashSet<string> SecretSettings { get; } = [];

    public static bool ContainsPlaceholder(string? text) => text.AsSpan().ContainsAnyInRange('\uDB80', '\uDBFF');

    /// <summary>Returns true for a text that is one placeholder, which is a surrogate pair.</summary>
    public static bool IsOnePlaceholder(string? text) => text?.Length == 2 && ContainsPlaceholder(text);

    /// <summary>Returns the unknown value for an identity. Equal identities return the same value.</summary>
    public Value GetOrCreateUnknown(string identity, string reason, string label = "") =>
        GetOrAddValue(identity, new(label, reason));

    /// <summary>Returns the unknown value of a resource attribute that is assigned during deployment.</summary>
    public Value GetResourceAttribute(string resource, string attribute, string reason = "it is known only after deployment") =>
        GetOrAddValue($"{resource} {attribute}", new(attribute, reason, resource));

    /// <summary>Returns the unknown value of an attribute or item of another unknown value.</summary>
    public Value GetUnknownMember(Value unknown, string? key)
    {
        var symbol = GetSingleSymbol(unknown);
        if (symbol is { ResourceKey: { } resource })
        {
            return GetResourceAttribute(resource, key ?? "", symbol.Reason);
        }

        var reason = unknown.Unknown!.Reason;
        var member = GetOrCreateUnknown($"{unknown.Text}.{key} {reason}", reason, symbol?.Label ?? "");
        return member with { At = unknown.At };
    }

    /// <summary>Returns the symbol if a value consists of exactly one placeholder that is not a secret; otherwise, null.</summary>
    public SymbolicValue? GetSingleSymbol(Value value) =>
        value.Data is string { Length: 2 } text ? FindSymbols(text).FirstOrDefault(symbol => symbol.Secret is null) : null;

    public IEnumerable<SymbolicValue> FindSymbols(string? text) =>
        ContainsPlaceholder(text) ? PlaceholderRegex().Matches(text!).Select(GetSymbol) : [];

    public string ReplacePlaceholders(string text, Func<SymbolicValue, string> getReplacement) =>
        ContainsPlaceholder(text) ? PlaceholderRegex().Replace(text, mark => getReplacement(GetSymbol(mark))) : text;

    /// <summary>Returns the scalar, flagged as unknown if and only if it contains the placeholder of an unknown.</summary>
    public Value InferUnknownFromPlaceholders(Value scalar) =>
        scalar with
        {
            Unknown = FindSymbols(scalar.Text).FirstOrDefault(s => s.Secret is null) is { } symbol ? new(symbol.Reason) : null,
        };

    /// <summary>Returns the placeholder for a secret. Equal strings have the same placeholder.</summary>
    public string GetSecretPlaceholder(string text)
    {
        HasSecrets = true;
        return GetOrAddValue("\0" + text, new("", "it is sensitive") { Secret = text }).AsString;
    }

    /// <summary>Replaces the placeholders of secrets with their real strings and keeps those of unknowns.</summary>
    public string ExpandSecrets(string text) => PlaceholderRegex().Replace(text, mark => GetSymbol(mark).Secret ?? mark.Value);

    /// <summary>Replaces each run of literal text between placeholders with the placeholder of a secret.</summary>
    public string MaskLiteralParts(string text) => LiteralPartRegex().Replace(text, part => GetSecretPlaceholder(part.Value));

    /// <summary>Formats a name for display by removing its unknown and secret parts.</summary>
    public string GetDisplayName(string? text)
    {
        var literalText = PlaceholderRegex().Replace(text ?? "", "");
        return literalText == text
            ? literalText
            : literalText.Replace("--", "-", StringComparison.Ordinal).Trim('-', '_', '.', ':', ' ');
    }

    /// <summary>Matches a placeholder, including one whose surrogate pair was split by truncation.</summary>
    [GeneratedRegex(PlaceholderPattern + "?")]
    private static partial Regex PlaceholderRegex();

    [GeneratedRegex(@"(?:[^\uD800-\uDFFF]|[\uD800-\uDB7F][\uDC00-\uDFFF])+")]
    private static partial Regex LiteralPartRegex();

    private SymbolicValue GetSymbol(Match placeholder)
    {
        var isCompleteSurrogatePair = placeholder.Length == 2;
        var symbol = isCompleteSurrogatePair
            ? _symbols.ElementAtOrDefault(char.ConvertToUtf32(placeholder.Value, 0) - FirstPlaceholderCodePoint)
            : null;
        return symbol ?? new(Label: "", "a part of it is unknown");
    }

    private Value GetOrAddValue(string identity, SymbolicValue symbol)
    {
        if (!_byIdentity.TryGetValue(identity, out var value))
        {
            var placeholder =
                _symbols.Count < MaxPlaceholders
                    ? char.ConvertFromUtf32(FirstPlaceholderCodePoint + _symbols.Count)
                    : throw new EvaluationException("the number of unknown values exceeds the limit");
            _byIdentity[identity] = value = new(placeholder) { Unknown = new(symbol.Reason) };
            _symbols.Add(symbol);
        }

        return value;
    }
}

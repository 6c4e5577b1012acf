using System.Text.RegularExpressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Expressions;

/// <summary>Describes a value that is not known until deployment, or a masked secret.</summary>
/// <param name="Label">The display name, or an empty string if the value has none.</param>
/// <param name="Reason">The reason why the value is unknown.</param>
/// <param name="Resource">The key of the resource if the value is one of its attributes; otherwise, null.</param>
internal sealed record Symbol(string Label, string Reason, string? Resource = null)
{
    /// <summary>The real string if the value is a secret, or null if it is unknown. See <see cref="Secrets"/>.</summary>
    public string? Secret { get; init; }
}

/// <summary>
/// Assigns each unknown value a placeholder, which is one character from the Unicode private use planes. Placeholders survive
/// formatting, concatenation and encoding. A composed connection string therefore still identifies its database, and two names
/// built from the same unknown value compare equal.
/// </summary>
internal sealed partial class Symbols
{
    public const string MarkPattern = @"[\uDB80-\uDBFF][\uDC00-\uDFFF]";

    private const int First = 0xF0000;
    private const int Most = 0x1FFFE;

    private readonly List<Symbol> _all = [];
    private readonly Dictionary<string, Value> _byIdentity = [];

    /// <summary>Whether any placeholder represents a secret.</summary>
    public bool HasSecrets { get; private set; }

    /// <summary>The strings that <see cref="Secrets.HideInSettings"/> recorded, across all deployments.</summary>
    public HashSet<string> SecretSettings { get; } = [];

    public static bool HasMark(string? text) => text.AsSpan().ContainsAnyInRange('\uDB80', '\uDBFF');

    /// <summary>Returns the unknown value for an identity. Equal identities return the same value.</summary>
    public Value Unknown(string identity, string reason, string label = "") => ValueOf(identity, new(label, reason));

    /// <summary>Returns the unknown value of a resource attribute that is assigned during deployment.</summary>
    public Value Reference(string resource, string attribute, string reason = "it is known only after deployment") =>
        ValueOf($"{resource} {attribute}", new(attribute, reason, resource));

    /// <summary>Returns the unknown value of an attribute or item of another unknown value.</summary>
    public Value Below(Value unknown, string? key) =>
        Only(unknown) is { Resource: { } resource } symbol
            ? Reference(resource, key ?? "", symbol.Reason)
            : Unknown($"{unknown.Text}.{key} {unknown.Unknown!.Reason}", unknown.Unknown.Reason, Only(unknown)?.Label ?? "") with
            {
                At = unknown.At,
            };

    /// <summary>Returns the symbol if a value is exactly one placeholder of an unknown; otherwise, null.</summary>
    public Symbol? Only(Value value) =>
        value.Data is string { Length: 2 } text ? In(text).FirstOrDefault(symbol => symbol.Secret is null) : null;

    public IEnumerable<Symbol> In(string? text) => HasMark(text) ? Mark().Matches(text!).Select(SymbolOf) : [];

    public string Replace(string text, Func<Symbol, string> by) =>
        HasMark(text) ? Mark().Replace(text, mark => by(SymbolOf(mark))) : text;

    /// <summary>Returns the scalar, flagged as unknown if and only if it contains the placeholder of an unknown.</summary>
    public Value ByMarks(Value scalar) =>
        scalar with
        {
            Unknown = In(scalar.Text).FirstOrDefault(s => s.Secret is null) is { } symbol ? new(symbol.Reason) : null,
        };

    /// <summary>Returns the placeholder for a secret. Equal strings have the same placeholder.</summary>
    public string MarkSecret(string text)
    {
        HasSecrets = true;
        return ValueOf("\0" + text, new("", "it is sensitive") { Secret = text }).String;
    }

    /// <summary>Replaces the placeholders of secrets with their real strings and keeps those of unknowns.</summary>
    public string ExpandSecrets(string text) => Mark().Replace(text, mark => SymbolOf(mark).Secret ?? mark.Value);

    /// <summary>Replaces each run of literal text between placeholders with the placeholder of a secret.</summary>
    public string MarkKnownParts(string text) => KnownPart().Replace(text, part => MarkSecret(part.Value));

    /// <summary>Formats a name for display by removing its unknown and secret parts.</summary>
    public string Shown(string? text)
    {
        var known = Mark().Replace(text ?? "", "");
        return known == text ? known : known.Replace("--", "-", StringComparison.Ordinal).Trim('-', '_', '.', ':', ' ');
    }

    /// <summary>Matches a placeholder, including one whose surrogate pair was split by truncation.</summary>
    [GeneratedRegex(MarkPattern + "?")]
    private static partial Regex Mark();

    [GeneratedRegex(@"(?:[^\uD800-\uDFFF]|[\uD800-\uDB7F][\uDC00-\uDFFF])+")]
    private static partial Regex KnownPart();

    private Symbol SymbolOf(Match mark) =>
        (mark.Length == 2 ? _all.ElementAtOrDefault(char.ConvertToUtf32(mark.Value, 0) - First) : null)
        ?? new("", "a part of it is unknown");

    private Value ValueOf(string identity, Symbol symbol)
    {
        if (!_byIdentity.TryGetValue(identity, out var value))
        {
            var mark =
                _all.Count < Most
                    ? char.ConvertFromUtf32(First + _all.Count)
                    : throw new EvaluationException("the number of unknown values exceeds the limit");
            _byIdentity[identity] = value = new(mark) { Unknown = new(symbol.Reason) };
            _all.Add(symbol);
        }

        return value;
    }
}

using System.Text.RegularExpressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Expressions;

/// <summary>Something that is not known before the deployment.</summary>
/// <param name="Label">What people may call it; empty where it has no name.</param>
/// <param name="Reason">Why it is not known.</param>
/// <param name="Resource">Key of the resource whose attribute it is; null for all else.</param>
internal sealed record Symbol(string Label, string Reason, string? Resource = null)
{
    /// <summary>The text that the mark stands for if it is a secret; null for an unknown. See <see cref="Secrets"/>.</summary>
    public string? Secret { get; init; }
}

/// <summary>
/// Gives each unknown one character of the private use planes of Unicode, its mark. A mark passes through formatting, joining and encoding, so that a connection
/// string that was put together from parts still tells its database, and two names that are made of the same unknown are the same.
/// </summary>
internal sealed partial class Symbols
{
    public const string MarkPattern = @"[\uDB80-\uDBFF][\uDC00-\uDFFF]";

    private const int First = 0xF0000;
    private const int Most = 0x1FFFE;

    private readonly List<Symbol> _all = [];
    private readonly Dictionary<string, Value> _byIdentity = [];

    /// <summary>True once a mark stands for a secret.</summary>
    public bool HasSecrets { get; private set; }

    /// <summary>The texts that <see cref="Secrets.HideInSettings"/> has recorded in all deployments.</summary>
    public HashSet<string> SecretSettings { get; } = [];

    public static bool HasMark(string? text) => text.AsSpan().ContainsAnyInRange('\uDB80', '\uDBFF');

    /// <summary>The same value for the same identity.</summary>
    public Value Unknown(string identity, string reason, string label = "") => ValueOf(identity, new(label, reason));

    /// <summary>An attribute that a resource gets when it is deployed.</summary>
    public Value Reference(string resource, string attribute, string reason = "it is known only after deployment") =>
        ValueOf($"{resource} {attribute}", new(attribute, reason, resource));

    /// <summary>An attribute or item of what is not known.</summary>
    public Value Below(Value unknown, string? key) =>
        Only(unknown) is { Resource: { } resource } symbol
            ? Reference(resource, key ?? "", symbol.Reason)
            : Unknown($"{unknown.Text}.{key} {unknown.Unknown!.Reason}", unknown.Unknown.Reason, Only(unknown)?.Label ?? "") with
            {
                At = unknown.At,
            };

    /// <summary>The unknown that a value consists of; null for all others.</summary>
    public Symbol? Only(Value value) =>
        value.Data is string { Length: 2 } text ? In(text).FirstOrDefault(symbol => symbol.Secret is null) : null;

    public IEnumerable<Symbol> In(string? text) => HasMark(text) ? Mark().Matches(text!).Select(SymbolOf) : [];

    public string Replace(string text, Func<Symbol, string> by) =>
        HasMark(text) ? Mark().Replace(text, mark => by(SymbolOf(mark))) : text;

    /// <summary>A scalar that is unknown if, and only if, it holds the mark of an unknown.</summary>
    public Value ByMarks(Value scalar) =>
        scalar with
        {
            Unknown = In(scalar.Text).FirstOrDefault(s => s.Secret is null) is { } symbol ? new(symbol.Reason) : null,
        };

    /// <summary>Returns the mark that stands for a secret. Equal texts have the same mark.</summary>
    public string MarkSecret(string text)
    {
        HasSecrets = true;
        return ValueOf("\0" + text, new("", "it is sensitive") { Secret = text }).String;
    }

    /// <summary>Replaces the marks of secrets by their texts, and keeps those of unknowns.</summary>
    public string ExpandSecrets(string text) => Mark().Replace(text, mark => SymbolOf(mark).Secret ?? mark.Value);

    /// <summary>Replaces each nonempty part of a text that lies between marks by the mark of a secret.</summary>
    public string MarkKnownParts(string text) => KnownPart().Replace(text, part => MarkSecret(part.Value));

    /// <summary>A name as it may be shown: without what is not known of it or is sensitive.</summary>
    public string Shown(string? text)
    {
        var known = Mark().Replace(text ?? "", "");
        return known == text ? known : known.Replace("--", "-", StringComparison.Ordinal).Trim('-', '_', '.', ':', ' ');
    }

    /// <summary>A text that was cut may end in half a mark.</summary>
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

using System.Globalization;

namespace Spof.Manifests.Values;

/// <summary>
/// Represents a value in the evaluation of a manifest. It may contain secrets, so it must not be copied into the model or
/// into messages.
/// </summary>
/// <param name="Data">
/// Null, a <see cref="bool"/>, <see cref="long"/>, <see cref="double"/> or <see cref="string"/>, a list of values, a
/// <see cref="ValueMap"/>, or an evaluator-specific object.
/// </param>
/// <param name="At">The source position of the value; null if it is computed from constants.</param>
internal sealed record Value(object? Data, SourcePosition? At = null)
{
    public static Value Null { get; } = new((object?)null);

    /// <summary>
    /// The reason why the value is unknown; null if it is known. For an unknown value, <see cref="Data"/> is a placeholder that
    /// lets the evaluation continue.
    /// </summary>
    public UnknownValueInfo? Unknown { get; init; }

    /// <summary>The position of the map key that this value belongs to.</summary>
    public SourcePosition? KeyPosition { get; init; }

    /// <summary>True for a block string, whose content begins on the line after <see cref="At"/>.</summary>
    public bool IsBlock { get; init; }

    /// <summary>The origin of each line if a template rendered this string; otherwise null.</summary>
    public IReadOnlyList<LineOrigin>? LineOrigins { get; init; }

    /// <summary>The original value, with its positions, if this string is a JSON or YAML serialization of it.</summary>
    public Value? SerializedFrom { get; init; }

    public bool IsNull => Data is null;

    public ValueMap? Map => Data as ValueMap;

    /// <summary>The items of a list; empty for any other value.</summary>
    public List<Value> Items => Data as List<Value> ?? [];

    /// <summary>The entries of a map; empty for any other value.</summary>
    public ValueMap Entries => Map ?? [];

    /// <summary>The text of a scalar, formatted as in JSON but without quotes; null for any other value.</summary>
    public string? Text =>
        Data switch
        {
            string text => text,
            bool flag => flag ? "true" : "false",
            long or double => Convert.ToString(Data, CultureInfo.InvariantCulture),
            _ => null,
        };

    /// <summary>Gets the value of a key, or <see cref="Null"/> if the key does not exist.</summary>
    public Value this[string key] => Map?.GetValueOrDefault(key) ?? Null;

    public static implicit operator Value(string? text) => new((object?)text);

    public static implicit operator Value(bool flag) => new((object)flag);

    public static implicit operator Value(long number) => new((object)number);

    public static implicit operator Value(double number) => new((object)number);

    public static implicit operator Value(ValueMap map) => new((object)map);

    public static Value CreateList(IEnumerable<Value> items) => new(items.ToList());

    public static Value CreateList(IEnumerable<string> texts) => CreateList(texts.Select(text => (Value)text));

    /// <summary>Creates a map. If a key occurs more than once, its last entry is used.</summary>
    public static Value CreateMap(params IEnumerable<(string Key, Value Value)> entries)
    {
        var map = new ValueMap();
        foreach (var (key, value) in entries)
        {
            map[key] = value;
        }

        return map;
    }

    /// <summary>Returns the value at a dot-separated key path, or <see cref="Null"/> if it does not exist.</summary>
    public Value Find(string path) =>
        path.Split('.', StringSplitOptions.RemoveEmptyEntries).Aggregate(this, (value, key) => value[key]);

    /// <summary>Returns the map under a key, and creates it if the key does not hold a map.</summary>
    public Value GetOrCreateMap(string key) => this[key].Map is null ? Entries[key] = new ValueMap() : this[key];

    /// <summary>Returns this value, or <paramref name="fallback"/> if this value is null.</summary>
    public Value DefaultIfNull(Value fallback) => IsNull ? fallback : this;

    /// <summary>Returns a copy marked as unknown, or this value if the reason is null or it is already unknown.</summary>
    public Value WithUnknownReason(UnknownValueInfo? reason) =>
        reason is null || Unknown is not null ? this : this with { Unknown = new(reason.Reason), LineOrigins = null };

    /// <summary>Creates a deep copy that shares no list or map with this value.</summary>
    public Value Copy() => Copy(scalar => scalar);

    /// <summary>Creates a deep copy and applies a transformation to each scalar.</summary>
    public Value Copy(Func<Value, Value> transformScalar) =>
        Data switch
        {
            List<Value> items => this with { Data = items.ConvertAll(item => item.Copy(transformScalar)) },
            ValueMap { MethodInvoker: null } map => this with
            {
                Data = CreateMap(map.Select(e => (e.Key, e.Value.Copy(transformScalar)))).Data,
            },
            _ => transformScalar(this),
        };

    /// <summary>Returns whether both values contain the same data, ignoring their source positions.</summary>
    public bool HasSameData(Value other) =>
        (Data, other.Data) switch
        {
            (List<Value> one, List<Value> two) => one.Count == two.Count && one.Zip(two).All(p => p.First.HasSameData(p.Second)),
            (ValueMap one, ValueMap two) => one.Count == two.Count
                && one.All(e => two.TryGetValue(e.Key, out var value) && e.Value.HasSameData(value)),
            (long or double, long or double) => Text == other.Text,
            _ => Equals(Data, other.Data),
        };
}

/// <summary>Represents a map of values by key. Templates and patches modify it in place.</summary>
internal sealed class ValueMap : Dictionary<string, Value>
{
    /// <summary>
    /// Invokes a method, by name and arguments, of the object that this map represents. The delegate returns null if there is
    /// no such method. The property is null for a plain map.
    /// </summary>
    public Func<string, Value[], Value?>? MethodInvoker { get; init; }

    public IEnumerable<KeyValuePair<string, Value>> SortedEntries => this.OrderBy(e => e.Key, StringComparer.Ordinal);
}

/// <summary>Describes why a value cannot be determined statically.</summary>
/// <param name="Reason">The explanation that is shown to the user.</param>
/// <param name="NumberIfPresent">The number, if the value is either absent or one known number; otherwise null.</param>
internal sealed record UnknownValueInfo(string Reason, int? NumberIfPresent = null)
{
    /// <summary>
    /// The text that replaces an unknown string. When it is parsed as a host, it is recognized as a placeholder.
    /// </summary>
    public const string PlaceholderText = "$(UNKNOWN)";

    /// <summary>The scalars that the unknown value can be; empty if it can be anything.</summary>
    public IReadOnlyList<Value> PossibleValues { get; init; } = [];
}

/// <summary>Describes the origin of a line of rendered text.</summary>
/// <param name="TemplatePosition">The position of the template line that produced it.</param>
/// <param name="ValuePosition">The position of the value that was inserted into it.</param>
/// <param name="Unknown">The reason why the content of the line is unknown; null if it is known.</param>
internal readonly record struct LineOrigin(
    SourcePosition? TemplatePosition,
    SourcePosition? ValuePosition,
    UnknownValueInfo? Unknown
);

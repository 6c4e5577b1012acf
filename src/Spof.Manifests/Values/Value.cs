using System.Globalization;

namespace Spof.Manifests.Values;

/// <summary>What the evaluator of a format computes with. It may hold secrets, and never leaves the reader.</summary>
/// <param name="Data">Null, a <see cref="bool"/>, <see cref="long"/>, <see cref="double"/> or <see cref="string"/>, a list of values, a <see cref="ValueMap"/>, or an object of an evaluator.</param>
/// <param name="At">Where it is written; null for what is computed from constants.</param>
internal sealed record Value(object? Data, SourcePosition? At = null)
{
    public static Value Null { get; } = new((object?)null);

    /// <summary>Why it is not known; then <see cref="Data"/> only stands in for it, so that what does not depend on it can be computed.</summary>
    public Doubt? Unknown { get; init; }

    /// <summary>Where the key stands whose value it is.</summary>
    public SourcePosition? KeyAt { get; init; }

    /// <summary>True for a text that begins on the line after <see cref="At"/>.</summary>
    public bool IsBlock { get; init; }

    /// <summary>Of a text that a template made: where each line comes from.</summary>
    public IReadOnlyList<LineOrigin>? Lines { get; init; }

    /// <summary>Of a text that is JSON or YAML: what it was made of, with its positions.</summary>
    public Value? Encoded { get; init; }

    public bool IsNull => Data is null;

    public ValueMap? Map => Data as ValueMap;

    /// <summary>Empty for all but a list.</summary>
    public List<Value> Items => Data as List<Value> ?? [];

    /// <summary>Empty for all but a map.</summary>
    public ValueMap Entries => Map ?? [];

    /// <summary>A scalar as JSON spells it, without quotes; null for all others.</summary>
    public string? Text =>
        Data switch
        {
            string text => text,
            bool flag => flag ? "true" : "false",
            long or double => Convert.ToString(Data, CultureInfo.InvariantCulture),
            _ => null,
        };

    /// <summary>The value of a key; <see cref="Null"/> where there is none.</summary>
    public Value this[string key] => Map?.GetValueOrDefault(key) ?? Null;

    public static implicit operator Value(string? text) => new((object?)text);

    public static implicit operator Value(bool flag) => new((object)flag);

    public static implicit operator Value(long number) => new((object)number);

    public static implicit operator Value(double number) => new((object)number);

    public static implicit operator Value(ValueMap map) => new((object)map);

    public static Value ListOf(IEnumerable<Value> items) => new(items.ToList());

    public static Value ListOf(IEnumerable<string> texts) => ListOf(texts.Select(text => (Value)text));

    /// <summary>Of entries with one key the last counts.</summary>
    public static Value MapOf(params IEnumerable<(string Key, Value Value)> entries)
    {
        var map = new ValueMap();
        foreach (var (key, value) in entries)
        {
            map[key] = value;
        }

        return map;
    }

    /// <summary>Follows keys that dots separate.</summary>
    public Value Find(string path) =>
        path.Split('.', StringSplitOptions.RemoveEmptyEntries).Aggregate(this, (value, key) => value[key]);

    /// <summary>The map below a key, which is made where there is none.</summary>
    public Value Section(string key) => this[key].Map is null ? Entries[key] = new ValueMap() : this[key];

    /// <summary>Itself, unless it is null.</summary>
    public Value Or(Value other) => IsNull ? other : this;

    /// <summary>The same, not known where what it was computed from is not.</summary>
    public Value DependingOn(Doubt? doubt) =>
        doubt is null || Unknown is not null ? this : this with { Unknown = new(doubt.Reason), Lines = null };

    /// <summary>A copy that shares no list and no map with it.</summary>
    public Value Copy() => Copy(scalar => scalar);

    /// <summary>The same with each scalar changed.</summary>
    public Value Copy(Func<Value, Value> change) =>
        Data switch
        {
            List<Value> items => this with { Data = items.ConvertAll(item => item.Copy(change)) },
            ValueMap { Methods: null } map => this with { Data = MapOf(map.Select(e => (e.Key, e.Value.Copy(change)))).Data },
            _ => change(this),
        };

    /// <summary>True for the same data, wherever it is written.</summary>
    public bool IsSameAs(Value other) =>
        (Data, other.Data) switch
        {
            (List<Value> one, List<Value> two) => one.Count == two.Count && one.Zip(two).All(p => p.First.IsSameAs(p.Second)),
            (ValueMap one, ValueMap two) => one.Count == two.Count
                && one.All(e => two.TryGetValue(e.Key, out var value) && e.Value.IsSameAs(value)),
            (long or double, long or double) => Text == other.Text,
            _ => Equals(Data, other.Data),
        };
}

/// <summary>Values by key. Templates and patches change it in place.</summary>
internal sealed class ValueMap : Dictionary<string, Value>
{
    /// <summary>Of an object that an evaluator offers: the answer of a method to its arguments; null where it has no such method.</summary>
    public Func<string, Value[], Value?>? Methods { get; init; }

    public IEnumerable<KeyValuePair<string, Value>> Sorted => this.OrderBy(e => e.Key, StringComparer.Ordinal);
}

/// <summary>Why a value is not known.</summary>
/// <param name="Reason">In words.</param>
/// <param name="AbsentOr">Where it is either absent or one known number: that number.</param>
internal sealed record Doubt(string Reason, int? AbsentOr = null)
{
    /// <summary>Stands in for a text that is not known. Where a host is wanted, it reads as a placeholder.</summary>
    public const string StandIn = "$(UNKNOWN)";

    /// <summary>The known scalars of which it is one; empty where it may be anything.</summary>
    public IReadOnlyList<Value> Options { get; init; } = [];
}

/// <summary>Where a line of rendered text comes from.</summary>
/// <param name="At">The line of the template.</param>
/// <param name="ValueAt">The value that was put into it.</param>
/// <param name="Unknown">Why what it says is not known.</param>
internal readonly record struct LineOrigin(SourcePosition? At, SourcePosition? ValueAt, Doubt? Unknown);

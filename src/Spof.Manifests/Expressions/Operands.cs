using System.Globalization;
using Spof.Manifests.Values;

namespace Spof.Manifests.Expressions;

/// <summary>Values as operators and functions take them. A list or map that is unknown holds what is known to be, or may be, in it.</summary>
internal static class Operands
{
    private const double LargestWhole = 9e18;

    extension(Value value)
    {
        public bool IsList => value.Data is List<Value>;

        public bool IsObject => value.Data is ValueMap or LazyObject;

        /// <summary>True for a scalar that is not known, and for a value of which not even the type is.</summary>
        public bool IsOpaque => value is { Unknown: not null, Text: not null };

        public string String => value.Text ?? throw Wanted("a string");

        public double Number =>
            value.Data is long whole ? whole
            : double.TryParse(value.Text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) ? number
            : throw Wanted("a number");

        /// <summary>Terraform computes with so many digits that 100 × 0.07 is 7.</summary>
        public decimal Decimal => value.Data as long? ?? (decimal)value.Number;

        public int Whole => checked((int)value.Number);

        /// <summary>Null where it is not known.</summary>
        public bool? Truth =>
            value.Unknown is not null
                ? null
                : value.Data as bool? ?? (bool.TryParse(value.Text, out var flag) ? flag : throw Wanted("a boolean"));

        public List<Value> List => value.Data as List<Value> ?? (value.IsOpaque ? [value] : throw Wanted("a list"));

        public ValueMap Object =>
            value.Data is LazyObject lazy
                ? Value.MapOf(lazy.Names.Select(name => (name, lazy[name]!))).Entries
                : value.Map ?? (value.IsOpaque ? [] : throw Wanted("an object"));

        /// <summary>Why it, or anything in it, is not known. It must have been walked.</summary>
        public Doubt? AnyDoubt =>
            value.Unknown
            ?? (value.Map?.Values ?? value.Data as IEnumerable<Value>)
                ?.Select(part => part.AnyDoubt)
                .FirstOrDefault(doubt => doubt is not null);

        /// <summary>As the value of a key that stands there; the place where it is written itself stays known.</summary>
        public Value PlacedAt(SourcePosition? at) =>
            at is null
                ? value
                : value with
                {
                    At =
                        (value.At?.ValueAt ?? value.At) is { } origin && (origin.Path, origin.Line) != (at.Path, at.Line)
                            ? at with
                            {
                                ValueAt = origin,
                            }
                            : at,
                };
    }

    public static Value FromNumber(double number) =>
        !double.IsFinite(number) ? throw Wanted("a finite number")
        : double.IsInteger(number) && Math.Abs(number) < LargestWhole ? (Value)(long)number
        : (Value)number;

    public static EvaluationException Wanted(string what) => new($"{what} is expected here");

    /// <summary>A text that is the same for the same data.</summary>
    public static string Identity(Value value) =>
        value.Data switch
        {
            LazyObject lazy => lazy.Find("id")?.Text ?? "",
            string text => '"' + text,
            Evaluator described => $"{described}",
            _ => Templates.GoText.ToJson(value),
        };

    /// <summary>The items of all lists in it, however deep they lie. It must have been walked.</summary>
    public static Value Flatten(Value value)
    {
        if (!value.IsList)
        {
            return Value.ListOf([value]);
        }

        var parts = value.Items.ConvertAll(Flatten);
        return Value.ListOf(parts.SelectMany(p => p.Items)) with
        {
            At = value.At,
            Unknown = value.Unknown ?? parts.Find(p => p.Unknown is not null)?.Unknown,
        };
    }

    /// <summary>Later objects win; what stands before one that is not known may be overwritten by it.</summary>
    public static Value Merge(IEnumerable<Value> objects, Func<Value, Value, Value>? both = null)
    {
        var merged = new ValueMap();
        foreach (var next in objects.Where(o => !o.IsNull))
        {
            foreach (var (key, earlier) in next.IsOpaque ? merged.Where(e => e.Value.Data is bool or long).ToList() : [])
            {
                merged[key] = next with { At = earlier.At };
            }

            foreach (var (key, value) in next.Object)
            {
                merged[key] = both is not null && merged.TryGetValue(key, out var earlier) ? both(earlier, value) : value;
            }
        }

        return merged;
    }
}

/// <summary>A set of Terraform: sorted and without doubles; a loop takes each item as its own key.</summary>
internal sealed class ValueSet(IEnumerable<Value> items)
    : List<Value>(
        items
            .DistinctBy(Operands.Identity)
            .OrderBy(item => item.Data is long or double ? item.Number : 0)
            .ThenBy(Operands.Identity, StringComparer.Ordinal)
    );

using System.Globalization;
using Spof.Manifests.Values;

namespace Spof.Manifests.Expressions;

/// <summary>
/// Converts values to the types that operators and functions require. An unknown list or map holds the items that it is known to
/// contain or may contain.
/// </summary>
internal static class Operands
{
    private const double LargestWhole = 9e18;

    extension(Value value)
    {
        public bool IsList => value.Data is List<Value>;

        public bool IsObject => value.Data is ValueMap or LazyObject;

        /// <summary>Whether the value is an unknown scalar, or a value whose type is also unknown.</summary>
        public bool IsOpaque => value is { Unknown: not null, Text: not null };

        public string String => value.Text ?? throw Wanted("a string");

        public double Number
        {
            get
            {
                if (value.Data is long integer)
                {
                    return integer;
                }

                return double.TryParse(value.Text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
                    ? number
                    : throw Wanted("a number");
            }
        }

        /// <summary>The value as a decimal, which matches Terraform's precision: 100 × 0.07 is exactly 7.</summary>
        public decimal Decimal => value.Data as long? ?? (decimal)value.Number;

        public int Whole => checked((int)value.Number);

        /// <summary>The value as a Boolean, or null if it is unknown.</summary>
        public bool? Truth
        {
            get
            {
                if (value.Unknown is not null)
                {
                    return null;
                }

                return value.Data as bool? ?? (bool.TryParse(value.Text, out var flag) ? flag : throw Wanted("a boolean"));
            }
        }

        public List<Value> List => value.Data as List<Value> ?? (value.IsOpaque ? [value] : throw Wanted("a list"));

        public ValueMap Object
        {
            get
            {
                if (value.Data is LazyObject lazy)
                {
                    return Value.MapOf(lazy.Names.Select(name => (name, lazy[name]!))).Entries;
                }

                return value.Map ?? (value.IsOpaque ? [] : throw Wanted("an object"));
            }
        }

        /// <summary>The first unknown in the value or its items, or null. Call <see cref="Budget.Walk(Value)"/> first.</summary>
        public Doubt? AnyDoubt =>
            value.Unknown
            ?? (value.Map?.Values ?? value.Data as IEnumerable<Value>)
                ?.Select(part => part.AnyDoubt)
                .FirstOrDefault(doubt => doubt is not null);

        /// <summary>Returns the value located at the key that it is assigned to, keeping its own position as the origin.</summary>
        public Value PlacedAt(SourcePosition? at)
        {
            if (at is null)
            {
                return value;
            }

            if ((value.At?.ValueAt ?? value.At) is { } origin && (origin.Path, origin.Line) != (at.Path, at.Line))
            {
                return value with { At = at with { ValueAt = origin } };
            }

            return value with
            {
                At = at,
            };
        }
    }

    public static Value FromNumber(double number)
    {
        if (!double.IsFinite(number))
        {
            throw Wanted("a finite number");
        }

        return double.IsInteger(number) && Math.Abs(number) < LargestWhole ? (Value)(long)number : (Value)number;
    }

    public static EvaluationException Wanted(string what) => new($"{what} is expected here");

    /// <summary>Returns a key that is equal for values with equal data.</summary>
    public static string Identity(Value value) =>
        value.Data switch
        {
            LazyObject lazy => lazy.Find("id")?.Text ?? "",
            string text => '"' + text,
            Evaluator described => $"{described}",
            _ => Templates.GoText.ToJson(value),
        };

    /// <summary>Flattens nested lists recursively. Pass the value to <see cref="Budget.Walk(Value)"/> first.</summary>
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

    /// <summary>Merges objects; later ones win. An unknown object makes earlier Boolean and integer entries unknown.</summary>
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

/// <summary>Represents a Terraform set, which is sorted and has no duplicates. In a loop, each item is its own key.</summary>
internal sealed class ValueSet(IEnumerable<Value> items)
    : List<Value>(
        items
            .DistinctBy(Operands.Identity)
            .OrderBy(item => item.Data is long or double ? item.Number : 0)
            .ThenBy(Operands.Identity, StringComparer.Ordinal)
    );

using System.Globalization;
using Spof.Manifests.Values;

namespace Spof.Manifests.Expressions;

/// <summary>
/// Converts values to the types that operators and functions require. An unknown list or map holds the items that it is known to
/// contain or may contain.
/// </summary>
internal static class ValueOperations
{
    private const double MaxSafeInt64 = 9e18;

    extension(Value value)
    {
        public bool IsList => value.Data is List<Value>;

        public bool IsObject => value.Data is ValueMap or LazyObject;

        /// <summary>Whether the value is an unknown scalar, or a value whose type is also unknown.</summary>
        public bool IsOpaque => value is { Unknown: not null, Text: not null };

        public string AsString => value.Text ?? throw CreateTypeError("a string");

        public double AsNumber
        {
            get
            {
                if (value.Data is long integer)
                {
                    return integer;
                }

                return double.TryParse(value.Text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
                    ? number
                    : throw CreateTypeError("a number");
            }
        }

        /// <summary>The value as a decimal, which matches Terraform's precision: 100 × 0.07 is exactly 7.</summary>
        public decimal AsDecimal => value.Data as long? ?? value.AsNumber.ToShortestDecimal();

        public int AsInt32 => checked((int)value.AsNumber);

        /// <summary>The value as a Boolean, or null if it is unknown.</summary>
        public bool? AsBoolean
        {
            get
            {
                if (value.Unknown is not null)
                {
                    return null;
                }

                return value.Data as bool?
                    ?? (bool.TryParse(value.Text, out var flag) ? flag : throw CreateTypeError("a boolean"));
            }
        }

        public List<Value> AsList => value.Data as List<Value> ?? (value.IsOpaque ? [value] : throw CreateTypeError("a list"));

        public ValueMap AsMap
        {
            get
            {
                if (value.Data is LazyObject lazy)
                {
                    return Value.CreateMap(lazy.MemberNames.Select(name => (name, lazy[name]!))).Entries;
                }

                return value.Map ?? (value.IsOpaque ? [] : throw CreateTypeError("an object"));
            }
        }

        /// <summary>
        /// Describes the first unknown part of the value or of its items, or is null if there is none. Call
        /// <see cref="EvaluationBudget.SpendOnTraversal(Value)"/> first, because this visits the whole value.
        /// </summary>
        public UnknownValueInfo? FirstUnknown =>
            value.Unknown
            ?? (value.Map?.Values ?? value.Data as IEnumerable<Value>)
                ?.Select(part => part.FirstUnknown)
                .FirstOrDefault(unknown => unknown is not null);

        /// <summary>
        /// Returns a copy of the value whose position is that of the key it is assigned to. If the value is written on another
        /// line, that position is kept in <see cref="SourcePosition.ValuePosition"/>.
        /// </summary>
        public Value WithKeyPosition(SourcePosition? keyPosition)
        {
            if (keyPosition is null)
            {
                return value;
            }

            if (
                (value.At?.ValuePosition ?? value.At) is { } origin
                && (origin.Path, origin.Line) != (keyPosition.Path, keyPosition.Line)
            )
            {
                return value with { At = keyPosition with { ValuePosition = origin } };
            }

            return value with
            {
                At = keyPosition,
            };
        }
    }

    public static Value FromNumber(double number)
    {
        if (!double.IsFinite(number))
        {
            throw CreateTypeError("a finite number");
        }

        return double.IsInteger(number) && Math.Abs(number) < MaxSafeInt64 ? (Value)(long)number : (Value)number;
    }

    public static EvaluationException CreateTypeError(string expected) => new($"{expected} is expected here");

    /// <summary>Returns a key that is equal for values with equal data.</summary>
    public static string GetEqualityKey(Value value) =>
        value.Data switch
        {
            LazyObject lazy => lazy.Find("id")?.Text ?? "",
            string text => '"' + text,
            ExpressionEvaluator evaluator => $"{evaluator}",
            _ => Templates.GoFormatter.ToJson(value),
        };

    /// <summary>
    /// Flattens nested lists recursively. Pass the value to <see cref="EvaluationBudget.SpendOnTraversal(Value)"/> first.
    /// </summary>
    public static Value Flatten(Value value)
    {
        if (!value.IsList)
        {
            return Value.CreateList([value]);
        }

        var parts = value.Items.ConvertAll(Flatten);
        return Value.CreateList(parts.SelectMany(p => p.Items)) with
        {
            At = value.At,
            Unknown = value.Unknown ?? parts.Find(p => p.Unknown is not null)?.Unknown,
        };
    }

    /// <summary>
    /// Merges objects; later ones win. An unknown object may override any entry, so it makes the Boolean and integer entries
    /// before it unknown. Entries of other types keep their values.
    /// </summary>
    public static Value MergeObjects(IEnumerable<Value> objects, Func<Value, Value, Value>? resolveConflict = null)
    {
        var merged = new ValueMap();
        foreach (var next in objects.Where(o => !o.IsNull))
        {
            var overridableEntries = next.IsOpaque ? merged.Where(e => e.Value.Data is bool or long).ToList() : [];
            foreach (var (key, earlier) in overridableEntries)
            {
                merged[key] = next with { At = earlier.At };
            }

            foreach (var (key, value) in next.AsMap)
            {
                merged[key] =
                    resolveConflict is not null && merged.TryGetValue(key, out var earlier)
                        ? resolveConflict(earlier, value)
                        : value;
            }
        }

        return merged;
    }
}

/// <summary>Represents a Terraform set, which is sorted and has no duplicates. In a loop, each item is its own key.</summary>
internal sealed class ValueSet(IEnumerable<Value> items)
    : List<Value>(
        items
            .DistinctBy(ValueOperations.GetEqualityKey)
            .OrderBy(item => item.Data is long or double ? item.AsNumber : 0)
            .ThenBy(ValueOperations.GetEqualityKey, StringComparer.Ordinal)
    );

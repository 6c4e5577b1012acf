namespace SpofAnalyzers.Flow;

/// <summary>Models counters and collection sizes after a failure. Handlers often count failures and throw later.</summary>
internal static class FailureCounts
{
    /// <summary>A number that is at least 1.</summary>
    public static Value Positive { get; } = new MarkerValue(nameof(Positive));

    /// <summary>Compares a count with a constant. Returns null if the result is unknown.</summary>
    public static bool? Compare(Value left, BinaryOperatorKind comparison, Value right)
    {
        if (right is not Constant { Content: int bound })
        {
            return null;
        }

        if (left is Constant { Content: int number })
        {
            return Compare(number, comparison, bound);
        }

        var isDecidedByMinimum =
            bound < 1 || (bound == 1 && comparison is BinaryOperatorKind.GreaterThanOrEqual or BinaryOperatorKind.LessThan);
        return left == Positive && isDecidedByMinimum ? Compare(1, comparison, bound) : null;
    }

    private static bool? Compare(int left, BinaryOperatorKind comparison, int right) =>
        comparison switch
        {
            BinaryOperatorKind.Equals => left == right,
            BinaryOperatorKind.NotEquals => left != right,
            BinaryOperatorKind.LessThan => left < right,
            BinaryOperatorKind.LessThanOrEqual => left <= right,
            BinaryOperatorKind.GreaterThan => left > right,
            BinaryOperatorKind.GreaterThanOrEqual => left >= right,
            _ => null,
        };
}

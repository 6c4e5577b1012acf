namespace SpofAnalyzers.Interpreter;

/// <summary>
/// The abstract state at a point of a body: the path condition and the values of locals, parameters and flow captures.
/// </summary>
internal sealed record FlowState(Condition Condition)
{
    public static FlowState Empty { get; } = new(Condition.True);

    /// <summary>
    /// The known variables, sorted by hash code. Few are in scope at a time, so an array is faster than a tree.
    /// </summary>
    private Variable[] Variables { get; init; } = [];

    public Value this[object variable] =>
        Find(variable, variable.GetHashCode()) is >= 0 and var index ? Variables[index].Value : Value.Unknown;

    public FlowState Set(object variable, Value value)
    {
        var hash = variable.GetHashCode();
        var index = Find(variable, hash);
        if (index < 0)
        {
            return value.IsUnknown ? this : Replace(~index, count: 0, new(hash, variable, value));
        }

        if (value.IsUnknown)
        {
            return Replace(index, count: 1, replacement: null);
        }

        return value.Equals(Variables[index].Value) ? this : Replace(index, count: 1, new(hash, variable, value));
    }

    public FlowState WithCondition(Condition condition) =>
        condition.IsTrue ? this : this with { Condition = Condition.And(condition) };

    /// <summary>Merges the state of another path. Values that differ keep the conditions of their paths.</summary>
    public FlowState Join(FlowState other)
    {
        var haveSameCondition = Condition.Equals(other.Condition);
        var thisGuard = haveSameCondition ? Condition.True : Condition;
        var otherGuard = haveSameCondition ? Condition.True : other.Condition;
        var joined = Merge(other, (first, second) => Union.Create([new(first, thisGuard), new(second, otherGuard)]));
        var condition = Condition.Or(other.Condition);
        return condition.Equals(Condition) ? joined : joined with { Condition = condition };
    }

    /// <summary>
    /// Merges the state at the end of a loop body. Data that the loop changes becomes unknown, so that the loop converges.
    /// </summary>
    public FlowState Widen(FlowState next) =>
        Merge(next, static (first, second) =>
            Union.Create(
                first,
                second.Map(static value => value is Instance or Function or FaultedResult ? value : Value.Unknown)
            )
        );

    /// <summary>Merges the variables of another state. Returns the same instance if nothing changes.</summary>
    private FlowState Merge(FlowState other, Func<Value, Value, Value> merge)
    {
        if (Variables == other.Variables)
        {
            return this;
        }

        var result = this;

        foreach (var (hash, key, value) in Variables)
        {
            var index = other.Find(key, hash);
            MergeVariable(key, value, index < 0 ? Value.Unknown : other.Variables[index].Value);
        }

        foreach (var (hash, key, value) in other.Variables)
        {
            if (Find(key, hash) < 0)
            {
                MergeVariable(key, Value.Unknown, value);
            }
        }

        return result;

        void MergeVariable(object key, Value first, Value second)
        {
            if (!ReferenceEquals(first, second) && !first.Equals(second))
            {
                result = result.Set(key, merge(first, second));
            }
        }
    }

    /// <summary>Returns the index of a variable, or the bitwise complement of the index at which it belongs.</summary>
    private int Find(object key, int hash)
    {
        var (low, high) = (0, Variables.Length);
        while (low < high)
        {
            var middle = (low + high) / 2;
            (low, high) = Variables[middle].Hash < hash ? (middle + 1, high) : (low, middle);
        }

        for (; low < Variables.Length && Variables[low].Hash == hash; low++)
        {
            if (Equals(Variables[low].Key, key))
            {
                return low;
            }
        }

        return ~low;
    }

    private FlowState Replace(int index, int count, Variable? replacement)
    {
        var added = replacement is null ? 0 : 1;
        var variables = new Variable[Variables.Length - count + added];
        Array.Copy(Variables, variables, index);
        Array.Copy(Variables, index + count, variables, index + added, Variables.Length - index - count);
        if (replacement is not null)
        {
            variables[index] = replacement;
        }

        return this with
        {
            Variables = variables,
        };
    }

    private sealed record Variable(int Hash, object Key, Value Value);
}

namespace SpofAnalyzers.Flow;

/// <summary>The abstract state at a point of a body.</summary>
/// <param name="Condition">The path condition.</param>
/// <param name="Variables">The values of locals, parameters and flow captures. A variable that is not listed is unknown.</param>
internal sealed record FlowState(Condition Condition, ImmutableDictionary<object, Value> Variables)
{
    public static FlowState Empty { get; } = new(Condition.True, ImmutableDictionary<object, Value>.Empty);

    public Value this[object variable] => Variables.TryGetValue(variable, out var value) ? value : Value.Unknown;

    public FlowState Set(object variable, Value value)
    {
        var variables = value.IsUnknown ? Variables.Remove(variable) : Variables.SetItem(variable, value);
        return variables == Variables ? this : this with { Variables = variables };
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
        foreach (var variable in Variables.Keys.Union(other.Variables.Keys))
        {
            var (first, second) = (this[variable], other[variable]);
            if (!first.Equals(second) && merge(first, second) is var merged && !merged.Equals(first))
            {
                result = result.Set(variable, merged);
            }
        }

        return result;
    }
}

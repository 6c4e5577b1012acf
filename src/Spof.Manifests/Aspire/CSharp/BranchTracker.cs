using Spof.Manifests.Expressions;
using Spof.Manifests.Values;
using Writes = System.Collections.Generic.Dictionary<
    (Spof.Manifests.Aspire.CSharp.InterpretedObject Target, string Member),
    Spof.Manifests.Values.Value
>;

namespace Spof.Manifests.Aspire.CSharp;

/// <summary>
/// Tracks writes made under unknown conditions. Both branches run from the same state, and any member that they leave with
/// different values becomes unknown.
/// </summary>
internal sealed class BranchTracker(EvaluationContext evaluation)
{
    /// <summary>
    /// The branches being run, innermost on top. <c>StartOrder</c> is the object creation counter when the branch began; writes to
    /// newer objects need no rollback. <c>OriginalValues</c> holds the value that each written member had before the branch.
    /// </summary>
    private readonly Stack<(Value Condition, long StartOrder, Writes OriginalValues)> _openBranches = [];

    public int Depth => _openBranches.Count;

    /// <summary>Gets the unknown condition that guards the current code, or null if the code is certain to run.</summary>
    public Value? CurrentCondition => _openBranches.TryPeek(out var branch) ? branch.Condition : null;

    public Value SetMember(InterpretedObject target, string member, Value value)
    {
        if (_openBranches.TryPeek(out var branch) && target.CreationOrder < branch.StartOrder)
        {
            branch.OriginalValues.TryAdd((target, member), target[member]);
        }

        return target.Members[member] = value;
    }

    /// <summary>Marks the code that follows as conditional until <see cref="CloseBranchesToDepth"/> is called.</summary>
    public void OpenBranch(Value condition) => _openBranches.Push((condition, new InterpretedObject().CreationOrder, []));

    public void CloseBranchesToDepth(int depth)
    {
        while (Depth > depth)
        {
            MergeWrites(CurrentCondition!, PopAndRollBack(), []);
        }
    }

    public Value EvaluateConditional(Value condition, Func<Value> then, Func<Value> otherwise)
    {
        if (condition is { Unknown: null, Data: bool holds })
        {
            return holds ? then() : otherwise();
        }

        var (whenTrue, whenFalse) = (RunAndRollBack(then), RunAndRollBack(otherwise));
        MergeWrites(condition, whenTrue.Writes, whenFalse.Writes);
        return Merge(condition, whenTrue.Result, whenFalse.Result);

        (Value Result, Writes Writes) RunAndRollBack(Func<Value> branch)
        {
            OpenBranch(condition);
            var (depth, result) = (Depth, branch());
            CloseBranchesToDepth(depth);
            return (result, PopAndRollBack());
        }
    }

    /// <summary>Merges the values of two branches. An object that may be absent is kept and marked as unknown.</summary>
    public Value Merge(Value condition, Value whenTrue, Value whenFalse)
    {
        if (Equals(whenTrue.Data, whenFalse.Data))
        {
            return whenTrue.WithUnknownReason(whenFalse.Unknown);
        }

        return (IsScalar(whenTrue), IsScalar(whenFalse)) switch
        {
            (true, true) => evaluation.EvaluateConditional(condition, () => whenTrue, () => whenFalse) with
            {
                At = whenTrue.At ?? whenFalse.At,
            },
            (false, false) => new(new ConditionalObject(condition, whenTrue, whenFalse), whenTrue.At)
            {
                Unknown = condition.Unknown,
            },
            (true, false) => whenFalse.WithUnknownReason(condition.Unknown),
            (false, true) => whenTrue.WithUnknownReason(condition.Unknown),
        };
    }

    private static bool IsScalar(Value value) => value.IsNull || value.Text is not null;

    private Writes PopAndRollBack()
    {
        var writes = new Writes();
        foreach (var ((target, member), before) in _openBranches.Pop().OriginalValues)
        {
            (writes[(target, member)], target.Members[member]) = (target[member], before);
        }

        return writes;
    }

    private void MergeWrites(Value condition, Writes writesWhenTrue, Writes writesWhenFalse)
    {
        evaluation.Budget.Spend(writesWhenTrue.Count + writesWhenFalse.Count);
        foreach (var slot in writesWhenTrue.Keys.Union(writesWhenFalse.Keys))
        {
            var before = slot.Target[slot.Member];
            SetMember(
                slot.Target,
                slot.Member,
                Merge(condition, writesWhenTrue.GetValueOrDefault(slot, before), writesWhenFalse.GetValueOrDefault(slot, before))
            );
        }
    }
}

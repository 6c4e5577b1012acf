using Spof.Manifests.Expressions;
using Spof.Manifests.Values;
using Writes = System.Collections.Generic.Dictionary<
    (Spof.Manifests.Aspire.CSharp.Instance Target, string Member),
    Spof.Manifests.Values.Value
>;

namespace Spof.Manifests.Aspire.CSharp;

/// <summary>
/// Tracks writes made under unknown conditions. Both branches run from the same state, and any member that they leave with
/// different values becomes unknown.
/// </summary>
internal sealed class Branches(Evaluation evaluation)
{
    private readonly Stack<(Value Condition, long Start, Writes Before)> _open = [];

    public int Depth => _open.Count;

    /// <summary>Gets the unknown condition that guards the current code, or null if the code is certain to run.</summary>
    public Value? Condition => _open.TryPeek(out var branch) ? branch.Condition : null;

    public Value Set(Instance target, string member, Value value)
    {
        if (_open.TryPeek(out var branch) && target.Born < branch.Start)
        {
            branch.Before.TryAdd((target, member), target[member]);
        }

        return target.Members[member] = value;
    }

    /// <summary>Marks the code that follows as conditional until <see cref="CloseTo"/> is called.</summary>
    public void Open(Value condition) => _open.Push((condition, new Instance().Born, []));

    public void CloseTo(int depth)
    {
        while (Depth > depth)
        {
            Join(Condition!, Undo(), []);
        }
    }

    public Value Choose(Value condition, Func<Value> then, Func<Value> otherwise)
    {
        if (condition is { Unknown: null, Data: bool holds })
        {
            return holds ? then() : otherwise();
        }

        var (one, other) = (Try(then), Try(otherwise));
        Join(condition, one.Writes, other.Writes);
        return Merge(condition, one.Result, other.Result);

        (Value Result, Writes Writes) Try(Func<Value> branch)
        {
            Open(condition);
            var (depth, result) = (Depth, branch());
            CloseTo(depth);
            return (result, Undo());
        }
    }

    /// <summary>Merges the values of two branches. An object that may be absent is kept and marked as unknown.</summary>
    public Value Merge(Value condition, Value one, Value other)
    {
        if (Equals(one.Data, other.Data))
        {
            return one.DependingOn(other.Unknown);
        }

        return (IsScalar(one), IsScalar(other)) switch
        {
            (true, true) => evaluation.Choose(condition, () => one, () => other) with { At = one.At ?? other.At },
            (false, false) => new(new OneOf(condition, one, other), one.At) { Unknown = condition.Unknown },
            (true, false) => other.DependingOn(condition.Unknown),
            (false, true) => one.DependingOn(condition.Unknown),
        };
    }

    private static bool IsScalar(Value value) => value.IsNull || value.Text is not null;

    private Writes Undo()
    {
        var made = new Writes();
        foreach (var ((target, member), before) in _open.Pop().Before)
        {
            (made[(target, member)], target.Members[member]) = (target[member], before);
        }

        return made;
    }

    private void Join(Value condition, Writes one, Writes other)
    {
        evaluation.Budget.Spend(one.Count + other.Count);
        foreach (var place in one.Keys.Union(other.Keys))
        {
            var before = place.Target[place.Member];
            Set(
                place.Target,
                place.Member,
                Merge(condition, one.GetValueOrDefault(place, before), other.GetValueOrDefault(place, before))
            );
        }
    }
}

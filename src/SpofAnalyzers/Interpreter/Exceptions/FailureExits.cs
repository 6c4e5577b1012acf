namespace SpofAnalyzers.Interpreter;

/// <summary>Determines from the exits of a failure pass whether a method fails or continues.</summary>
internal static class FailureExits
{
    private const string UndecidedReason =
        "a handler catches its failure, and the code does not show whether the work then fails";

    /// <summary>
    /// Classifies the exits of a failure pass. The body fails if no path continues. Errors with other causes, such as invalid
    /// input, are ignored if some path continues.
    /// </summary>
    public static IEnumerable<FailureOutcome> ClassifyExits(CallNode node, FailureScenario scenario)
    {
        if (scenario.UnknownReason is { } reason)
        {
            return CreateUnknownOutcomes(node, Condition.True, reason);
        }

        var exits = scenario
            .Exits.SelectMany(
                exit => exit.Value.GetAlternatives(),
                (exit, inner) => inner with { Condition = exit.Condition.And(inner.Condition) }
            )
            .Where(exit => !exit.Condition.IsFalse)
            .ToLookup(exit => ResultIntrinsics.IsError(exit.Value));
        var errorExits = exits[true];
        var normalExits = exits[false];
        var outageExits = errorExits.Where(exit => IsCausedByOutage(exit.Value)).ToList();
        var isEndlessWorker = scenario.Exits.Count == 0 && node.Context!.This is Instance { IsWorker: true };
        var continues = isEndlessWorker ? Condition.True : GetCombinedSettings(normalExits);
        var mayFail = GetCombinedSettings(outageExits);
        var failure = outageExits.Concat(errorExits).Select(exit => exit.Value).FirstOrDefault() switch
        {
            ThrownException thrown => GetExitEffect(node, thrown),
            ErrorValue => new ErrorValue(IsCausedByOutage: true),
            null => GetExitEffect(node, new(ValueList<ClosedType>.Empty, IsOutage: false)),
            var result => MarkAsFailureResult(result),
        };
        var undecidedReason = scenario.IsAbandoned ? null : UndecidedReason;
        var certainFailure = new FailureOutcome(failure, continues.Not());
        var possibleFailure = new FailureOutcome(failure, continues.And(mayFail)) { UnknownReason = undecidedReason };
        var fallback = scenario.IsAbandoned ? Outage.Abandoned : GetFallback(normalExits);
        if (scenario.IsMessageDropped && fallback == Outage.Handled)
        {
            fallback = Outage.MessageDropped;
        }

        var handledFailure = new FailureOutcome(fallback, continues.And(mayFail.Not()));
        return scenario is { HiddenFailureReason: { } hidden, IsAbandoned: false } && fallback != Outage.MessageDropped
            ? [certainFailure, possibleFailure, handledFailure, .. CreateUnknownOutcomes(node, handledFailure.Condition, hidden)]
            : [certainFailure, possibleFailure, handledFailure];
    }

    /// <summary>Returns both ways to fail, because a caller that ignores the result or catches exceptions handles only one.</summary>
    private static IEnumerable<FailureOutcome> CreateUnknownOutcomes(CallNode node, Condition condition, string reason)
    {
        Value[] effects =
        [
            new ErrorValue(IsCausedByOutage: true),
            GetExitEffect(node, new(ValueList<ClosedType>.Empty, IsOutage: true)),
        ];
        return effects.Select(effect => new FailureOutcome(effect, condition) { UnknownReason = reason });
    }

    public static Value GetExitEffect(CallNode node, ThrownException exception)
    {
        exception = exception.IsCausedByOutage ? exception : exception with { IsCausedByOutage = true };
        return node.Context!.Body.DefersExceptions ? new FaultedResult(exception) : exception;
    }

    private static bool IsCausedByOutage(Value exit) =>
        exit switch
        {
            ThrownException thrown => thrown.IsCausedByOutage,
            ErrorValue error => error.IsCausedByOutage,
            _ => true,
        };

    /// <summary>Returns the settings under which at least one of the exits can be taken.</summary>
    private static Condition GetCombinedSettings(IEnumerable<GuardedValue> exits) =>
        exits.Aggregate(Condition.False, (any, exit) => any.Or(exit.Condition.GetPossibleSettings()));

    /// <summary>
    /// Returns the fallback value if all exits return the same one and callers can test it, such as null or false. Otherwise
    /// returns <see cref="Outage.Handled"/>.
    /// </summary>
    private static Value GetFallback(IEnumerable<GuardedValue> exits) =>
        exits.Select(exit => exit.Value).Distinct().ToList() switch
        {
            [Constant or EnumMember or Instance { IsEmptyFallback: true }] only => only[0],
            [
                Instance { Type.IsSource: true, IsPlaceholder: false, IsPinned: false }
                or Instance { Type.Symbol.IsTupleType: true },
            ] only => MarkAsFailureResult(only[0]),
            _ => Outage.Handled,
        };

    private static Value MarkAsFailureResult(Value result)
    {
        if (result is Instance instance)
        {
            instance.IsFailureResult = instance.ReportsFailure = true;
        }

        return result;
    }
}

/// <summary>Represents how a method body ends after one of its calls has failed.</summary>
/// <param name="Effect">The effect on the caller. See <see cref="Outage.Effect"/>.</param>
/// <param name="Condition">The settings under which the body ends this way.</param>
internal readonly record struct FailureOutcome(Value Effect, Condition Condition)
{
    /// <summary>The reason that the effect is uncertain, or null if it is certain.</summary>
    public string? UnknownReason { get; init; }
}

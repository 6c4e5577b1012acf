namespace SpofAnalyzers.Flow;

/// <summary>Bounds the calling contexts of a body. The more it has, the less a new one keeps of its arguments.</summary>
internal static class Widening
{
    /// <param name="context">A context that the body does not have yet.</param>
    /// <param name="contexts">The number of contexts that it has.</param>
    /// <param name="activations">How often it is on the stack.</param>
    /// <param name="scope">The caller.</param>
    public static CallingContext Widen(CallingContext context, int contexts, int activations, CallScope scope)
    {
        if (contexts >= InterpreterLimits.Contexts || activations >= InterpreterLimits.Recursion)
        {
            return Apply(context, value => ReduceToType(value, scope));
        }

        // An initializer has to see the very object that it fills, and a mapping helper its route.
        var initializes = context.Body.Method is null or { MethodKind: MethodKind.Constructor };
        var configures = context.StartupCondition is not null && context.Arguments.Append(context.This).Any(IsLibraryObject);
        if (contexts < InterpreterLimits.ExactContexts || initializes || configures)
        {
            return context;
        }

        var keepsStrings = contexts < InterpreterLimits.StringContexts;
        return Apply(context, value => WidenData(value, keepsStrings, scope.Types));
    }

    /// <summary>Returns true if a value is, or contains, something that can decide which remote calls are made.</summary>
    private static bool IsSignificant(Value value, int depth) =>
        value switch
        {
            Function or Setting or TypeValue or Thrown or Faulted => true,
            ErrorValue error => error.IsCausedByOutage,
            TextValue text => text.Parts.Any(part => part is Setting),
            Union union => union.Options.Any(option => IsSignificant(option.Value, depth)),
            Instance { IsPinned: true } or Instance { IsFailureResult: true } => true,
            Instance { Connection: not null } or Instance { Section: not null } => true,
            Instance instance => depth > 0 && instance.Contents.Any(content => IsSignificant(content, depth - 1)),
            _ => false,
        };

    private static bool IsLibraryObject(Value value) => value is Instance { Origin: not null };

    private static CallingContext Apply(CallingContext context, Func<Value, Value> widen) =>
        context with
        {
            This = context.This.Map(widen),
            Arguments = new(context.Arguments.Select(argument => argument.Map(widen))),
            Captures = new(context.Captures.Select(capture => (capture.Item1, capture.Item2.Map(widen)))),
            StartupCondition = context.StartupCondition is { } condition ? MergeBranches(condition) : null,
        };

    /// <summary>Replaces the undecided branches of a condition with one shared variable.</summary>
    private static Condition MergeBranches(Condition condition) =>
        condition.GetCertainSettings().Or(condition.GetPossibleSettings().And(Condition.TooComplex));

    private static Value WidenData(Value value, bool keepsStrings, TypeTable types) =>
        value switch
        {
            Constant { Content: null or bool } => value,
            Constant { Content: string } => keepsStrings ? value : Value.Unknown,
            Constant => Value.Unknown,
            _ when IsSignificant(value, InterpreterLimits.ObjectDepth) => value,
            TextValue => keepsStrings ? value : Value.Unknown,
            Instance instance => GetPlaceholder(instance, types),
            _ => value,
        };

    private static Value ReduceToType(Value value, CallScope scope)
    {
        if (value is Function)
        {
            // The callee will not see the delegate, so the caller stands in for it.
            scope.AsCallback().LimitTo(Need.Unknown, "the callback is passed to recursive code").Invoke(value);
            return Value.NextStep;
        }

        return value switch
        {
            Instance { IsPinned: true } or Instance { Connection: not null } or Marker => value,
            Instance instance => GetPlaceholder(instance, scope.Types),
            _ => Value.Unknown,
        };
    }

    private static Value GetPlaceholder(Instance instance, TypeTable types) =>
        instance.Type is { IsSource: true } type ? types.GetPlaceholder(type, instance.IsExact) : Value.Unknown;
}

namespace SpofAnalyzers.Interpreter;

/// <summary>Bounds the number and the size of the calling contexts of a method by making their arguments less precise.</summary>
internal static class ContextWidening
{
    /// <summary>Returns the context, made less precise if it is large, or if the method is expensive or deeply recursive.</summary>
    /// <param name="context">A new calling context for the method.</param>
    /// <param name="usage">The contexts that the method already has.</param>
    /// <param name="scope">The scope of the caller.</param>
    public static CallingContext Widen(CallingContext context, BodyUsage usage, CallScope scope)
    {
        var contextCount = usage.Nodes.Count;
        if (
            contextCount >= InterpreterLimits.MaxContexts
            || usage.IsExpensive
            || usage.CountRecursion(context) >= InterpreterLimits.MaxRecursionDepth
            || context.CountAlternatives() > InterpreterLimits.MaxContextSize
        )
        {
            return WidenInputs(context, value => ReduceToType(value, scope));
        }

        // An initializer needs the exact object that it fills, and a mapping helper needs its exact route.
        var isInitializer = context.Body.Method is null or { MethodKind: MethodKind.Constructor };
        var isConfigurationHelper =
            context.StartupCondition is not null && (IsLibraryObject(context.This) || context.Arguments.Any(IsLibraryObject));

        // Every assignment in the callee combines this condition with others, which takes quadratic time in their sizes.
        if (!isConfigurationHelper && context.StartupCondition is { } condition)
        {
            context = context with { StartupCondition = WidenIfLarge(condition) };
        }

        if (contextCount < InterpreterLimits.MaxExactContexts || isInitializer || isConfigurationHelper)
        {
            return context;
        }

        return WidenInputs(context, value => WidenData(value, contextCount));
    }

    /// <summary>
    /// Returns an unknown value in place of a receiver that cannot affect a body, so that more calls share a context.
    /// </summary>
    /// <remarks>A service is kept, because its role and the condition of its registration apply to all of its code.</remarks>
    public static Value RemoveUnusedReceiver(MethodBody body, Value receiver) =>
        !body.UsesReceiver && receiver is Instance { IsWorker: false, IsPinned: false, CreationCondition.IsTrue: true }
            ? Value.Unknown
            : receiver;

    /// <summary>Returns the arguments of a context, with unknown values for those that its body never reads.</summary>
    public static ValueList<Value> RemoveUnusedArguments(CallingContext context)
    {
        Value[]? arguments = null;
        foreach (var ordinal in context.Body.UnusedParameters)
        {
            if (ordinal < context.Arguments.Count && !context.Arguments[ordinal].IsUnknown)
            {
                arguments ??= [.. context.Arguments];
                arguments[ordinal] = Value.Unknown;
            }
        }

        return arguments is null ? context.Arguments : new(arguments);
    }

    /// <summary>Returns a condition of startup code, with its undecided branches merged if it is large.</summary>
    public static Condition WidenIfLarge(Condition condition) =>
        condition.Size > InterpreterLimits.MaxStartupConditionSize ? condition.MergeBranches() : condition;

    /// <summary>Widens a delegate's captured values to their types, so that each lambda has finitely many closures.</summary>
    public static Function ReduceCapturesToTypes(Function function, CallScope scope)
    {
        if (function is not Closure closure)
        {
            return function;
        }

        var receiver = WidenOptions(closure.This, value => ReduceToType(value, scope));
        var captures = WidenCaptures(closure.Captures, value => ReduceToType(value, scope));
        return new Closure(closure.Body, receiver, closure.Types, captures);
    }

    /// <summary>
    /// Returns the placeholder for an object of a source class that holds only plain data; otherwise, the value itself.
    /// </summary>
    public static Value WidenPlainObject(Value value) =>
        value is Instance { IsPlaceholder: false, Type: { IsSource: true } type } instance
        && !CanAffectRemoteCalls(value, contextCount: 0)
            ? type.GetPlaceholder(instance.IsExact)
            : value;

    /// <summary>Returns true if a value is, or contains, something that can decide which remote calls are made.</summary>
    /// <param name="value">The value.</param>
    /// <param name="contextCount">The number of contexts that the callee has. With more of them, fewer objects are kept.</param>
    private static bool CanAffectRemoteCalls(Value value, int contextCount)
    {
        List<(Instance Object, int Depth)>? objects = null;
        var nestedValueCount = 0;
        var isFound = Visit(value, depth: 0);
        for (var index = 0; !IsDone() && index < objects?.Count; index++)
        {
            VisitContents(objects[index].Object, objects[index].Depth + 1);
        }

        return isFound;

        bool IsDone() => isFound || nestedValueCount > InterpreterLimits.MaxSearchedValues;

        void VisitContents(Instance instance, int depth)
        {
            if (instance.HasMembers)
            {
                foreach (var member in instance.Members)
                {
                    if (IsDone())
                    {
                        return;
                    }

                    isFound = Visit(member.Value, depth);
                }
            }

            for (var index = 0; !IsDone() && index < instance.Elements?.Count; index++)
            {
                isFound = Visit(instance.Elements[index].Value, depth);
            }
        }

        bool Visit(Value current, int depth)
        {
            nestedValueCount += depth > 1 ? 1 : 0;
            if (current is Union union)
            {
                foreach (var option in union.Alternatives)
                {
                    if (Visit(option.Value, depth))
                    {
                        return true;
                    }
                }
            }
            else if (
                current is Instance { IsPinned: false, HasContents: true } nested
                && depth < InterpreterLimits.MaxObjectDepth
            )
            {
                (objects ??= []).Add((nested, depth));
            }

            return AffectsRemoteCalls(current, contextCount);
        }
    }

    private static bool AffectsRemoteCalls(Value value, int contextCount) =>
        value switch
        {
            Instance { Connection: not null } or Instance { Section: not null } or Instance { ReportsFailure: true } => true,
            Instance { IsFailureResult: true }
                when contextCount < InterpreterLimits.MaxContextsWithServices || ResultIntrinsics.IsError(value) => true,
            Instance instance => instance.IsPinned && contextCount < InterpreterLimits.MaxContextsWithServices,
            Function or Setting or TypeValue or ThrownException or FaultedResult => true,
            ErrorValue error => error.IsCausedByOutage,
            TextValue text => text.Parts.Any(part => part is Setting),
            _ => false,
        };

    private static ValueList<(ISymbol, Value)> WidenCaptures(ValueList<(ISymbol, Value)> captures, Func<Value, Value> widen) =>
        captures.Map(capture => (capture.Item1, WidenOptions(capture.Item2, widen)));

    private static bool IsLibraryObject(Value value) => value is Instance { Origin: not null };

    private static CallingContext WidenInputs(CallingContext context, Func<Value, Value> widen) =>
        context with
        {
            This = WidenOptions(context.This, widen),
            Arguments = context.Arguments.Map(argument => WidenOptions(argument, widen)),
            Captures = WidenCaptures(context.Captures, widen),
            StartupCondition = context.StartupCondition is { } condition ? condition.MergeBranches() : null,
        };

    private static Value WidenData(Value value, int contextCount) =>
        value switch
        {
            MarkerValue or Constant { Content: null or bool } or Instance { IsPinned: true } => value,
            _ when CanAffectRemoteCalls(value, contextCount) => value,
            Constant { Content: string }
            or TextValue
            or EnumMember when contextCount < InterpreterLimits.MaxContextsWithStrings => value,
            Constant or TextValue or EnumMember => Value.Unknown,
            Instance instance => GetPlaceholder(instance),
            _ => value,
        };

    /// <summary>
    /// Widens each alternative of a value. The caller's branch variables are merged in the conditions of the alternatives,
    /// because otherwise no two calling contexts would be equal.
    /// </summary>
    private static Value WidenOptions(Value value, Func<Value, Value> widen) =>
        value is Union union
            ? Union.Create(
                union.Alternatives.Map(option => new GuardedValue(widen(option.Value), option.Condition.MergeBranches()))
            )
            : widen(value);

    private static Value ReduceToType(Value value, CallScope scope)
    {
        if (value is Function function)
        {
            // The callee will not receive the delegate, so its invocation is attributed to the caller.
            var caller = scope
                .WithCallbackMode()
                .WithMaxStrength(CallDependencyStrength.Unknown, "the callback is passed to recursive code");
            scope.Graph.Dispatcher.Delegates.AddInvocation(function, caller);
            return Value.NextStep;
        }

        return value switch
        {
            Instance { IsPinned: true } or Instance { Connection: not null } or MarkerValue => value,
            Instance instance => GetPlaceholder(instance),
            _ => Value.Unknown,
        };
    }

    private static Value GetPlaceholder(Instance instance) =>
        instance.Type is { IsSource: true } type ? type.GetPlaceholder(instance.IsExact) : Value.Unknown;
}

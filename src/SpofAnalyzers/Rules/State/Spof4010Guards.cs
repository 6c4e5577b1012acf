namespace SpofAnalyzers.Rules;

/// <summary>Reports SPOF4010 for a static flag that a method tests, sets and clears to keep other requests or runs out.</summary>
internal sealed class Spof4010Guards() : TypeRule(Spof4010.Rule)
{
    /// <summary>The words that identify a flag that only describes the state of its own process.</summary>
    private static readonly string[] Local = ["init", "dispos", "warn", "log", "metric", "ready", "warm", "cache"];

    public override IReadOnlyList<string> Bases =>
        ["ControllerBase", "Hub", "PageModel", "BackgroundService", "IHostedService", "IJob", .. MessageConsumers.Interfaces];

    public override RuleFinding? JudgeType(INamedTypeSymbol type, FactContext context, CancellationToken cancellationToken)
    {
        foreach (var flag in type.GetMembers().OfType<IFieldSymbol>().Where(IsFlag))
        {
            if (
                type.GetMembers()
                    .OfType<IMethodSymbol>()
                    .Any(m =>
                        SourceBodies.BodiesInCompilation(context).BodyOfMethod(m, cancellationToken) is { } body
                        && Guards(body, flag)
                    )
            )
            {
                return Finding(flag.Locations[0], Spof4010.Fix, $"The static flag '{flag.Name}'").With("dependencyKind", "lock");
            }
        }

        return null;
    }

    private static bool IsFlag(IFieldSymbol field) =>
        field
            is {
                IsStatic: true,
                IsReadOnly: false,
                IsConst: false,
                IsImplicitlyDeclared: false,
                Type.SpecialType: SpecialType.System_Boolean or SpecialType.System_Int32
            }
        && !field.GetAttributes().Any(a => a.AttributeClass?.Name == "ThreadStaticAttribute")
        && !Local.Any(w => field.Name.IndexOf(w, StringComparison.OrdinalIgnoreCase) >= 0);

    /// <summary>Returns true if the body tests the flag in a condition, sets it and clears it.</summary>
    private static bool Guards(IOperation body, IFieldSymbol flag)
    {
        bool isAsked = false,
            isSet = false,
            isCleared = false;
        foreach (var operation in body.Descendants())
        {
            switch (operation)
            {
                case IConditionalOperation choice:
                    isAsked |= choice.Condition.DescendantsAndSelf().Any(o => Is(o, flag));
                    break;
                case ISimpleAssignmentOperation assignment when Is(assignment.Target, flag):
                    Note(assignment.Value);
                    break;
                case IInvocationOperation
                {
                    TargetMethod:
                    { Name: "Exchange" or "CompareExchange" or "Write", ContainingType.Name: "Interlocked" or "Volatile" }
                } call when call.Arguments.Length > 1 && Is(call.Arguments[0].Value, flag):
                    Note(call.Arguments[1].Value);
                    break;
            }
        }

        return isAsked && isSet && isCleared;

        void Note(IOperation value)
        {
            isSet |= value.ConstantValue is { HasValue: true, Value: true or > 0 };
            isCleared |= value.ConstantValue is { HasValue: true, Value: false or 0 };
        }
    }

    private static bool Is(IOperation operation, IFieldSymbol flag) =>
        operation is IFieldReferenceOperation reference && SymbolEqualityComparer.Default.Equals(reference.Field, flag);
}

namespace SpofAnalyzers.Rules;

/// <summary>
/// Reports SPOF4010 for a static flag that is used as a lock: a method tests, sets and clears it so that only one request or job
/// runs at a time.
/// </summary>
internal sealed class Spof4010Guards() : TypeRule(Spof4010.Rule)
{
    /// <summary>The words that identify a flag that only describes the state of its own process.</summary>
    private static readonly string[] ProcessLocalFlagWords =
    [
        "init",
        "dispos",
        "warn",
        "log",
        "metric",
        "ready",
        "warm",
        "cache",
    ];

    public override IReadOnlyList<string> BaseTypeNames =>
        ["ControllerBase", "Hub", "PageModel", "BackgroundService", "IHostedService", "IJob", .. MessageConsumers.Interfaces];

    public override RuleFinding? AnalyzeType(INamedTypeSymbol type, FactContext context, CancellationToken cancellationToken)
    {
        foreach (var flag in type.GetMembers().OfType<IFieldSymbol>().Where(IsCandidateFlag))
        {
            var methodBodies = type.GetMembers()
                .OfType<IMethodSymbol>()
                .Select(m => SourceOperations.Get(context).GetMethodBody(m, cancellationToken));
            if (methodBodies.Any(body => body is not null && UsesFlagAsLock(body, flag)))
            {
                return CreateFinding(flag.Locations[0], Spof4010.FixText, $"The static flag '{flag.Name}'")
                    .WithProperty("dependencyKind", "lock");
            }
        }

        return null;
    }

    private static bool IsCandidateFlag(IFieldSymbol field) =>
        field
            is {
                IsStatic: true,
                IsReadOnly: false,
                IsConst: false,
                IsImplicitlyDeclared: false,
                Type.SpecialType: SpecialType.System_Boolean or SpecialType.System_Int32
            }
        && !field.GetAttributes().Any(a => a.AttributeClass?.Name == "ThreadStaticAttribute")
        && !ProcessLocalFlagWords.Any(w => field.Name.IndexOf(w, StringComparison.OrdinalIgnoreCase) >= 0);

    /// <summary>Returns true if the body tests the flag in a condition, sets it and clears it.</summary>
    private static bool UsesFlagAsLock(IOperation body, IFieldSymbol flag)
    {
        bool isTested = false,
            isSet = false,
            isCleared = false;
        foreach (var operation in body.Descendants())
        {
            switch (operation)
            {
                case IConditionalOperation choice:
                    isTested |= choice.Condition.DescendantsAndSelf().Any(o => IsFlagReference(o, flag));
                    break;
                case ISimpleAssignmentOperation assignment when IsFlagReference(assignment.Target, flag):
                    RecordAssignment(assignment.Value);
                    break;
                case IInvocationOperation
                {
                    TargetMethod:
                    { Name: "Exchange" or "CompareExchange" or "Write", ContainingType.Name: "Interlocked" or "Volatile" }
                } call when call.Arguments.Length > 1 && IsFlagReference(call.Arguments[0].Value, flag):
                    RecordAssignment(call.Arguments[1].Value);
                    break;
            }
        }

        return isTested && isSet && isCleared;

        void RecordAssignment(IOperation value)
        {
            isSet |= value.ConstantValue is { HasValue: true, Value: true or > 0 };
            isCleared |= value.ConstantValue is { HasValue: true, Value: false or 0 };
        }
    }

    private static bool IsFlagReference(IOperation operation, IFieldSymbol flag) =>
        operation is IFieldReferenceOperation reference && SymbolEqualityComparer.Default.Equals(reference.Field, flag);
}

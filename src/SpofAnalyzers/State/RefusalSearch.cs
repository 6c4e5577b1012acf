namespace SpofAnalyzers.State;

/// <summary>Specifies when code turns a request away because of a lookup.</summary>
[Flags]
internal enum Refusals
{
    None = 0,

    /// <summary>It does so if the entry exists.</summary>
    OnHit = 1,

    /// <summary>It does so if the entry is missing.</summary>
    OnMiss = 2,
}

/// <summary>Follows the result that a lookup has for a missing entry to the branches that refuse a request.</summary>
internal sealed class RefusalSearch(ValueOriginTracer origins, FactContext context, CancellationToken cancellationToken)
{
    /// <summary>The first words of the members and results of ASP.NET Core that refuse a request.</summary>
    private static readonly string[] RefusingWords =
    [
        "Abort",
        "BadRequest",
        "Challenge",
        "Conflict",
        "Fail",
        "Forbid",
        "NotFound",
        "Problem",
        "Reject",
        "StatusCode",
        "Unauthorized",
    ];

    private readonly ForwardFlow _flow = new(context, cancellationToken);

    /// <summary>Returns the refusals that depend on a read. Only a lookup of one entry has any.</summary>
    public Refusals Find(MemoryAccess read)
    {
        if (read.Key is null && read.Site is not IInvocationOperation { Type.SpecialType: SpecialType.System_Boolean })
        {
            return Refusals.None;
        }

        var results = ForwardFlow.GetOutValues(read.Site).Select(value => new Miss(value, IsTrue: false));
        return FlowSearch
            .CreateAcrossMethods(results.Prepend(new(read.Site, read.Kind == ContainerOperation.Insert)), GetNext)
            .GetNodes()
            .Aggregate(Refusals.None, (all, miss) => all | FindRefusals(miss));
    }

    private IEnumerable<Miss> GetNext(Miss miss)
    {
        var (value, isTrue) = miss;
        return value.Parent switch
        {
            IUnaryOperation { OperatorKind: UnaryOperatorKind.Not } not => [new(not, !isTrue)],
            IBinaryOperation test => IsReversedBy(test, value) is { } isReversed ? [new(test, isTrue != isReversed)] : [],
            IIsPatternOperation test => [new(test, isTrue != MatchesMissingValue(test.Pattern))],
            IMemberReferenceOperation member => [new(member, isTrue)],
            IConditionalOperation choice when choice.Condition == value => GetConstantResults(choice, isTrue),
            _ => ForwardFlow.GetLocalCopies(value).Concat(_flow.GetReceivingCalls(value)).Select(copy => new Miss(copy, isTrue)),
        };
    }

    /// <summary>Returns true if a test is true where its operand is false, null or zero; null if it computes something else.</summary>
    private static bool? IsReversedBy(IBinaryOperation test, IOperation operand)
    {
        var isLeft = test.LeftOperand == operand;
        var other = (isLeft ? test.RightOperand : test.LeftOperand).UnwrapConversions().ConstantValue;
        var isComparedWithDefault = other is { HasValue: true, Value: null or false or 0 };
        return test.OperatorKind switch
        {
            BinaryOperatorKind.ConditionalAnd or BinaryOperatorKind.ConditionalOr or BinaryOperatorKind.Add => false,
            BinaryOperatorKind.Equals => isComparedWithDefault,
            BinaryOperatorKind.NotEquals => !isComparedWithDefault,
            BinaryOperatorKind.GreaterThan or BinaryOperatorKind.GreaterThanOrEqual => !isLeft,
            BinaryOperatorKind.LessThan or BinaryOperatorKind.LessThanOrEqual => isLeft,
            _ => null,
        };
    }

    private static bool MatchesMissingValue(IPatternOperation pattern) =>
        pattern switch
        {
            INegatedPatternOperation negation => !MatchesMissingValue(negation.Pattern),
            IConstantPatternOperation constant => constant.Value.UnwrapConversions().ConstantValue.Value is null or false or 0,
            _ => false,
        };

    /// <summary>Returns the calls of a method that answers a miss with a constant, such as <c>false</c> or <c>null</c>.</summary>
    private IEnumerable<Miss> GetConstantResults(IConditionalOperation choice, bool isTrue)
    {
        var result =
            choice.Type is null ? GetResult(GetStatements(choice, isTrue))
            : isTrue ? choice.WhenTrue
            : choice.WhenFalse;
        return result?.UnwrapConversionsAndAwaits().ConstantValue is { HasValue: true, Value: null or bool } constant
            ? [new(result, constant.Value is true)]
            : [];
    }

    private Refusals FindRefusals(Miss miss)
    {
        if (miss.Value.Parent is not IConditionalOperation choice || choice.Condition != miss.Value)
        {
            return Refusals.None;
        }

        var (ofGuard, ofRest) = miss.IsTrue ? (Refusals.OnMiss, Refusals.OnHit) : (Refusals.OnHit, Refusals.OnMiss);
        if (choice.WhenTrue.DescendantsAndSelf().Any(IsRefusal))
        {
            return ofGuard;
        }

        var rest = GetStatements(choice, isTrue: false);
        var certain = rest.TakeWhile(statement => statement is not (IConditionalOperation or ITryOperation or ILoopOperation));
        if (certain.SelectMany(statement => statement.DescendantsAndSelf()).Any(IsRefusal))
        {
            return ofRest;
        }

        // A guard clause refuses in the program's own terms, unless it returns the entry or both branches only give an answer.
        var exit = GetStatements(choice.WhenTrue).LastOrDefault() as IReturnOperation;
        var isGuard =
            exit is not null
            && !origins.Trace(exit.ReturnedValue).Has(ValueSources.Previous)
            && !GetConstantResults(choice, miss.IsTrue).Any()
            && rest.Count > 0;
        return isGuard ? ofGuard : Refusals.None;
    }

    private static bool IsRefusal(IOperation operation)
    {
        var member = operation switch
        {
            IInvocationOperation call => call.TargetMethod,
            IObjectCreationOperation creation => creation.Type,
            IAssignmentOperation { Target: IPropertyReferenceOperation target } => target.Property,
            _ => (ISymbol?)null,
        };
        return operation is IThrowOperation
            || (
                (member as ITypeSymbol ?? member?.ContainingType).IsInNamespace("Microsoft.AspNetCore")
                && MethodNameVerbs.StartsWithWord(member!.Name, RefusingWords)
            );
    }

    /// <summary>Returns the statements that run for one result of a condition, up to the end of the enclosing blocks.</summary>
    private static List<IOperation> GetStatements(IConditionalOperation choice, bool isTrue)
    {
        var following = choice
            .GetAncestors()
            .TakeWhile(outer => outer is IBlockOperation or ILockOperation && choice.Type is null)
            .OfType<IBlockOperation>()
            .SelectMany(block => block.Operations.Where(statement => statement.Syntax.SpanStart >= choice.Syntax.Span.End));
        var statements = GetStatements(isTrue ? choice.WhenTrue : choice.WhenFalse).Concat(following).ToList();
        var exit = statements.FindIndex(statement => statement is IReturnOperation or IThrowOperation);
        return exit < 0 ? statements : statements.GetRange(0, exit + 1);
    }

    private static IEnumerable<IOperation> GetStatements(IOperation? branch) =>
        branch switch
        {
            null => [],
            IBlockOperation block => block.Operations.AsEnumerable(),
            _ => [branch],
        };

    private static IOperation? GetResult(List<IOperation> statements)
    {
        var result = (statements.LastOrDefault() as IReturnOperation)?.ReturnedValue;
        return result?.UnwrapConversions() is IInvocationOperation { TargetMethod.Name: "FromResult", Arguments: [var only] }
            ? only.Value
            : result;
    }

    /// <summary>An expression, and whether it is true or false (also null or zero) when the entry is missing.</summary>
    private sealed record Miss(IOperation Value, bool IsTrue);
}

namespace SpofAnalyzers.Search;

/// <summary>Follows a value from the expression that produces it to the expressions that receive it.</summary>
internal sealed class ForwardFlow(FactContext context, CancellationToken cancellationToken)
{
    /// <summary>Returns the next expressions in the same member that evaluate to the value.</summary>
    public static IEnumerable<IOperation> GetLocalCopies(IOperation value) =>
        value.Parent switch
        {
            IConversionOperation or IAwaitOperation or ICoalesceOperation or ICoalesceAssignmentOperation => [value.Parent],
            IConditionalOperation { Type: not null } choice when choice.Condition != value => [choice],
            ISwitchExpressionArmOperation { Parent: { } choice } arm when arm.Value == value => [choice],
            IConditionalAccessOperation access when access.WhenNotNull == value => [access],
            IConditionalAccessOperation access => access
                .WhenNotNull.Descendants()
                .OfType<IConditionalAccessInstanceOperation>()
                .Take(1),
            IInvocationOperation { TargetMethod.Name: "ConfigureAwait" or "AsTask" } call => [call],
            IArgumentOperation { Parent: IInvocationOperation { TargetMethod.Name: "FromResult" } call } => [call],
            IVariableInitializerOperation { Parent: IVariableDeclaratorOperation variable } => FindReads(variable),
            ISimpleAssignmentOperation { Target: ILocalReferenceOperation local } assignment when assignment.Value == value =>
            [
                assignment,
                .. FindReads(local),
            ],
            IIsPatternOperation test when test.Value == value => FindReads(test.Pattern),
            _ => [],
        };

    /// <summary>Returns the reads of the variables that receive the items or the parts of the value.</summary>
    public static IEnumerable<IOperation> GetParts(IOperation value) =>
        value.Parent switch
        {
            IForEachLoopOperation loop when loop.Collection == value => loop
                .LoopControlVariable.DescendantsAndSelf()
                .SelectMany(FindReads),
            IDeconstructionAssignmentOperation assignment when assignment.Value == value => assignment
                .Target.Descendants()
                .SelectMany(FindReads),
            _ => [],
        };

    /// <summary>Returns the reads of the locals that a call assigns through <c>out</c> arguments.</summary>
    public static IEnumerable<IOperation> GetOutValues(IOperation call) => GetOutTargets(call).SelectMany(FindReads);

    /// <summary>Returns the variables that a call assigns through <c>out</c> arguments.</summary>
    public static IEnumerable<IOperation> GetOutTargets(IOperation call) =>
        from argument in call.ChildOperations.OfType<IArgumentOperation>()
        where argument.Parameter?.RefKind == RefKind.Out
        select (argument.Value as IDeclarationExpressionOperation)?.Expression ?? argument.Value;

    /// <summary>Returns true if the function gives the value to its caller, as its result or in an <c>out</c> parameter.</summary>
    public static bool IsReturned(IOperation value) =>
        value.Parent
            is IReturnOperation
                or ISimpleAssignmentOperation { Target: IParameterReferenceOperation { Parameter.RefKind: RefKind.Out } }
        || GetOutTargets(value).Any(target => target is IParameterReferenceOperation);

    /// <summary>Returns the next expressions that evaluate to the value, including those in callers and called methods.</summary>
    public IEnumerable<IOperation> GetCopies(IOperation value) =>
        GetLocalCopies(value).Concat(GetReceivingCalls(value)).Concat(GetParameterReads(value));

    /// <summary>Returns the calls of the method that returns the value. The result is empty if the value is not returned.</summary>
    public IEnumerable<IOperation> GetReceivingCalls(IOperation value) =>
        IsReturned(value) && value.GetEnclosingSymbol() is IMethodSymbol { MethodKind: not MethodKind.AnonymousFunction } method
            ? MemberUses.Get(context).Find(method, cancellationToken)
            : [];

    private IEnumerable<IOperation> GetParameterReads(IOperation value)
    {
        if (value.Parent is not IArgumentOperation { Parameter: { } parameter, Parent: IInvocationOperation call })
        {
            return [];
        }

        var body = SourceOperations.Get(context).GetMethodBody(call.TargetMethod, cancellationToken);
        return body.Descendants().OfType<IParameterReferenceOperation>().Where(read => read.Parameter.Name == parameter.Name);
    }

    private static IEnumerable<IOperation> FindReads(IOperation variable)
    {
        var symbol = variable switch
        {
            ILocalReferenceOperation reference => reference.Local,
            IVariableDeclaratorOperation declarator => declarator.Symbol,
            IDeclarationPatternOperation pattern => pattern.DeclaredSymbol,
            IRecursivePatternOperation pattern => pattern.DeclaredSymbol,
            _ => null,
        };
        if (symbol is ILocalSymbol local)
        {
            return ValueFlow.FindReads(local, variable).Where(read => read != variable);
        }

        return variable is INegatedPatternOperation negation ? FindReads(negation.Pattern) : [];
    }
}

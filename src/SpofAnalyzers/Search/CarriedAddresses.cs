namespace SpofAnalyzers.Search;

/// <summary>Finds the constant URLs that callers put into an object of the program, such as its own request, for code that sends it.</summary>
internal sealed class CarriedAddresses(FactContext context, CancellationToken cancellationToken)
{
    /// <summary>Returns the constants with which an address starts for some of the objects that it is read from.</summary>
    public IEnumerable<(AddressFact Literal, IOperation Creation)> Find(IOperation address)
    {
        var inputs = FlowSearch
            .CreateAcrossMethods([address.UnwrapConversionsAndAwaits()], GetStarts)
            .GetNodes()
            .Select(GetInput)
            .OfType<ISymbol>()
            .ToList();
        return from type in inputs
                .Select(input => input.ContainingType)
                .Distinct<INamedTypeSymbol>(SymbolEqualityComparer.Default)
            from creation in FindCreations(type)
            where IsHandedOn(creation) && !DevelopmentOnlyCode.IsDevelopmentOnly(creation)
            from value in GetGivenValues(creation, inputs)
            from literal in ValueFlow.ResolveAddress(value, context, cancellationToken).Literals
            select (literal, (IOperation)creation);
    }

    /// <summary>Returns true if code of the program receives an object. One that goes into a list or a store is data.</summary>
    private static bool IsHandedOn(IOperation creation) =>
        new FlowSearch<IOperation>([creation], ForwardFlow.GetLocalCopies).Any(value =>
            value.Parent
                is IReturnOperation
                    or IInvalidOperation
                    or ISymbolInitializerOperation
                    or IArgumentOperation { Parameter.ContainingSymbol.DeclaringSyntaxReferences.IsEmpty: false }
                    or IInvocationOperation { TargetMethod.DeclaringSyntaxReferences.IsEmpty: false }
        ) == true;

    /// <summary>Returns the constructor parameter or property through which the creator of an object supplies a value.</summary>
    private static ISymbol? GetInput(IOperation value) =>
        value switch
        {
            IParameterReferenceOperation
            {
                Parameter: { ContainingSymbol: IMethodSymbol { MethodKind: MethodKind.Constructor } } parameter
            } => parameter,
            IPropertyReferenceOperation { Property: { IsStatic: false, DeclaringSyntaxReferences.IsEmpty: false } property } =>
                property,
            _ => null,
        };

    private static IEnumerable<IOperation> GetGivenValues(IObjectCreationOperation creation, List<ISymbol> inputs)
    {
        // The parameter of a positional record has the name of its property.
        var arguments = creation.Arguments.Where(argument =>
            IsInput(argument.Parameter)
            || (creation.Type!.IsRecord && creation.Type.GetMembers(argument.Parameter!.Name).Any(IsInput))
        );
        var assignments = (creation.Initializer?.Initializers.OfType<ISimpleAssignmentOperation>() ?? []).Where(assignment =>
            IsInput((assignment.Target as IPropertyReferenceOperation)?.Property)
        );
        return arguments.Select(argument => argument.Value).Concat(assignments.Select(assignment => assignment.Value));

        bool IsInput(ISymbol? symbol) => inputs.Contains(symbol?.OriginalDefinition, CrossCompilationSymbolComparer.Instance);
    }

    private IEnumerable<IObjectCreationOperation> FindCreations(INamedTypeSymbol type) =>
        from compilation in context.Sources.GetCompilationsThatCanReference(type)
        from tree in FileWordFilter.FindFiles(compilation, type.Name, cancellationToken)
        let names = SyntaxNameIndex.Get(tree, cancellationToken)
        from syntax in names.GetObjectCreations(type.Name).Concat(names.GetObjectCreations(name: ""))
        let creation = SourceOperations.Get(context).GetOperation(syntax, cancellationToken) as IObjectCreationOperation
        where creation?.Type?.Name == type.Name
        select creation;

    /// <summary>Returns the expressions with whose text a value starts. The default of a missing value is none.</summary>
    private IEnumerable<IOperation> GetStarts(IOperation value)
    {
        var starts = value switch
        {
            IBinaryOperation sum => [sum.LeftOperand],
            ICoalesceOperation choice => [choice.Value],
            IInterpolatedStringOperation text => text.Parts.Take(1).Select(part => part.ChildOperations.First()),
            IObjectCreationOperation { Type.Name: "StringBuilder", Arguments.IsEmpty: true } builder => ObjectPropertyValues
                .FromExpression(builder)
                .Calls.Take(1)
                .SelectMany(GetFirstText),
            IObjectCreationOperation { Type.Name: "StringBuilder" or "Uri" or "UriBuilder", Arguments: [var first, ..] } =>
            [
                first.Value,
            ],
            IInvocationOperation { TargetMethod.DeclaringSyntaxReferences.IsEmpty: true } call => call.Instance is { } text
                ? [text]
                : GetFirstText(call),
            IPropertyReferenceOperation { Instance: { Type.Name: "Uri" or "UriBuilder" } uri } => [uri],
            _ => ValueFlow.GetSources(value, context, cancellationToken),
        };
        return starts.Select(start => start.UnwrapConversionsAndAwaits());

        static IEnumerable<IOperation> GetFirstText(IInvocationOperation call) =>
            call
                .Arguments.Select(argument => argument.Value)
                .SkipWhile(format =>
                    format.ConstantValue.Value is string text && text.StartsWith("{0}", StringComparison.Ordinal)
                )
                .Take(1);
    }
}

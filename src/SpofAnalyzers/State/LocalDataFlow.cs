namespace SpofAnalyzers.State;

/// <summary>
/// Records the values that flow into the locals of one body: through assignments, out arguments, loops and patterns, and through
/// later mutations such as <c>cart.Items.Add(item)</c>. The analysis is flow-insensitive.
/// </summary>
internal sealed class LocalDataFlow
{
    private readonly Dictionary<ILocalSymbol, List<IOperation>> _assignedValues = new(SymbolEqualityComparer.Default);
    private readonly Dictionary<ILocalSymbol, List<IOperation>> _storedValues = new(SymbolEqualityComparer.Default);

    public LocalDataFlow(CodeBody body)
    {
        foreach (var root in body.Operations)
        {
            foreach (var operation in root.DescendantsAndSelf())
            {
                Visit(operation);
            }
        }
    }

    /// <summary>Returns the values that are assigned to the local.</summary>
    public IReadOnlyList<IOperation> GetAssignedValues(ILocalSymbol local) =>
        _assignedValues.TryGetValue(local, out var sources) ? sources : [];

    /// <summary>Returns the values that are stored into the object that the local refers to, after its creation.</summary>
    public IReadOnlyList<IOperation> GetStoredValues(ILocalSymbol local) =>
        _storedValues.TryGetValue(local, out var content) ? content : [];

    /// <summary>
    /// Returns the object that a call or assignment mutates and the values it stores, or null if it stores none.
    /// </summary>
    public static (IOperation Target, IEnumerable<IOperation> Values)? GetMutation(IOperation operation)
    {
        switch (operation)
        {
            case IInvocationOperation { Instance: { } instance } call when instance.Type is not null:
                var name = call.TargetMethod.Name;
                var storesArguments = ContainerOperations.IsContainerOrChannelEnd(instance.Type)
                    ? ContainerOperations.ClassifyMethod(name) is ContainerOperation.Insert or ContainerOperation.Update
                    : ArgumentStorageDetector.StoresAnArgument(call.TargetMethod);
                if (storesArguments)
                {
                    var argumentValues = call.Arguments.Select(a => a.Value);
                    var dataValues = argumentValues.Where(v =>
                        v.UnwrapConversions().Type is { } type && DomainTypeClassifier.CanCarryCallerData(type)
                    );
                    return (instance, dataValues);
                }

                return null;

            case IAssignmentOperation { Target: IMemberReferenceOperation { Instance: { } owner } } assignment
                when assignment is not ICoalesceAssignmentOperation
                    && assignment.Value.Type is { } valueType
                    && DomainTypeClassifier.CanCarryCallerData(valueType):
                return (owner, [assignment.Value]);

            default:
                return null;
        }
    }

    /// <summary>Returns the local at the start of a member path (<c>cart</c> in <c>cart.Items</c>), or null.</summary>
    public static ILocalSymbol? FindRootLocal(IOperation operation)
    {
        while (true)
        {
            switch (operation.UnwrapConversions())
            {
                case ILocalReferenceOperation local:
                    return local.Local;
                case IMemberReferenceOperation { Instance: { } instance }:
                    operation = instance;
                    break;
                default:
                    return null;
            }
        }
    }

    private void Visit(IOperation operation)
    {
        switch (operation)
        {
            case IVariableDeclaratorOperation declarator when declarator.GetVariableInitializer() is { } initializer:
                _assignedValues.GetOrAddNew(declarator.Symbol).Add(initializer.Value);
                break;

            case IDeconstructionAssignmentOperation deconstruction:
                foreach (var local in GetReferencedLocals(deconstruction.Target))
                {
                    _assignedValues.GetOrAddNew(local).Add(deconstruction.Value);
                }

                break;

            case IAssignmentOperation { Target: ILocalReferenceOperation target } assignment:
                _assignedValues.GetOrAddNew(target.Local).Add(assignment.Value);
                break;

            case IArgumentOperation { Parameter.RefKind: RefKind.Out or RefKind.Ref } argument:
                foreach (var local in GetReferencedLocals(argument.Value))
                {
                    if (argument.Parent is { } call)
                    {
                        _assignedValues.GetOrAddNew(local).Add(call);
                    }
                }

                break;

            case IForEachLoopOperation loop:
                foreach (var local in loop.Locals)
                {
                    _assignedValues.GetOrAddNew(local).Add(loop.Collection);
                }

                break;

            case IDeclarationPatternOperation { DeclaredSymbol: ILocalSymbol local } pattern
                when FindMatchedValue(pattern) is { } matched:
                _assignedValues.GetOrAddNew(local).Add(matched);
                break;

            case IRecursivePatternOperation { DeclaredSymbol: ILocalSymbol local } pattern
                when FindMatchedValue(pattern) is { } matched:
                _assignedValues.GetOrAddNew(local).Add(matched);
                break;
        }

        if (GetMutation(operation) is { } mutation && FindRootLocal(mutation.Target) is { } owner)
        {
            foreach (var value in mutation.Values)
            {
                _storedValues.GetOrAddNew(owner).Add(value);
            }
        }
    }

    private static IEnumerable<ILocalSymbol> GetReferencedLocals(IOperation target) =>
        target.DescendantsAndSelf().OfType<ILocalReferenceOperation>().Select(l => l.Local);

    private static IOperation? FindMatchedValue(IOperation pattern)
    {
        for (var ancestor = pattern.Parent; ancestor is not null; ancestor = ancestor.Parent)
        {
            switch (ancestor)
            {
                case IIsPatternOperation test:
                    return test.Value;
                case ISwitchExpressionOperation choice:
                    return choice.Value;
                case ISwitchOperation choice:
                    return choice.Value;
            }
        }

        return null;
    }
}

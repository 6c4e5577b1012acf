namespace SpofAnalyzers.Interpreter;

/// <summary>
/// The inputs that a function, including the functions in it, can read. Other inputs cannot affect its evaluation.
/// </summary>
internal sealed class UsedInputs
{
    private readonly HashSet<string> _variableNames = [];

    /// <summary>
    /// True if the function has code that does not bind, or calls a local function that can read further variables.
    /// </summary>
    private readonly bool _mayUseAll;

    public UsedInputs(IOperation function)
    {
        foreach (var operation in function.Descendants())
        {
            switch (operation)
            {
                case ILocalReferenceOperation { Local: var local }:
                    _variableNames.Add(local.Name);
                    break;
                case IParameterReferenceOperation { Parameter: var parameter }:
                    _variableNames.Add(parameter.Name);
                    // The parameters of primary constructors and extension blocks are read from the receiver.
                    UsesReceiver |=
                        parameter.ContainingSymbol is ITypeSymbol or IMethodSymbol { MethodKind: MethodKind.Constructor };
                    break;
                case IInstanceReferenceOperation { ReferenceKind: InstanceReferenceKind.ContainingTypeInstance }:
                    UsesReceiver = true;
                    break;
                case { Kind: OperationKind.Invalid or OperationKind.None or OperationKind.DynamicInvocation }:
                case IInvocationOperation { TargetMethod.MethodKind: MethodKind.LocalFunction }:
                case IMethodReferenceOperation { Method.MethodKind: MethodKind.LocalFunction }:
                    _mayUseAll = UsesReceiver = true;
                    break;
            }
        }
    }

    public bool UsesReceiver { get; }

    public bool Contains(ISymbol variable) => _mayUseAll || _variableNames.Contains(variable.Name);
}

namespace SpofAnalyzers.Interpreter;

/// <summary>Classifies the operations that the interpreter does not evaluate.</summary>
internal static class OperationKinds
{
    /// <summary>Returns true if an operation calls no user code other than that of its operands.</summary>
    public static bool MakesNoCall(OperationKind kind) =>
        kind
            is OperationKind.Literal
                or OperationKind.Utf8String
                or OperationKind.NameOf
                or OperationKind.SizeOf
                or OperationKind.ArrayCreation
                or OperationKind.ArrayInitializer
                or OperationKind.Range
                or OperationKind.Argument
                or OperationKind.OmittedArgument
                or OperationKind.DeclarationExpression
                or OperationKind.Discard
                or OperationKind.InlineArrayAccess
                or OperationKind.InterpolatedStringHandlerArgumentPlaceholder;
}

namespace SpofAnalyzers.Flow;

/// <summary>A location in source that refers to a member.</summary>
/// <param name="Name">The name of the member at that location.</param>
/// <param name="Model">The semantic model of the file.</param>
internal sealed record MemberReference(SimpleNameSyntax Name, SemanticModel Model)
{
    /// <summary>Returns the invocation, or null if the member is not called here.</summary>
    public IOperation? GetCall(CancellationToken cancellationToken) =>
        SyntaxNameIndex.GetInvocation(Name) is { } call ? Model.GetOperation(call, cancellationToken) : null;

    /// <summary>Returns the type whose code contains the reference.</summary>
    public INamedTypeSymbol? GetContainingType(CancellationToken cancellationToken) =>
        Model.GetEnclosingSymbol(Name.SpanStart, cancellationToken)?.ContainingType;

    /// <summary>Returns true for the operand of <c>nameof</c>, which runs no code.</summary>
    public static bool IsInNameOf(SimpleNameSyntax name) =>
        SyntaxNameIndex.GetMemberAccessOrSelf(name).Parent
            is ArgumentSyntax
            {
                Parent.Parent: InvocationExpressionSyntax { Expression: IdentifierNameSyntax { Identifier.ValueText: "nameof" } }
            };
}

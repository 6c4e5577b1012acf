using SpofAnalyzers.Code;

namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Determines whether an <c>IConfiguration</c> variable is safe to read a full key from. It is not if it may be null, or may hold
/// a section, whose keys are relative.
/// </summary>
internal static class RootConfigurationDetector
{
    /// <summary>Returns false if the source shows that the variable may hold a section or null.</summary>
    public static bool IsLikelyRootConfiguration(ISymbol variable, Compilation compilation)
    {
        if (variable is IParameterSymbol parameter)
        {
            return parameter is { IsOptional: false, NullableAnnotation: not NullableAnnotation.Annotated }
                && !IsPassedSectionByAnyCaller(parameter.ContainingSymbol.Name, compilation);
        }

        var declaration = variable.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax();
        if (declaration is null)
        {
            return true;
        }

        if (variable is ILocalSymbol || declaration.FirstAncestorOrSelf<TypeDeclarationSyntax>() is not { } owner)
        {
            return !ContainsGetSectionCall(declaration);
        }

        var assignments = owner
            .DescendantNodes()
            .OfType<AssignmentExpressionSyntax>()
            .Where(a => IsAssignmentTo(a, variable))
            .ToList();
        var isNullable =
            variable
            is IFieldSymbol { NullableAnnotation: NullableAnnotation.Annotated }
                or IPropertySymbol { NullableAnnotation: NullableAnnotation.Annotated };
        var constructors = owner
            .Members.OfType<ConstructorDeclarationSyntax>()
            .Where(constructor => !constructor.Initializer.IsKind(SyntaxKind.ThisConstructorInitializer))
            .ToList();
        var isAlwaysSet =
            declaration
                .ChildNodes()
                .Any(child => child is EqualsValueClauseSyntax { Value: IdentifierNameSyntax or InvocationExpressionSyntax })
            || (
                !variable.IsStatic
                && constructors.Count > 0
                && !HasBaseConstructorWithCalls(variable.ContainingType)
                && constructors.TrueForAll(constructor =>
                    assignments.Exists(assignment => SetsRequiredValue(assignment, constructor))
                )
            );
        return isAlwaysSet
            && !isNullable
            && !ContainsGetSectionCall(declaration)
            && !assignments.Exists(assignment => ContainsGetSectionCall(assignment) || IsAssignedAfterMethodCall(assignment));
    }

    /// <summary>Returns true if a compilation passes a configuration section to a method of this name.</summary>
    private static bool IsPassedSectionByAnyCaller(string method, Compilation compilation) =>
        FileWordFilter
            .FindFiles(compilation, method, CancellationToken.None)
            .SelectMany(tree => SyntaxNameIndex.Get(tree, CancellationToken.None).GetCalls(method))
            .Any(call => ContainsGetSectionCall(call.ArgumentList));

    /// <summary>A base constructor can call an override before the constructor of its class has run.</summary>
    private static bool HasBaseConstructorWithCalls(INamedTypeSymbol type) =>
        type
            .BaseType.GetSelfAndBaseTypes()
            .OfType<INamedTypeSymbol>()
            .SelectMany(owner => owner.InstanceConstructors)
            .SelectMany(constructor => constructor.DeclaringSyntaxReferences)
            .Any(reference =>
                reference.GetSyntax() is ConstructorDeclarationSyntax body
                && body.DescendantNodes().OfType<InvocationExpressionSyntax>().Any()
            );

    private static bool SetsRequiredValue(AssignmentExpressionSyntax assignment, ConstructorDeclarationSyntax constructor) =>
        constructor.Contains(assignment)
        && !BranchAnalysis.IsConditional(assignment)
        && !constructor.ParameterList.Parameters.Any(parameter =>
            parameter.Default is not null && parameter.Identifier.Text == GetName(assignment.Right)
        );

    private static bool IsAssignmentTo(AssignmentExpressionSyntax assignment, ISymbol variable) =>
        GetName(assignment.Left) == variable.Name;

    private static bool ContainsGetSectionCall(SyntaxNode code) =>
        code.DescendantNodes()
            .OfType<InvocationExpressionSyntax>()
            .Any(call => GetName(call.Expression) is "GetSection" or "GetRequiredSection");

    /// <summary>
    /// Returns true if a constructor calls a method of its class before the assignment. That method would read null.
    /// </summary>
    private static bool IsAssignedAfterMethodCall(AssignmentExpressionSyntax assignment) =>
        assignment.FirstAncestorOrSelf<ConstructorDeclarationSyntax>() is { } constructor
        && constructor
            .DescendantNodes()
            .OfType<InvocationExpressionSyntax>()
            .Any(call =>
                call.Span.End < assignment.SpanStart
                && call.Expression
                    is IdentifierNameSyntax { Identifier.Text: not "nameof" }
                        or MemberAccessExpressionSyntax { Expression: ThisExpressionSyntax }
            );

    private static string? GetName(ExpressionSyntax expression) =>
        ((expression as MemberAccessExpressionSyntax)?.Name ?? expression as SimpleNameSyntax)?.Identifier.ValueText;
}

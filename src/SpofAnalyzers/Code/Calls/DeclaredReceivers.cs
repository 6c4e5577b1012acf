using System.Runtime.CompilerServices;

namespace SpofAnalyzers.Code;

/// <summary>Rules out a use of a member by the declared type of its receiver, without binding the method around it.</summary>
/// <remarks>
/// Names such as <c>GetAsync</c> occur all over a program, and binding is the main cost of a search. Most receivers are fields or
/// parameters, whose types the declarations supply. This class is thread-safe.
/// </remarks>
internal sealed class DeclaredReceivers
{
    private static readonly ConditionalWeakTable<SyntaxNode, HashSet<string>> LocalNames = new();

    private readonly FactContext _context;

    private DeclaredReceivers(FactContext context) => _context = context;

    public static DeclaredReceivers Get(FactContext context) => context.GetOrCreate(c => new DeclaredReceivers(c));

    /// <summary>Returns the simple name of the type that every receiver of a member has; null if its uses need no such receiver.</summary>
    public static string? GetRequiredTypeName(ISymbol member) =>
        member is { IsStatic: false, ContainingType: { Name.Length: > 0, SpecialType: SpecialType.None } owner }
        && !IsExtensionMethod(member)
            ? owner.Name
            : null;

    /// <summary>Returns false if a call or member access certainly does not bind to the member.</summary>
    public bool MayBindTo(SyntaxNode use, ISymbol member, CancellationToken cancellationToken) =>
        GetRequiredTypeName(member) is not { } typeName || MayHaveType(use, [typeName], cancellationToken);

    /// <summary>Returns false if the receiver of a call or member access is no subtype of a type with one of the simple names.</summary>
    public bool MayHaveType(SyntaxNode use, string[] typeNames, CancellationToken cancellationToken) =>
        FindTypeNames(use, cancellationToken)?.Any(typeNames.Contains) != false;

    /// <summary>Returns the simple names of a receiver's type and of its supertypes; null if one of them is unknown.</summary>
    public IEnumerable<string>? FindTypeNames(SyntaxNode use, CancellationToken cancellationToken)
    {
        if (
            FindReceiverType((use as InvocationExpressionSyntax)?.Expression ?? use, cancellationToken)
            is not INamedTypeSymbol type
        )
        {
            return null;
        }

        var supertypes = type.GetSelfAndBaseTypes().Concat(type.AllInterfaces);
        return supertypes.Any(supertype => supertype.TypeKind == TypeKind.Error)
            ? null
            : supertypes.Select(supertype => supertype.Name).Distinct();
    }

    private ITypeSymbol? FindReceiverType(SyntaxNode member, CancellationToken cancellationToken)
    {
        if (member is IdentifierNameSyntax { Parent: InvocationExpressionSyntax } called)
        {
            return (FindSymbol(called, cancellationToken) as IMethodSymbol)?.ContainingType;
        }

        if (member is not MemberAccessExpressionSyntax { Expression: IdentifierNameSyntax receiver } access)
        {
            return null;
        }

        return FindSymbol(receiver, cancellationToken) switch
        {
            IParameterSymbol parameter => parameter.Type,
            IFieldSymbol field => field.Type,
            IPropertySymbol property => property.Type,

            // In the static form of an extension method, the receiver is the first argument.
            INamedTypeSymbol type when !type.GetMembers(access.Name.Identifier.ValueText).Any(IsExtensionMethod) => type,
            _ => null,
        };
    }

    /// <summary>Returns the parameter, member or type that a name in a method refers to. Returns null if it may be a local.</summary>
    private ISymbol? FindSymbol(IdentifierNameSyntax identifier, CancellationToken cancellationToken)
    {
        var name = identifier.Identifier.ValueText;
        if (
            identifier.FirstAncestorOrSelf<BaseMethodDeclarationSyntax>() is not { Parent: ClassDeclarationSyntax owner } method
            || LocalNames.GetValue(method, FindLocalNames).Contains(name)
        )
        {
            return null;
        }

        var model = _context.GetSemanticModel(identifier.SyntaxTree);
        return FindParameter(method.ParameterList) ?? FindMember() ?? FindParameter(owner.ParameterList) ?? FindType();

        ISymbol? FindParameter(ParameterListSyntax? list) =>
            list?.Parameters.FirstOrDefault(parameter => parameter.Identifier.ValueText == name) is { } declaration
                ? model.GetDeclaredSymbol(declaration, cancellationToken)
                : null;

        ISymbol? FindMember() =>
            model
                .GetDeclaredSymbol(owner, cancellationToken)
                .GetSelfAndBaseTypes()
                .SelectMany(type => type.GetMembers(name))
                .FirstOrDefault(member => model.IsAccessible(method.SpanStart, member));

        ISymbol? FindType() =>
            model
                .GetSpeculativeSymbolInfo(
                    method.SpanStart,
                    SyntaxFactory.IdentifierName(name),
                    SpeculativeBindingOption.BindAsExpression
                )
                .Symbol as INamedTypeSymbol;
    }

    private static bool IsExtensionMethod(ISymbol member) => member is IMethodSymbol { IsExtensionMethod: true };

    /// <summary>Returns the names that a method declares besides its parameters. Any of them may hide a field.</summary>
    private static HashSet<string> FindLocalNames(SyntaxNode method) =>
        [
            .. method
                .DescendantTokens(node => node is not NameSyntax && !(node is ParameterListSyntax && node.Parent == method))
                .Where(token => token.IsKind(SyntaxKind.IdentifierToken))
                .Select(token => token.ValueText),
        ];
}

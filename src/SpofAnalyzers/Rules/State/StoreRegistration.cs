namespace SpofAnalyzers.Rules;

/// <summary>Reads which class a call, creation or assignment registers as a store, whether or not its package is restored.</summary>
/// <param name="match">The registration, or a name in it.</param>
/// <param name="context">The analyzed program.</param>
/// <param name="cancellationToken">Cancels the binding.</param>
internal sealed class StoreRegistration(SyntaxNode match, FactContext context, CancellationToken cancellationToken)
{
    /// <summary>The methods of Microsoft's container and of Autofac with which the last registration wins.</summary>
    private static readonly string[] OverridingMethods = ["Add", "AddSingleton", "AddScoped", "AddTransient", "Replace", "As"];

    /// <summary>Null if nothing is registered here, as in the declaration of a store class.</summary>
    private readonly SyntaxNode? _syntax = match.FirstAncestorOrSelf<SyntaxNode>(node =>
        node is InvocationExpressionSyntax or BaseObjectCreationExpressionSyntax or AssignmentExpressionSyntax
    );

    /// <summary>False if the container may go on using a store that was registered earlier.</summary>
    public bool OverridesEarlierStore =>
        _syntax is not null
        && OverridingMethods.Contains(GetMethodName(GetContainerCall(_syntax)))
        && !GetMethodName(_syntax).Contains("Keyed");

    /// <summary>True if the call removes the earlier stores, so that the library can add its default.</summary>
    public bool IsRemoval => _syntax is not null && GetMethodName(_syntax) == "RemoveAll";

    /// <summary>False if the class is selected at run time, as in a factory with branches.</summary>
    public bool HasKnownClass => Implementations.All(IsOfKnownClass);

    private IEnumerable<ExpressionSyntax> Implementations => GetOperands(_syntax).Select(GetImplementation);

    /// <summary>Returns the type arguments, and the types of the passed instances and of the results of factories.</summary>
    public IEnumerable<ITypeSymbol> GetTypes()
    {
        var typeArguments = _syntax is InvocationExpressionSyntax call ? GetTypeArguments(call) : [];
        return typeArguments.Concat(Implementations).Select(GetExpressionType).OfType<ITypeSymbol>();
    }

    /// <summary>Returns true if the registered class is one of the named classes, or derives from one.</summary>
    public bool DerivesFrom(string[] classes) =>
        GetTypes()
            .OfType<INamedTypeSymbol>()
            .SelectMany(type => LibraryUsage.GetSupertypes(type).Prepend(type))
            .Any(type => classes.Contains(type.Name));

    /// <summary>Returns true if a callback of the registration may select an in-memory database.</summary>
    public bool MayUseInMemoryDatabase()
    {
        var methods = context.Options.Models.GetStoreTriggerNames(VolatileStoreKind.Database, CodePatternKind.Method).ToList();
        return GetOperands(_syntax)
            .SelectMany(operand => operand.DescendantNodes())
            .Any(node => methods.Contains(GetMethodName(node)) && SetupCalls.MayRun(node, context, cancellationToken));
    }

    public static IEnumerable<TypeSyntax> GetTypeArguments(InvocationExpressionSyntax call)
    {
        var method = (call.Expression as MemberAccessExpressionSyntax)?.Name ?? call.Expression;
        return method.DescendantNodes().OfType<TypeArgumentListSyntax>().SelectMany(list => list.Arguments);
    }

    /// <summary>Returns the arguments of a call or creation, or the value of an assignment.</summary>
    public static IEnumerable<ExpressionSyntax> GetOperands(SyntaxNode? node) =>
        node switch
        {
            AssignmentExpressionSyntax assignment => [assignment.Right],
            InvocationExpressionSyntax call => call.ArgumentList.Arguments.Select(argument => argument.Expression),
            BaseObjectCreationExpressionSyntax { ArgumentList: { } list } => list.Arguments.Select(argument =>
                argument.Expression
            ),
            _ => [],
        };

    /// <summary>Returns the call that receives a <c>ServiceDescriptor</c>, or else the registration itself.</summary>
    private static SyntaxNode GetContainerCall(SyntaxNode registration) =>
        registration.Parent is ArgumentSyntax { Parent.Parent: InvocationExpressionSyntax call } ? call : registration;

    private static string GetMethodName(SyntaxNode node) =>
        node is InvocationExpressionSyntax call && SyntaxNameIndex.GetSimpleName(call) is { } name ? name : "";

    private static ExpressionSyntax GetImplementation(ExpressionSyntax argument) =>
        argument switch
        {
            TypeOfExpressionSyntax typeOf => typeOf.Type,
            LambdaExpressionSyntax { ExpressionBody: { } result } => result,
            LambdaExpressionSyntax lambda => MemberWrites.FindSingleReturnExpression(arrow: null, lambda.Block) ?? lambda,
            _ => argument,
        };

    private bool IsOfKnownClass(ExpressionSyntax value) =>
        value is ObjectCreationExpressionSyntax or { Parent: TypeOfExpressionSyntax }
        || GetExpressionType(value)
            is { TypeKind: TypeKind.Class, IsAbstract: false, SpecialType: not SpecialType.System_Object };

    private ITypeSymbol? GetExpressionType(ExpressionSyntax expression) =>
        context.GetSemanticModel(expression.SyntaxTree).GetTypeInfo(expression, cancellationToken).Type;
}

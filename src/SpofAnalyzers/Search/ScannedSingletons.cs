namespace SpofAnalyzers.Search;

/// <summary>Finds the classes that an assembly scan of Scrutor or Autofac registers as singletons.</summary>
/// <remarks>The methods of a scan are matched by name, because its package may not be restored.</remarks>
internal sealed class ScannedSingletons(FactContext context, CancellationToken cancellationToken)
{
    private static readonly string[] SelectionMethods = ["AddClasses", "RegisterAssemblyTypes"];
    private static readonly string[] LifetimeMethods = ["WithSingletonLifetime", "SingleInstance", "WithLifetime"];
    private static readonly string[] TypeFilterMethods = ["AssignableTo", "AssignableToAny", "AsClosedTypesOf"];
    private static readonly string[] InterfaceMethods = ["AsImplementedInterfaces", "AsMatchingInterface"];

    /// <summary>The methods whose effect on the selection is known. Any other method may be a further filter.</summary>
    private static readonly string[] KnownMethods =
    [
        .. SelectionMethods,
        .. LifetimeMethods,
        .. TypeFilterMethods,
        .. InterfaceMethods,
        "As",
        "AsSelf",
        "AsSelfWithInterfaces",
    ];

    /// <summary>Returns the classes that a scan may select. It certainly does if it filters only by base type.</summary>
    public IEnumerable<(INamedTypeSymbol Class, bool IsCertain)> Find(Compilation compilation) =>
        from tree in SelectionMethods
            .SelectMany(name => FileWordFilter.FindFiles(compilation, name, cancellationToken))
            .Distinct()
        from lifetime in LifetimeMethods.SelectMany(SyntaxNameIndex.Get(tree, cancellationToken).GetCalls)
        where lifetime.ArgumentList.Arguments.All(argument => argument.GetLastToken().ValueText == "Singleton")
        let calls = GetCallsOfScan(lifetime)
        where calls.Count > 0 && SetupCalls.MayRun(lifetime, context, cancellationToken)
        from selected in SelectClasses(calls)
        select selected;

    private IEnumerable<(INamedTypeSymbol Class, bool IsCertain)> SelectClasses(List<InvocationExpressionSyntax> calls)
    {
        var filters = calls.Where(call => IsOneOf(call, TypeFilterMethods)).Select(GetNamedTypes).ToList();
        var hasUnknownFilter =
            filters.RemoveAll(types => types.Count == 0) > 0 || calls.Exists(call => !IsOneOf(call, KnownMethods));
        if (filters.Count > 0)
        {
            return from type in GetClasses()
                where filters.TrueForAll(services => IsAssignableToAny(type, services))
                select (type, !hasUnknownFilter);
        }

        var needsInterface =
            calls.Exists(call => IsOneOf(call, InterfaceMethods)) && !calls.Exists(call => IsOneOf(call, ["AsSelf"]));
        return from type in GetClasses() where !needsInterface || HasServiceInterface(type) select (type, false);
    }

    /// <summary>Returns the calls of a chain and of its lambdas, back to the nearest selection; none if it has no selection.</summary>
    private static List<InvocationExpressionSyntax> GetCallsOfScan(SyntaxNode lifetime)
    {
        var calls = new List<InvocationExpressionSyntax>();
        var node = lifetime;
        while (node is InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax access } call)
        {
            var lambdas = call.ArgumentList.Arguments.Where(argument => argument.Expression is LambdaExpressionSyntax);
            calls.Add(call);
            calls.AddRange(lambdas.SelectMany(lambda => lambda.DescendantNodes()).OfType<InvocationExpressionSyntax>());
            if (IsOneOf(call, SelectionMethods))
            {
                return calls;
            }

            node = access.Expression;
        }

        return [];
    }

    /// <summary>Returns the type arguments of a call and the operands of its <c>typeof</c> arguments.</summary>
    private List<ISymbol> GetNamedTypes(InvocationExpressionSyntax call)
    {
        var names = call.Expression is MemberAccessExpressionSyntax { Name: GenericNameSyntax generic }
            ? generic.TypeArgumentList.Arguments
            : call.ArgumentList.DescendantNodes().OfType<TypeOfExpressionSyntax>().Select(typeOf => typeOf.Type);
        var model = context.GetSemanticModel(call.SyntaxTree);
        return
        [
            .. names
                .Select(name => model.GetSymbolInfo(name, cancellationToken).Symbol?.OriginalDefinition)
                .OfType<INamedTypeSymbol>(),
        ];
    }

    private static bool IsOneOf(InvocationExpressionSyntax call, string[] methods) =>
        methods.Contains(SyntaxNameIndex.GetSimpleName(call));

    private static bool IsAssignableToAny(INamedTypeSymbol type, List<ISymbol> services) =>
        type.AllInterfaces.Prepend(type)
            .Any(supertype => services.Contains(supertype.OriginalDefinition, CrossCompilationSymbolComparer.Instance))
        || (type.BaseType is { } baseType && IsAssignableToAny(baseType, services));

    private static bool HasServiceInterface(INamedTypeSymbol type) =>
        LibraryUsage.GetSupertypes(type).Any(supertype => supertype.TypeKind is TypeKind.Interface or TypeKind.Error);

    private IEnumerable<INamedTypeSymbol> GetClasses() =>
        context
            .Sources.AllCompilations.SelectMany(source =>
                source.GetSymbolsWithName(_ => true, SymbolFilter.Type, cancellationToken)
            )
            .OfType<INamedTypeSymbol>()
            .Where(type => type is { TypeKind: TypeKind.Class, IsAbstract: false });
}

namespace SpofAnalyzers.Flow;

/// <summary>Finds the classes that an assembly scan of Scrutor or Autofac registers as singletons.</summary>
internal static class ScannedSingletons
{
    /// <summary>For each library, the call that selects the classes and the later call that sets their lifetime.</summary>
    private static readonly (string Selection, string Lifetime)[] Scans =
    [
        ("AddClasses", "WithSingletonLifetime"),
        ("RegisterAssemblyTypes", "SingleInstance"),
    ];

    /// <summary>Returns the classes that a scan may select. It certainly does if its only filter is <c>AssignableTo</c>.</summary>
    public static IEnumerable<(INamedTypeSymbol Class, bool IsCertain)> Find(
        Compilation compilation,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        from scan in Scans
        from tree in FileWordFilter.FindFiles(compilation, scan.Selection, cancellationToken)
        from call in SyntaxNameIndex.Get(tree, cancellationToken).GetCalls(scan.Lifetime)
        let steps = GetSteps(call, scan.Selection)
        where steps.Count > 0
        let filters = steps.SelectMany(GetNames).ToList()
        let service = filters.OfType<GenericNameSyntax>().FirstOrDefault(name => name.Identifier.ValueText == "AssignableTo")
        let serviceName = service is null ? null : SyntaxNameIndex.GetSimpleName(service.TypeArgumentList.Arguments[0])
        from type in GetClasses(context, cancellationToken)
        where serviceName is null ? type.AllInterfaces.Any(IsInSource) : IsAssignableTo(type, serviceName)
        select (type, service is not null && !filters.Exists(IsOtherFilter));

    /// <summary>Returns true for a call that is neither <c>AssignableTo</c>, an <c>As…</c> method nor a step of the scan.</summary>
    private static bool IsOtherFilter(SimpleNameSyntax name) =>
        SyntaxNameIndex.GetInvocation(name) is not null
        && !name.Identifier.ValueText.StartsWith("As", StringComparison.Ordinal)
        && !Scans.Any(scan => name.Identifier.ValueText == scan.Selection || name.Identifier.ValueText == scan.Lifetime);

    private static bool IsAssignableTo(INamedTypeSymbol type, string serviceName) =>
        LibraryUsage.GetSupertypes(type).Prepend(type).Any(supertype => supertype.Name == serviceName);

    private static bool IsInSource(ISymbol symbol) => !symbol.DeclaringSyntaxReferences.IsEmpty;

    /// <summary>Returns the calls of a chain back to the nearest selection, or none if it has no selection.</summary>
    private static List<InvocationExpressionSyntax> GetSteps(SyntaxNode lifetime, string selection)
    {
        var steps = new List<InvocationExpressionSyntax>();
        var node = lifetime;
        while (node is InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax access } call)
        {
            steps.Add(call);
            if (access.Name.Identifier.ValueText == selection)
            {
                return steps;
            }

            node = access.Expression;
        }

        return [];
    }

    private static IEnumerable<SimpleNameSyntax> GetNames(InvocationExpressionSyntax step) =>
        step
            .ArgumentList.DescendantNodes()
            .OfType<SimpleNameSyntax>()
            .Prepend(((MemberAccessExpressionSyntax)step.Expression).Name);

    private static IEnumerable<INamedTypeSymbol> GetClasses(FactContext context, CancellationToken cancellationToken) =>
        context
            .Sources.AllCompilations.SelectMany(source =>
                source.GetSymbolsWithName(_ => true, SymbolFilter.Type, cancellationToken)
            )
            .OfType<INamedTypeSymbol>()
            .Where(type => type is { TypeKind: TypeKind.Class, IsAbstract: false });
}

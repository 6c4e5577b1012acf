namespace SpofAnalyzers.Connections;

/// <summary>
/// Distinguishes connections that code uses from those that are registered but never resolved. A connection counts as used if a
/// type that exposes it is referenced outside its own declaration and its registrations.
/// </summary>
internal sealed class ConnectionUsageAnalysis(
    FactContext context,
    IReadOnlyList<SyntaxTree> trees,
    CancellationToken cancellationToken
)
{
    private readonly Lazy<bool> _isGateway = new(() => GatewayEndpoints.IsGateway(context, cancellationToken));

    private readonly UnusedClassFinder _unusedTypes = new(context, trees, cancellationToken);

    /// <summary>Returns a copy of the fact with its usage information filled in.</summary>
    public ConnectionFact AddUsage(ConnectionFact fact, IOperation operation, INamedTypeSymbol? contextType)
    {
        if (_unusedTypes.FindUnusedContainingClass(operation.Syntax) is { } type)
        {
            return fact with { Use = ClientUse.Unused, UnusedType = type };
        }

        var types = GetExposedTypeNames(operation, contextType);
        return MarkUnusedIfUnreferenced(fact, types) with
        {
            IsUsedOnlyByGatewayEndpoints = _isGateway.Value && IsUsedOnlyByGatewayEndpoints(operation, types),
        };
    }

    /// <summary>Returns true if only this program's endpoints create the connection or reference its types.</summary>
    private bool IsUsedOnlyByGatewayEndpoints(IOperation operation, IReadOnlyCollection<string>? types)
    {
        if (types is null or { Count: 0 })
        {
            return GatewayEndpoints.IsInsideEndpoint(operation.Syntax, context, cancellationToken);
        }

        // Skip a referenced project that stubs the client library: its declarations are not uses.
        var client = (operation as IInvocationOperation)?.TargetMethod.ContainingAssembly ?? operation.Type?.ContainingAssembly;
        var libraries = context
            .Sources.ReferencedCompilations.Where(c => c.AssemblyName != client?.Name)
            .SelectMany(c => c.SyntaxTrees);
        var mentions = context
            .Trees.Concat(libraries)
            .SelectMany(t => FindTypeReferences(types, t, context.Options.Models, cancellationToken))
            .ToArray();
        return mentions.Length > 0
            && Array.TrueForAll(mentions, m =>
                context.Sources.IsAnalyzed(m.SyntaxTree) && GatewayEndpoints.IsInsideEndpoint(m, context, cancellationToken)
            );
    }

    /// <summary>Fills in the usage of an unbound call from the services that a method of that name registers.</summary>
    public ConnectionFact AddUsage(ConnectionFact fact, SyntaxNode creation)
    {
        if (creation is not InvocationExpressionSyntax call)
        {
            return fact;
        }

        return MarkUnusedIfUnreferenced(
            fact,
            GetRegisteredTypeNames(SyntaxNameIndex.GetSimpleName(call) ?? "", GetTypeArgumentName)
        );

        string? GetTypeArgumentName() =>
            call
                .Expression.DescendantNodes()
                .OfType<TypeArgumentListSyntax>()
                .LastOrDefault()
                ?.Arguments.Select(SyntaxNameIndex.GetSimpleName)
                .FirstOrDefault();
    }

    private ConnectionFact MarkUnusedIfUnreferenced(ConnectionFact fact, IReadOnlyCollection<string>? types)
    {
        if (types is null || IsAnyTypeReferenced(types, context.Trees, context.Options.Models, cancellationToken))
        {
            return fact;
        }

        return fact with
        {
            Use = types.Count == 0 ? ClientUse.Unused : ClientUse.UnusedInThisCompilation,
            TypeNames = types,
        };
    }

    /// <summary>Returns true if any of the files references one of the types to obtain the connection.</summary>
    public static bool IsAnyTypeReferenced(
        IReadOnlyCollection<string> types,
        IEnumerable<SyntaxTree> trees,
        LibraryModels models,
        CancellationToken cancellationToken
    ) => types.Count > 0 && trees.Any(tree => FindTypeReferences(types, tree, models, cancellationToken).Any());

    private static IEnumerable<SimpleNameSyntax> FindTypeReferences(
        IReadOnlyCollection<string> types,
        SyntaxTree tree,
        LibraryModels models,
        CancellationToken cancellationToken
    ) =>
        types
            .SelectMany(type => IdentifierSearch.FindIdentifiers(type, tree, cancellationToken))
            .Where(m => !IsDeclarationOrRegistration(m, types, models));

    /// <summary>
    /// Returns the names of the types that expose the connection. The result is empty if only the surrounding code can use the
    /// connection and does not, and null if the connection is used.
    /// </summary>
    private IReadOnlyCollection<string>? GetExposedTypeNames(IOperation operation, INamedTypeSymbol? contextType)
    {
        if (contextType is not null)
        {
            return GetDbContextServiceNames(operation, contextType);
        }

        if (
            operation is IInvocationOperation { TargetMethod: var method }
            && ConnectionPhase.FindOpeningOperation(operation) is null
        )
        {
            return method.IsStatic && !method.IsExtensionMethod
                ? TraceExposedTypeNames(operation)
                : GetRegisteredTypeNames(method.Name, () => method.TypeArguments[0].Name);
        }

        return TraceExposedTypeNames(operation);
    }

    /// <summary>Returns the names of the services that a library method registers, or null if they are unknown.</summary>
    private IReadOnlyCollection<string>? GetRegisteredTypeNames(string method, Func<string?> getTypeArgumentName)
    {
        if (!method.StartsWith("Add", StringComparison.Ordinal))
        {
            return null;
        }

        var apis = context.Options.Models.GetMethodModels(method);
        var api = Array.Find(apis, a =>
            a.CreatesConnection && (a.TypeArgument is null || a.TypeArgument == getTypeArgumentName())
        );
        if (api is not { Library: { Services.Length: > 0 } library })
        {
            return null;
        }

        return [.. library.Services, .. library.ServiceConsumers];
    }

    private IReadOnlyCollection<string>? TraceExposedTypeNames(IOperation operation)
    {
        var tracer = new ClientUsageTracer(context, cancellationToken);
        return tracer.IsUsed(operation) ? null : AddIndirectConsumers(tracer.ExposedTypeNames);
    }

    /// <summary>Adds the types that use one of the services internally, according to the library models.</summary>
    private IReadOnlyCollection<string> AddIndirectConsumers(IReadOnlyCollection<string> types)
    {
        var libraries = context.Options.Models.Libraries.Where(l => l.Services is [var service, ..] && types.Contains(service));
        var consumers = libraries.SelectMany(l => l.ServiceConsumers);
        return [.. types.Concat(consumers).Distinct()];
    }

    /// <summary>Returns the names of the <c>DbContext</c> and of the service that it is registered as.</summary>
    private static IReadOnlyCollection<string> GetDbContextServiceNames(IOperation operation, INamedTypeSymbol contextType) =>
        operation
            .GetAncestors()
            .Prepend(operation)
            .OfType<IInvocationOperation>()
            .Select(c => c.TargetMethod.TypeArguments.Select(t => t.Name).ToArray())
            .FirstOrDefault(types => types.Contains(contextType.Name))
        ?? [contextType.Name];

    /// <summary>
    /// Returns true if the reference is inside the declaration of one of the types, or registers or creates one, or describes it
    /// to the EF Core tools. A registration as a different service counts as a use, because that service's name is not tracked.
    /// </summary>
    private static bool IsDeclarationOrRegistration(
        SimpleNameSyntax mention,
        IReadOnlyCollection<string> types,
        LibraryModels models
    ) =>
        mention.Parent switch
        {
            TypeArgumentListSyntax { Parent: GenericNameSyntax { Identifier.ValueText: var generic } } arguments
                when IsDbContextSetupName(generic, models)
                    || (
                        ServiceRegistrations.IsRegistration(generic)
                        && arguments.Arguments.All(a => types.Contains(SyntaxNameIndex.GetSimpleName(a)))
                    ) => true,
            TypeOfExpressionSyntax { Parent: AttributeArgumentSyntax } => true,
            MemberAccessExpressionSyntax { Name.Identifier.ValueText: var method } access
                when access.Expression == mention && models.ConnectingMethods.Contains(method) => true,

            // A new client is a separate connection, but a new DbContext uses the same one.
            ObjectCreationExpressionSyntax creation
                when creation.Type == mention && !mention.Identifier.ValueText.EndsWith("Context", StringComparison.Ordinal) =>
                true,
            _ => mention.Ancestors().OfType<BaseTypeDeclarationSyntax>().Any(d => types.Contains(d.Identifier.ValueText)),
        };

    private static bool IsDbContextSetupName(string generic, LibraryModels models) =>
        generic
            is "IDesignTimeDbContextFactory"
                or "AddDbContext"
                or "AddDbContextPool"
                or "AddDbContextFactory"
                or "AddPooledDbContextFactory"
        || models.ConnectingMethods.Contains(generic);
}

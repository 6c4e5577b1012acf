namespace SpofAnalyzers.Connections;

/// <summary>
/// Distinguishes connections that code uses from those that are registered but never resolved. A connection counts as used if a
/// type that exposes it is referenced outside its own declaration and its registrations.
/// </summary>
internal sealed class ConnectionUses(FactContext context, IReadOnlyList<SyntaxTree> trees, CancellationToken cancellationToken)
{
    private readonly Lazy<bool> _isGateway = new(() => GatewayEndpoints.IsGateway(context, cancellationToken));

    private readonly UnusedTypes _unused = new(context, trees, cancellationToken);

    /// <summary>Returns a copy of the fact with its usage information filled in.</summary>
    public ConnectionFact Complete(ConnectionFact fact, IOperation operation, INamedTypeSymbol? contextType)
    {
        if (_unused.Around(operation.Syntax) is { } type)
        {
            return fact with { Use = ClientUse.Nowhere, UnusedType = type };
        }

        var types = TypesOf(operation, contextType);
        return With(fact, types) with { IsOfOwnEndpoints = _isGateway.Value && IsOfOwnEndpoints(operation, types) };
    }

    /// <summary>Returns true if only this program's endpoints create the connection or reference its types.</summary>
    private bool IsOfOwnEndpoints(IOperation operation, IReadOnlyCollection<string>? types)
    {
        if (types is null or { Count: 0 })
        {
            return GatewayEndpoints.Hold(operation.Syntax, context, cancellationToken);
        }

        // Skip a referenced project that stubs the client library: its declarations are not uses.
        var client = (operation as IInvocationOperation)?.TargetMethod.ContainingAssembly ?? operation.Type?.ContainingAssembly;
        var libraries = context
            .Compilation.References.OfType<CompilationReference>()
            .Select(r => r.Compilation)
            .Where(c => c.AssemblyName != client?.Name)
            .SelectMany(c => c.SyntaxTrees);
        var mentions = context
            .Compilation.SyntaxTrees.Concat(libraries)
            .SelectMany(t => Mentions(types, t, context.Options.Models, cancellationToken))
            .ToArray();
        return mentions.Length > 0
            && Array.TrueForAll(mentions, m =>
                context.Compilation.ContainsSyntaxTree(m.SyntaxTree) && GatewayEndpoints.Hold(m, context, cancellationToken)
            );
    }

    /// <summary>Fills in the usage of an unbound call from the services that a method of that name registers.</summary>
    public ConnectionFact Complete(ConnectionFact fact, SyntaxNode made)
    {
        if (made is not InvocationExpressionSyntax call)
        {
            return fact;
        }

        return With(fact, Registered(TreeNames.NameOf(call) ?? "", GetTypeArgumentName));

        string? GetTypeArgumentName() =>
            call
                .Expression.DescendantNodes()
                .OfType<TypeArgumentListSyntax>()
                .LastOrDefault()
                ?.Arguments.Select(TreeNames.NameOf)
                .FirstOrDefault();
    }

    private ConnectionFact With(ConnectionFact fact, IReadOnlyCollection<string>? types)
    {
        if (types is null || Mention(types, context.Compilation.SyntaxTrees, context.Options.Models, cancellationToken))
        {
            return fact;
        }

        return fact with
        {
            Use = types.Count == 0 ? ClientUse.Nowhere : ClientUse.NotHere,
            TypeNames = types,
        };
    }

    /// <summary>Returns true if any of the files references one of the types to obtain the connection.</summary>
    public static bool Mention(
        IReadOnlyCollection<string> types,
        IEnumerable<SyntaxTree> trees,
        LibraryModels models,
        CancellationToken cancellationToken
    ) => types.Count > 0 && trees.Any(tree => Mentions(types, tree, models, cancellationToken).Any());

    private static IEnumerable<SimpleNameSyntax> Mentions(
        IReadOnlyCollection<string> types,
        SyntaxTree tree,
        LibraryModels models,
        CancellationToken cancellationToken
    ) =>
        types.SelectMany(type => NameMentions.MentionsOfName(type, tree, cancellationToken)).Where(m => !IsOwn(m, types, models));

    /// <summary>
    /// Returns the names of the types that expose the connection. The result is empty if only the surrounding code can use the
    /// connection and does not, and null if the connection is used.
    /// </summary>
    private IReadOnlyCollection<string>? TypesOf(IOperation operation, INamedTypeSymbol? contextType)
    {
        if (contextType is not null)
        {
            return ContextTypes(operation, contextType);
        }

        if (operation is IInvocationOperation { TargetMethod: var method } && ConnectionPhase.Opening(operation) is null)
        {
            return method.IsStatic && !method.IsExtensionMethod
                ? Held(operation)
                : Registered(method.Name, () => method.TypeArguments[0].Name);
        }

        return Held(operation);
    }

    /// <summary>Returns the names of the services that a library method registers, or null if they are unknown.</summary>
    private IReadOnlyCollection<string>? Registered(string method, Func<string?> service) =>
        method.StartsWith("Add", StringComparison.Ordinal)
        && Array.Find(context.Options.Models.MethodsNamed(method), a =>
            a.IsConnection && (a.TypeArgument is null || a.TypeArgument == service())
        )
            is { Library: { Services.Length: > 0 } library }
            ? [.. library.Services, .. library.Askers]
            : null;

    private IReadOnlyCollection<string>? Held(IOperation operation)
    {
        var holders = new ConnectionHolders(context, cancellationToken);
        return holders.IsUsed(operation) ? null : WithThoseBehind(holders.Types);
    }

    private IReadOnlyCollection<string> WithThoseBehind(IReadOnlyCollection<string> types) =>
        [
            .. types
                .Concat(
                    context
                        .Options.Models.Libraries.Where(l => l.Services is [var service, ..] && types.Contains(service))
                        .SelectMany(l => l.Askers)
                )
                .Distinct(),
        ];

    /// <summary>Returns the names of the <c>DbContext</c> and of the service that it is registered as.</summary>
    private static IReadOnlyCollection<string> ContextTypes(IOperation operation, INamedTypeSymbol contextType) =>
        operation
            .Ancestors()
            .Prepend(operation)
            .OfType<IInvocationOperation>()
            .Select(c => c.TargetMethod.TypeArguments.Select(t => t.Name).ToArray())
            .FirstOrDefault(types => types.Contains(contextType.Name))
        ?? [contextType.Name];

    /// <summary>
    /// Returns true if the reference is inside the declaration of one of the types, or registers or creates one, or describes it
    /// to the EF Core tools. A registration as a different service counts as a use, because that service's name is not tracked.
    /// </summary>
    private static bool IsOwn(SimpleNameSyntax mention, IReadOnlyCollection<string> types, LibraryModels models) =>
        mention.Parent switch
        {
            TypeArgumentListSyntax { Parent: GenericNameSyntax { Identifier.ValueText: var generic } } arguments
                when DescribesContext(generic, models)
                    || (
                        ServiceRegistrations.IsRegistration(generic)
                        && arguments.Arguments.All(a => types.Contains(TreeNames.NameOf(a)))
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

    private static bool DescribesContext(string generic, LibraryModels models) =>
        generic
            is "IDesignTimeDbContextFactory"
                or "AddDbContext"
                or "AddDbContextPool"
                or "AddDbContextFactory"
                or "AddPooledDbContextFactory"
        || models.ConnectingMethods.Contains(generic);
}

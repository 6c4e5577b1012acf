namespace SpofAnalyzers.Connections;

/// <summary>
/// Tells connections that code uses from those that are registered and never asked for. A connection counts as used where one of the types
/// by which it can be had is written anywhere but in its own declaration and in registrations.
/// </summary>
internal sealed class ConnectionUses(FactContext context, IReadOnlyList<SyntaxTree> trees, CancellationToken cancellationToken)
{
    private readonly Lazy<bool> _isGateway = new(() => GatewayEndpoints.IsGateway(context, cancellationToken));

    private readonly UnusedTypes _unused = new(context, trees, cancellationToken);

    /// <summary>The fact with what is known of its use.</summary>
    public ConnectionFact Complete(ConnectionFact fact, IOperation operation, INamedTypeSymbol? contextType)
    {
        if (_unused.Around(operation.Syntax) is { } type)
        {
            return fact with { Use = ClientUse.Nowhere, UnusedType = type };
        }

        var types = TypesOf(operation, contextType);
        return With(fact, types) with { IsOfOwnEndpoints = _isGateway.Value && IsOfOwnEndpoints(operation, types) };
    }

    /// <summary>True when it is made in an endpoint, or when only endpoints of this program write a type by which it can be had.</summary>
    private bool IsOfOwnEndpoints(IOperation operation, IReadOnlyCollection<string>? types)
    {
        if (types is null or { Count: 0 })
        {
            return GatewayEndpoints.Hold(operation.Syntax, context, cancellationToken);
        }

        // Declarations that stand in for the library of the client use nothing.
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

    /// <summary>The same for a call that does not bind: only what a method of that name registers is known.</summary>
    public ConnectionFact Complete(ConnectionFact fact, SyntaxNode made) =>
        made is InvocationExpressionSyntax call
            ? With(
                fact,
                Registered(TreeNames.NameOf(call) ?? "", () =>
                    call
                        .Expression.DescendantNodes()
                        .OfType<TypeArgumentListSyntax>()
                        .LastOrDefault()
                        ?.Arguments.Select(TreeNames.NameOf)
                        .FirstOrDefault()
                )
            )
            : fact;

    private ConnectionFact With(ConnectionFact fact, IReadOnlyCollection<string>? types) =>
        types is null || Mention(types, context.Compilation.SyntaxTrees, context.Options.Models, cancellationToken)
            ? fact
            : fact with
            {
                Use = types.Count == 0 ? ClientUse.Nowhere : ClientUse.NotHere,
                TypeNames = types,
            };

    /// <summary>True when one of the files writes one of the types to get hold of the connection.</summary>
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

    /// <summary>Names of the types by which the connection can be had; none when only code around it can use it and does not; null when it is used.</summary>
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

    /// <summary>What a method of the library registers; null where that is not known.</summary>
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

    /// <summary>The context, and the service that it is registered as.</summary>
    private static IReadOnlyCollection<string> ContextTypes(IOperation operation, INamedTypeSymbol contextType) =>
        operation
            .Ancestors()
            .Prepend(operation)
            .OfType<IInvocationOperation>()
            .Select(c => c.TargetMethod.TypeArguments.Select(t => t.Name).ToArray())
            .FirstOrDefault(types => types.Contains(contextType.Name))
        ?? [contextType.Name];

    /// <summary>
    /// Inside the declaration of one of the types, or where one is registered, made or described to the tools of EF Core. Registered as another
    /// service it can be had by a name that is not among them.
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

            // Another client is a connection of its own, another context is the same one.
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

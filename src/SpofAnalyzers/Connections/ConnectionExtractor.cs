namespace SpofAnalyzers.Connections;

/// <summary>
/// Finds connections to databases, caches and brokers. The analyzers and the <c>spof</c> tool share this code.
/// </summary>
internal static class ConnectionExtractor
{
    public static FactExtractionResult<ConnectionFact> Extract(
        FactContext context,
        IReadOnlyList<SyntaxTree> trees,
        CancellationToken cancellationToken
    )
    {
        var facts = new List<ConnectionFact>();
        var setupPaths = new SetupPaths(context, cancellationToken);
        var candidateCount = 0;
        var boundCount = 0;
        var matchedByNameCount = 0;
        var unboundMatcher = UnboundNameMatcher.CreateIfEnabled(context, cancellationToken) is { } nameMatcher
            ? new UnboundConnectionMatcher(nameMatcher, context, cancellationToken)
            : null;
        foreach (var node in trees.SelectMany(t => FindCandidates(t, context.Options.Models, cancellationToken)))
        {
            cancellationToken.ThrowIfCancellationRequested();
            var operation = context.GetSemanticModel(node.SyntaxTree).GetOperation(node, cancellationToken);
            var isBound = operation is IInvocationOperation or IObjectCreationOperation;
            var connection = isBound ? FindConnection(operation!, context, cancellationToken) : null;
            var isReportedByCallingProject = connection is not null && setupPaths.BelongsToCallingProjects(node);
            ConnectionFact? fact = null;
            if (!isBound)
            {
                fact = unboundMatcher?.TryCreateFact(node);
            }
            else if (connection is not null && !isReportedByCallingProject)
            {
                fact = CreateFact(connection, path: null, readsLimits: true, context, cancellationToken);
            }

            if (fact is not null)
            {
                facts.AddRange(connection is null ? [fact] : SplitByCallerAddress(connection, fact, context, cancellationToken));
            }

            // A target-typed "new(…)" was not selected by name, so it counts as a candidate only if it is a connection.
            var isConnection = fact is not null || isReportedByCallingProject;
            if (node is ImplicitObjectCreationExpressionSyntax && !isConnection)
            {
                continue;
            }

            candidateCount++;
            if (isBound)
            {
                boundCount++;
            }
            else if (fact is not null || unboundMatcher?.IsRecognized(node) == true)
            {
                matchedByNameCount++;
            }
        }

        facts.AddRange(ExtractFromReferencedProjects(setupPaths, context, cancellationToken));
        return new FactExtractionResult<ConnectionFact>(facts, candidateCount, boundCount, matchedByNameCount);
    }

    private static IEnumerable<ConnectionFact> ExtractFromReferencedProjects(
        SetupPaths setupPaths,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var candidates = setupPaths.FindInReferencedProjects(tree =>
            FindCandidates(tree, context.Options.Models, cancellationToken)
        );
        foreach (var (node, path) in candidates)
        {
            var callerContext = context.WithArguments(path.Arguments);
            if (SourceOperations.Get(context).GetOperation(node, cancellationToken) is not { } operation)
            {
                continue;
            }

            var connection = FindConnection(operation, callerContext, cancellationToken);
            if (connection is not null && !setupPaths.BelongsToCallingProjects(path.Call.Syntax))
            {
                yield return CreateFact(connection, path, readsLimits: true, callerContext, cancellationToken);
            }
        }
    }

    /// <summary>
    /// Returns one connection for each address that callers pass to the enclosing method, or the original connection if no caller
    /// passes a known address.
    /// </summary>
    private static IReadOnlyList<ConnectionFact> SplitByCallerAddress(
        ConnectionCreation creation,
        ConnectionFact fact,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (creation.Address.ParameterWithMultipleValues is not { ContainingSymbol: IMethodSymbol method })
        {
            return [fact];
        }

        var calls = Callers.Get(context).FindAllCallsIfComplete(method, cancellationToken) ?? [];
        var resolvedFacts = new List<ConnectionFact>();
        foreach (var call in calls)
        {
            var callerContext = context.WithArguments(context.Arguments.WithCall(call));
            var connection = FindConnection(creation.Operation, callerContext, cancellationToken);
            if (connection is { Address.Source: not AddressSource.Unknown })
            {
                resolvedFacts.Add(CreateFact(connection, path: null, readsLimits: true, callerContext, cancellationToken));
            }
        }

        if (resolvedFacts.Count == 0)
        {
            return [fact];
        }

        return resolvedFacts.GroupBy(f => (f.Address.Key, f.Address.Text)).Select(g => g.First()).ToList();
    }

    /// <summary>Returns the calls and object creations whose names suggest a connection, in source order.</summary>
    public static IEnumerable<SyntaxNode> FindCandidates(
        SyntaxTree tree,
        LibraryModels models,
        CancellationToken cancellationToken
    )
    {
        var names = SyntaxNameIndex.Get(tree, cancellationToken);
        var calls = CodeAccessLog
            .RunCandidateSearch(() => names.FindCalls(models.ConnectingMethods))
            .Where(c => CanCreateConnection(c, models, cancellationToken));
        var namedCreations = names.FindObjectCreations(models.ConnectingTypes);
        var targetTypedCreations = CodeAccessLog
            .RunCandidateSearch(() => names.GetObjectCreations(name: ""))
            .Where(c => CanCreateConnection(c, models));
        return calls
            .Cast<SyntaxNode>()
            .Concat(namedCreations)
            .Concat(targetTypedCreations)
            .Select(CodeAccessLog.MarkAsRead)
            .OrderBy(n => n.SpanStart);
    }

    /// <summary>
    /// Returns true if the call may create a connection. A static method with a common name (<c>Create</c>, <c>Connect</c>)
    /// counts only if it is called on its declaring type or may be imported with <c>using static</c>.
    /// </summary>
    private static bool CanCreateConnection(
        InvocationExpressionSyntax call,
        LibraryModels models,
        CancellationToken cancellationToken
    )
    {
        foreach (var api in models.GetMethodModels(SyntaxNameIndex.GetSimpleName(call)!))
        {
            if (api.CreatesConnection && (api.Form != ApiMemberKind.StaticMethod || MayBeCalledOn(api.ReceiverTypeNames[0])))
            {
                return true;
            }
        }

        return false;

        bool MayBeCalledOn(string typeName) =>
            call.Expression switch
            {
                MemberAccessExpressionSyntax { Expression: IdentifierNameSyntax name } => name.Identifier.ValueText == typeName,
                MemberAccessExpressionSyntax { Expression: MemberAccessExpressionSyntax member } => member
                    .Name
                    .Identifier
                    .ValueText == typeName,
                SimpleNameSyntax => FileWordFilter.Get(call.SyntaxTree, cancellationToken).MayMention(typeName),
                _ => false,
            };
    }

    /// <summary>
    /// Returns true if a target-typed <c>new(…)</c> is worth binding: it has one or two arguments or sets an address property.
    /// </summary>
    private static bool CanCreateConnection(BaseObjectCreationExpressionSyntax creation, LibraryModels models) =>
        creation.ArgumentList?.Arguments.Count is 1 or 2
        || creation
            .Initializer?.Expressions.OfType<AssignmentExpressionSyntax>()
            .Any(a => a.Left is IdentifierNameSyntax property && models.AddressProperties.Contains(property.Identifier.ValueText))
            == true;

    /// <summary>
    /// Returns the connection that a call or object creation creates, or null. Its limits are not read.
    /// </summary>
    public static ConnectionFact? TryCreateFact(IOperation operation, FactContext context, CancellationToken cancellationToken) =>
        FindConnection(operation, context, cancellationToken) is { } connection
            ? CreateFact(connection, path: null, readsLimits: false, context, cancellationToken)
            : null;

    /// <summary>Returns true if a call or object creation uses an API that creates connections. It reads no other code.</summary>
    public static bool MayCreateConnection(IOperation operation, LibraryModels models) =>
        GetCalledMethod(operation).Method is { } method && models.FindConnectionApi(method) is not null;

    private static (IMethodSymbol? Method, ImmutableArray<IArgumentOperation> Arguments) GetCalledMethod(IOperation operation) =>
        operation switch
        {
            IInvocationOperation call => (call.TargetMethod, call.Arguments),
            IObjectCreationOperation creation => (creation.Constructor, creation.Arguments),
            _ => default,
        };

    private static ConnectionCreation? FindConnection(
        IOperation operation,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var (method, arguments) = GetCalledMethod(operation);
        if (method is null || context.Options.Models.FindConnectionApi(method) is not { } api)
        {
            return null;
        }

        return api.Address.Form switch
        {
            AddressKind.ConnectionName or AddressKind.ServiceName => FindConnectionFromName(
                (IInvocationOperation)operation,
                api,
                context,
                cancellationToken
            ),
            AddressKind.RedisConfiguration => RedisConnections.FindConnection(
                (IInvocationOperation)operation,
                api,
                context,
                cancellationToken
            ),
            AddressKind.RabbitMqFactory => RabbitMqConnections.CreateConnection(
                (IObjectCreationOperation)operation,
                api,
                context,
                cancellationToken
            ),
            _ when api.HasPlainAddress => ClientConnections.FindConnection(operation, arguments, api, context, cancellationToken),
            _ => FindConnectionFromString(operation, arguments, api, context, cancellationToken),
        };
    }

    private static ConnectionCreation? FindConnectionFromString(
        IOperation operation,
        IEnumerable<IArgumentOperation> arguments,
        ClientApi api,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        foreach (var argument in arguments)
        {
            var parameter = argument.Parameter;
            var isAddressParameter =
                (parameter?.Type.SpecialType == SpecialType.System_String && api.Address.Parameters.Contains(parameter.Name))
                || parameter?.Type.Name is "NpgsqlConnectionStringBuilder" or "Uri";
            var hasValue =
                argument.ArgumentKind != ArgumentKind.DefaultValue
                && argument.Value.ConstantValue is not { HasValue: true, Value: null or "" };
            if (isAddressParameter && hasValue)
            {
                return new(api, ValueFlow.ResolveAddress(argument.Value, context, cancellationToken), [], operation);
            }
        }

        // If a DbConnection or data source is passed, the connection is recorded where that object is created.
        var address = new ClientAddressResolver(api, context, cancellationToken).ResolveClientAddress(operation, [.. arguments]);
        return address is null ? null : new(api, address, Options: [], operation);
    }

    /// <summary>
    /// Returns the connection of an Aspire integration that takes a name. For example,
    /// <c>builder.AddNpgsqlDbContext&lt;T&gt;("db")</c> reads <c>ConnectionStrings:db</c>.
    /// </summary>
    private static ConnectionCreation? FindConnectionFromName(
        IInvocationOperation call,
        ClientApi api,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var argument = call.Arguments.FirstOrDefault(a =>
            a.Parameter?.Name == "name" || a.Parameter?.Name == api.Address.Parameters[0]
        );
        if (argument is null)
        {
            return null;
        }

        var name = ValueFlow.GetConstantText(argument.Value, context, cancellationToken);
        var location = argument.Value.Syntax.GetLocation();
        var address = name is null
            ? AddressFact.CreateUnknown("the connection name is computed at run time", location)
            : CreateAddressFromName(api, name, location);
        return new(api, address, Options: [], call);
    }

    /// <summary>Returns the address that an Aspire integration uses for a connection name or service name.</summary>
    public static AddressFact CreateAddressFromName(ClientApi api, string name, Location location) =>
        api.UsesServiceDiscovery
            ? new()
            {
                Source = AddressSource.ServiceDiscovery,
                Text = "https+http://" + name,
                Location = location,
            }
            : new()
            {
                Source = AddressSource.ConfigurationKey,
                Key = ConfigurationKey.ConnectionStringsPrefix + name,
                Location = location,
            };

    /// <summary>Creates the fact for a connection by analyzing the code around the operation that creates it.</summary>
    /// <param name="creation">The operation that creates the connection, with its address.</param>
    /// <param name="path">The call path that leads to the connection from another project, or null.</param>
    /// <param name="readsLimits">True to also read the timeouts and retries, which only a scan needs.</param>
    /// <param name="context">The compilation context.</param>
    /// <param name="cancellationToken">The cancellation token.</param>
    private static ConnectionFact CreateFact(
        ConnectionCreation creation,
        SetupPath? path,
        bool readsLimits,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var (api, address, addressOptions, operation) = creation;
        var contextType = ConnectionNames.FindDbContextType(operation, context)
            ?? (path is null ? null : ConnectionNames.FindDbContextType(path.Call, context));
        var setup = new ClientSetupCalls(api, operation.Syntax, contextType?.Name, context.Options.Models, cancellationToken);
        string[] options =
        [
            .. setup.Options,
            .. addressOptions,
            .. FailoverOptionReader.ReadFromOperation(operation, context, cancellationToken),
        ];
        var name = contextType?.Name ?? ConnectionNames.GetDisplayName(operation, api.Server, address);
        var limits = readsLimits
            ? ConnectionLimits.Read(operation, api, options, context, cancellationToken)
            : ConnectionLimits.None;
        return new ConnectionFact
        {
            Server = api.Server,
            Library = api.Library,
            Models = context.Options.Models,
            Name = name,
            IsContext = contextType is not null,
            Address = address,
            Location = (path?.Call ?? operation).GetNameLocation(),
            ExternalRegistrationLocation = path is null ? null : operation.GetNameLocation(),
            IsShortLived =
                operation is IObjectCreationOperation { Type: { } type }
                && context.IsOrInherits(type, ConnectionOpenings.ConnectionType),
            Options = options,
            ConfigurationSections = setup.GetConfigurationSections(address),
            Limits = limits,
            IsDevelopmentOnly = path?.IsDevelopmentOnly == true || DevelopmentOnlyCode.IsDevelopmentOnly(operation),
            IsUsedOnlyWhenUnconfigured = DefaultAddressGuards.RunsOnlyIfUnset(operation),
        };
    }
}

/// <summary>Represents an operation that creates a connection, before the surrounding code is analyzed.</summary>
/// <param name="Api">The library member that creates the connection.</param>
/// <param name="Address">The address of the server.</param>
/// <param name="Options">The failover settings that were found while the address was resolved.</param>
/// <param name="Operation">The call or object creation.</param>
internal sealed record ConnectionCreation(
    ClientApi Api,
    AddressFact Address,
    IReadOnlyList<string> Options,
    IOperation Operation
);

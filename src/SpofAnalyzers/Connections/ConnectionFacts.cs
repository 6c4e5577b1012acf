using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Connections;

/// <summary>
/// Finds connections to databases, caches and brokers. One operation yields at most one fact, in the analyzers and in the tool.
/// </summary>
internal static class ConnectionFacts
{
    public static Extracted<ConnectionFact> Extract(
        FactContext context,
        IReadOnlyList<SyntaxTree> trees,
        CancellationToken cancellationToken
    )
    {
        var facts = new List<ConnectionFact>();
        var paths = new SetupPaths(context, cancellationToken);
        var candidates = 0;
        var bound = 0;
        var matched = 0;
        var uses = new ConnectionUses(context, trees, cancellationToken);
        var byName = NameMatch.MatchInContext(context, cancellationToken) is { } match
            ? new NamedConnections(match, uses, context, cancellationToken)
            : null;
        foreach (var node in trees.SelectMany(t => Candidates(t, context.Options.Models, cancellationToken)))
        {
            cancellationToken.ThrowIfCancellationRequested();
            var operation = context.Model(node.SyntaxTree).GetOperation(node, cancellationToken);
            var isBound = operation is IInvocationOperation or IObjectCreationOperation;
            var made = isBound ? Made(operation!, context, cancellationToken) : null;
            var isTakenOver = made is not null && paths.IsTakenOver(node);
            ConnectionFact? fact = null;
            if (!isBound)
            {
                fact = byName?.ConnectionFromName(node);
            }
            else if (made is not null && !isTakenOver)
            {
                fact = Fact(made, null, uses, context, cancellationToken);
            }
            if (fact is not null)
            {
                facts.AddRange(made is null ? [fact] : ByCaller(made, fact, uses, context, cancellationToken));
            }

            // A target-typed "new(…)" was not selected by name, so it counts as a candidate only if it is a connection.
            if (fact is not null || isTakenOver || node is not ImplicitObjectCreationExpressionSyntax)
            {
                candidates++;
                bound += isBound ? 1 : 0;
                matched += !isBound && (fact is not null || byName?.Means(node) == true) ? 1 : 0;
            }
        }

        foreach (var (node, path) in paths.Into(tree => Candidates(tree, context.Options.Models, cancellationToken)))
        {
            var through = context.Through(path.Arguments);
            if (
                SourceBodies.BodiesInCompilation(context).At(node, cancellationToken) is { } operation
                && Made(operation, through, cancellationToken) is { } made
                && !paths.IsTakenOver(path.Call.Syntax)
            )
            {
                facts.Add(Fact(made, path, uses, through, cancellationToken));
            }
        }

        return new Extracted<ConnectionFact>(facts, candidates, bound, matched);
    }

    /// <summary>
    /// Returns one connection for each address that callers pass to the enclosing method, or the original connection if no caller
    /// passes a known address.
    /// </summary>
    private static IReadOnlyList<ConnectionFact> ByCaller(
        MadeConnection made,
        ConnectionFact fact,
        ConnectionUses uses,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (made.Address.GivenBySeveral is not { ContainingSymbol: IMethodSymbol method })
        {
            return [fact];
        }

        var calls = Callers.Get(context).FindAll(method, cancellationToken) ?? [];
        var known = calls
            .Select(c => context.Through(context.Arguments.With(c)))
            .Select(through =>
                Made(made.Operation, through, cancellationToken) is { Address.Source: not AddressSource.Unknown } again
                    ? Fact(again, null, uses, through, cancellationToken)
                    : null
            )
            .OfType<ConnectionFact>()
            .GroupBy(f => (f.Address.Key, f.Address.Text))
            .Select(g => g.First())
            .ToList();
        return known.Count == 0 ? [fact] : known;
    }

    /// <summary>Returns the calls and object creations whose names suggest a connection, in source order.</summary>
    private static IEnumerable<SyntaxNode> Candidates(SyntaxTree tree, LibraryModels models, CancellationToken cancellationToken)
    {
        var names = TreeNames.NamesInFile(tree, cancellationToken);
        return models
            .ConnectingMethods.SelectMany(n => names.Calls(n))
            .Where(c => MayConnect(c, models, cancellationToken))
            .Cast<SyntaxNode>()
            .Concat(models.ConnectingTypes.SelectMany(n => names.Creations(n)))
            .Concat(names.Creations("").Where(c => MayConnect(c, models)))
            .OrderBy(n => n.SpanStart);
    }

    /// <summary>
    /// Returns true if the call may create a connection. A static method with a common name (<c>Create</c>, <c>Connect</c>)
    /// counts only if it is called on its declaring type or may be imported with <c>using static</c>.
    /// </summary>
    private static bool MayConnect(InvocationExpressionSyntax call, LibraryModels models, CancellationToken cancellationToken)
    {
        foreach (var api in models.MethodsNamed(TreeNames.NameOf(call)!))
        {
            var isMeant =
                api.Form != ApiForm.Static
                || call.Expression switch
                {
                    MemberAccessExpressionSyntax { Expression: IdentifierNameSyntax name } => name.Identifier.ValueText
                        == api.Receivers[0],
                    MemberAccessExpressionSyntax { Expression: MemberAccessExpressionSyntax member } => member
                        .Name
                        .Identifier
                        .ValueText == api.Receivers[0],
                    SimpleNameSyntax => TreeSummary
                        .SummaryOfFile(call.SyntaxTree, cancellationToken)
                        .MayMention(api.Receivers[0]),
                    _ => false,
                };
            if (api.IsConnection && isMeant)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>
    /// Returns true if a target-typed <c>new(…)</c> is worth binding: it has one or two arguments or sets an address property.
    /// </summary>
    private static bool MayConnect(BaseObjectCreationExpressionSyntax creation, LibraryModels models) =>
        creation.ArgumentList?.Arguments.Count is 1 or 2
        || creation
            .Initializer?.Expressions.OfType<AssignmentExpressionSyntax>()
            .Any(a => a.Left is IdentifierNameSyntax property && models.AddressProperties.Contains(property.Identifier.ValueText))
            == true;

    /// <summary>
    /// Returns the connection that a call or object creation creates, or null. Other code is not analyzed, so the fact assumes
    /// the request phase and leaves usage, failure handling and limits unknown.
    /// </summary>
    public static ConnectionFact? From(IOperation operation, FactContext context, CancellationToken cancellationToken) =>
        Made(operation, context, cancellationToken) is { } made ? Fact(made, null, null, context, cancellationToken) : null;

    private static MadeConnection? Made(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        var (method, arguments) = operation switch
        {
            IInvocationOperation call => (call.TargetMethod, call.Arguments),
            IObjectCreationOperation { Constructor: { } constructor } creation => (constructor, creation.Arguments),
            _ => default,
        };
        if (method is null || context.Options.Models.Connection(method) is not { } api)
        {
            return null;
        }

        return api.Address.Form switch
        {
            AddressKind.ConnectionName or AddressKind.ServiceName => OfName(
                (IInvocationOperation)operation,
                api,
                context,
                cancellationToken
            ),
            AddressKind.RedisConfiguration => RedisConnections.Made(
                (IInvocationOperation)operation,
                api,
                context,
                cancellationToken
            ),
            AddressKind.RabbitMqFactory => RabbitConnections.Made(
                (IObjectCreationOperation)operation,
                api,
                context,
                cancellationToken
            ),
            _ when api.IsCarried => ClientConnections.Made(operation, arguments, api, context, cancellationToken),
            _ => OfText(operation, arguments, api, context, cancellationToken),
        };
    }

    private static MadeConnection? OfText(
        IOperation operation,
        IEnumerable<IArgumentOperation> arguments,
        ClientApi api,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        foreach (var argument in arguments)
        {
            var isText =
                (
                    argument.Parameter?.Type.SpecialType == SpecialType.System_String
                    && api.Address.Parameters.Contains(argument.Parameter.Name)
                ) || argument.Parameter?.Type.Name is "NpgsqlConnectionStringBuilder" or "Uri";
            if (
                isText
                && argument.ArgumentKind != ArgumentKind.DefaultValue
                && argument.Value.ConstantValue is not { HasValue: true, Value: null or "" }
            )
            {
                return new(api, ValueFlow.ResolveAddress(argument.Value, context, cancellationToken), [], operation);
            }
        }

        // If a DbConnection or data source is passed, the connection is recorded where that object is created.
        return new CarriedAddress(api, context, cancellationToken).AddressOfClient(operation, [.. arguments]) is { } address
            ? new(api, address, [], operation)
            : null;
    }

    /// <summary>Aspire: <c>builder.AddNpgsqlDbContext&lt;T&gt;("db")</c> reads <c>ConnectionStrings:db</c>.</summary>
    private static MadeConnection? OfName(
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

        var name = ValueFlow.GetText(argument.Value, context, cancellationToken);
        var location = argument.Value.Syntax.GetLocation();
        return new(
            api,
            name is null
                ? AddressFact.Unknown("the connection name is computed at run time", location)
                : AddressOfName(api, name, location),
            [],
            call
        );
    }

    /// <summary>Returns the address that an Aspire integration uses for a connection name or service name.</summary>
    public static AddressFact AddressOfName(ClientApi api, string name, Location location) =>
        api.IsDiscovered
            ? new()
            {
                Source = AddressSource.ServiceDiscovery,
                Text = "https+http://" + name,
                Location = location,
            }
            : new()
            {
                Source = AddressSource.ConfigurationKey,
                Key = ConfigurationKey.ConnectionStrings + name,
                Location = location,
            };

    /// <param name="made">The operation that creates the connection, with its address.</param>
    /// <param name="path">The call path that leads to the connection from another project, or null.</param>
    /// <param name="uses">The usage analysis, or null to skip the analysis of phase, failure handling and limits.</param>
    /// <param name="context">The compilation context.</param>
    /// <param name="cancellationToken">The cancellation token.</param>
    private static ConnectionFact Fact(
        MadeConnection made,
        SetupPath? path,
        ConnectionUses? uses,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var (api, address, found, operation) = made;
        var contextType = ConnectionNames.ContextType(operation, context)
            ?? (path is null ? null : ConnectionNames.ContextType(path.Call, context));
        var setup = new ClientSetup(api, operation.Syntax, contextType?.Name, context.Options.Models, cancellationToken);
        string[] options = [.. setup.Options, .. found, .. ConnectionSettings.Around(operation, context)];
        var phase = uses is not null
            ? ConnectionPhase.PhaseOfConnection(operation, contextType, options, context, cancellationToken)
            : UsePhase.Request;
        phase |= api.Library.IsNeededAtStart ? UsePhase.Startup : 0;
        var name = contextType?.Name ?? ConnectionNames.NameOfConnection(operation, api.Server, address);
        var failsStartup =
            phase.HasFlag(UsePhase.Startup)
            && !(
                ConnectionPhase.Opening(operation) is { } opening
                && CallProtection.MayBeHandled(opening, context, cancellationToken)
            );
        var failsCaller = uses is not null
            ? ConnectionFailure.FailsCaller(operation, api, contextType, context, cancellationToken)
            : null;
        var limits = uses is not null
            ? ConnectionLimits.LimitsOfConnection(operation, api, options, context, cancellationToken)
            : ConnectionLimits.None;
        var fact = new ConnectionFact
        {
            Server = api.Server,
            Library = api.Library,
            Models = context.Options.Models,
            Name = name,
            Address = address,
            Location = (path?.Call ?? operation).NameLocation(),
            Registration = path is null ? null : operation.NameLocation(),
            Phase = phase,
            FailsStart = failsStartup,
            FailsCaller = failsCaller,
            Options = options,
            Sections = setup.SectionsFor(address),
            Limits = limits,
            IsDevelopmentOnly = path?.IsDevelopmentOnly == true || DevelopmentOnly.Covers(operation),
            IsDefault = UnsetOnly.Covers(operation),
        };
        return uses?.Complete(fact, operation, contextType) ?? fact;
    }
}

/// <summary>Represents an operation that creates a connection, before the surrounding code is analyzed.</summary>
/// <param name="Api">The library member that creates the connection.</param>
/// <param name="Address">The address of the server.</param>
/// <param name="Options">The failover settings that were found while the address was resolved.</param>
/// <param name="Operation">The call or object creation.</param>
internal sealed record MadeConnection(ClientApi Api, AddressFact Address, IReadOnlyList<string> Options, IOperation Operation);

using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Clients;

/// <content>Finds the registrations and constructions of clients.</content>
internal sealed partial class ClientCollector
{
    private const string FactoryExtensionsTypeName =
        "Microsoft.Extensions.DependencyInjection.HttpClientFactoryServiceCollectionExtensions";
    private const string GrpcExtensionsTypeName = "Microsoft.Extensions.DependencyInjection.GrpcClientServiceExtensions";
    private const string GrpcChannelTypeName = "Grpc.Net.Client.GrpcChannel";
    private const string RestServiceTypeName = "Refit.RestService";

    private void VisitRegistration(IInvocationOperation call)
    {
        var contexts = FindCallsOfGenericHelper(call)
            .Select(helperCall => _context.WithArguments(ArgumentBindings.None.WithCall(helperCall)));
        foreach (var context in contexts.DefaultIfEmpty(_context))
        {
            VisitRegistration(new ClientRegistration(call, context, Path: null));
        }
    }

    /// <summary>Returns the calls that supply the client type of a registration such as <c>AddHttpClient&lt;T&gt;</c>, if all are in this project.</summary>
    private List<IInvocationOperation> FindCallsOfGenericHelper(IInvocationOperation registration)
    {
        if (registration.TargetMethod.TypeArguments is not [ITypeParameterSymbol { DeclaringMethod: { } helper }, ..])
        {
            return [];
        }

        var calls = Callers.Get(_context).FindInvocations(helper, _cancellationToken).ToList();
        return calls.TrueForAll(call => _context.Sources.IsAnalyzed(call.Syntax.SyntaxTree)) ? calls : [];
    }

    private void VisitRegistration(ClientRegistration registration)
    {
        var call = (IInvocationOperation)registration.Call;
        var context = registration.Context;
        var method = call.TargetMethod;
        var type = method.GetDeclaringClass();
        var clientType = method.TypeArguments.FirstOrDefault() is { } argument
            ? context.Arguments.SubstituteTypeParameter(argument)
            : null;
        var setup = new ClientSetupReader(context, _cancellationToken);
        if (method.Name == "AddHttpClient" && _context.IsType(type, FactoryExtensionsTypeName))
        {
            var name = call.Arguments.FindArgument("name");
            if (name is null && clientType is null)
            {
                return; // AddHttpClient() without arguments registers only the factory, not a client.
            }

            var clientName = name is null ? clientType!.Name : ClientNames.GetNameOrSourceText(name, context, _cancellationToken);
            var builder = GetOrAddRegisteredClient(
                clientName,
                clientType is null ? ClientKind.Named : ClientKind.Typed,
                registration
            );
            builder.CanTrackUsage &=
                clientType is not ITypeParameterSymbol
                && (name is null || ClientNames.GetConstantName(name, context, _cancellationToken) is not null);
            setup.AddTypedClientTypes(builder, call);
            setup.Read(builder, call);
        }
        else if (method.Name == "AddGrpcClient" && clientType is not null && _context.IsType(type, GrpcExtensionsTypeName))
        {
            var builder = GetOrAddRegisteredClient(clientType.Name, ClientKind.Typed, registration);
            builder.IsGrpc = true;
            builder.GeneratedClients.Add(clientType.Name);
            builder.CanTrackUsage &= clientType is not ITypeParameterSymbol;
            setup.Read(builder, call);
        }
        else if (
            clientType is INamedTypeSymbol contract
            && type.IsInNamespace("Refit")
            && type.Name == "HttpClientFactoryExtensions"
        )
        {
            var builder = GetOrAddRegisteredClient(contract.Name, ClientKind.Refit, registration);
            setup.AddTypedClientTypes(builder, call);
            setup.Read(builder, call);
        }
    }

    /// <summary>Returns the builder for a client name. All registrations with the same name configure one client.</summary>
    private ClientFactBuilder GetOrAddRegisteredClient(string name, ClientKind kind, ClientRegistration registration)
    {
        var isOwnedByCallingProject = _setupPaths.BelongsToCallingProjects(registration.OriginatingCall.Syntax);
        if (!_buildersByName.TryGetValue(name, out var builder))
        {
            builder = new ClientFactBuilder(name, kind, registration.OriginatingCall.GetNameLocation())
            {
                IsFromFactory = true,
                CanTrackUsage = true,
                IsOwnedByCallingProject = isOwnedByCallingProject,
                IsDevelopmentOnly = registration.IsDevelopmentOnly,
                ExternalRegistration = registration.Path is null ? null : registration.Call.GetNameLocation(),
                Registrations = { registration.Call.GetNameLocation() },
            };
            _builders.Add(builder);
            _buildersByName.Add(name, builder);
            return builder;
        }

        builder.Registrations.Add(registration.Call.GetNameLocation());
        builder.IsOwnedByCallingProject &= isOwnedByCallingProject;
        builder.IsDevelopmentOnly &= registration.IsDevelopmentOnly;
        if (builder.Kind == ClientKind.Named)
        {
            builder.Kind = kind;
        }

        return builder;
    }

    private ClientFactBuilder AddClient(ClientFactBuilder builder, IOperation creation)
    {
        builder.IsDevelopmentOnly = DevelopmentOnlyCode.IsDevelopmentOnly(creation);
        _builders.Add(builder);
        return builder;
    }

    private void VisitConstruction(IOperation operation)
    {
        switch (operation)
        {
            case IObjectCreationOperation creation when _context.IsType(creation.Type, HttpClientMethods.HttpClientTypeName):
                AddHttpClientCreation(creation);
                break;
            case IInvocationOperation create when HttpClientFactoryCalls.IsCreateClient(create, _context):
                AddFactoryCreation(create);
                break;
            case IInvocationOperation { TargetMethod: { Name: "ForAddress" } method } channel
                when _context.IsType(method.ContainingType, GrpcChannelTypeName):
                AddGrpcChannelCreation(channel);
                break;
            case IInvocationOperation { TargetMethod: var method } refitCall
                when RefitMethods.Factories.Contains(method.Name)
                    && _context.IsType(method.ContainingType, RestServiceTypeName)
                    && method.TypeArguments.FirstOrDefault() is INamedTypeSymbol contract:
                AddRefitCreation(refitCall, contract);
                break;
        }
    }

    private void AddGrpcChannelCreation(IInvocationOperation channel)
    {
        var builder = new ClientFactBuilder(channel.GetContainingTypeName(), ClientKind.AdHoc, channel.GetNameLocation())
        {
            IsGrpc = true,
        };
        AddClient(builder, channel);
        builder.GeneratedClients.UnionWith(FindGeneratedClients(channel));
        if (channel.Arguments.FindArgument("address") is { } address)
        {
            builder.Addresses.Add(ValueFlow.ResolveAddress(address, _context, _cancellationToken));
        }

        if (channel.Arguments.FindArgument("channelOptions") is { } options)
        {
            builder.Resilience = GrpcRetries.Read(options, _context, _cancellationToken);
        }
    }

    /// <summary>Returns the names of the classes whose constructors receive a channel, directly or through a local.</summary>
    private IEnumerable<string> FindGeneratedClients(IInvocationOperation channel) =>
        from use in ValueFlow.GetDestinations(channel, _context, _cancellationToken) ?? [channel]
        let creation = (use.Syntax.Parent as ArgumentSyntax)?.Parent?.Parent as BaseObjectCreationExpressionSyntax
        where creation is not null
        let name = _context.GetSemanticModel(creation.SyntaxTree).GetTypeInfo(creation, _cancellationToken).Type?.Name
        where name?.EndsWith("Client", StringComparison.Ordinal) == true
        select name;

    private void AddHttpClientCreation(IObjectCreationOperation creation)
    {
        var builder = AddClient(
            new ClientFactBuilder(creation.GetContainingTypeName(), ClientKind.AdHoc, creation.Syntax.GetLocation()),
            creation
        );
        _buildersByCreation[new(creation.Syntax.SyntaxTree, creation.Syntax.SpanStart)] = builder;

        // In `new OrdersApi(new HttpClient())`, the calls that OrdersApi makes belong to this client.
        if (
            creation.GetParentSkippingConversions()
                is IArgumentOperation { Parent: IObjectCreationOperation { Type: INamedTypeSymbol receivingType } }
            && !receivingType.DeclaringSyntaxReferences.IsEmpty
        )
        {
            builder.Types.Add(receivingType.OriginalDefinition);
        }

        if (creation.Arguments.FindArgument("handler") is { } handler)
        {
            builder.Resilience = HandlerReader.Read(handler, _context, _cancellationToken);
        }
    }

    private void AddFactoryCreation(IInvocationOperation create)
    {
        var argument = create.Arguments.FindArgument("name");
        var name = argument is null ? "" : ClientNames.GetNameOrSourceText(argument, _context, _cancellationToken);
        _requestedNames.Add(name);
        _hasComputedRequestedName |=
            argument is not null && ClientNames.GetConstantName(argument, _context, _cancellationToken) is null;
        if (name.Length == 0)
        {
            var builder = AddClient(
                new ClientFactBuilder(create.GetContainingTypeName(), ClientKind.AdHoc, create.GetNameLocation())
                {
                    IsFromFactory = true,
                    UnregisteredName = "",
                    Resilience = _unconfiguredClients.ReadDefaultClient(),
                },
                create
            );
            _buildersByCreation[new(create.Syntax.SyntaxTree, create.Syntax.SpanStart)] = builder;
        }
        else if (!_buildersByName.ContainsKey(name))
        {
            var unregistered = new ClientFactBuilder(name, ClientKind.Named, create.GetNameLocation())
            {
                IsFromFactory = true,
                IsRegistered = false,
                IsUnconfigured = _unconfiguredClients.IncludesName(argument!),
                UnregisteredName = ClientNames.GetConstantName(argument!, _context, _cancellationToken),
            };
            _buildersByName.Add(name, AddClient(unregistered, create));
        }
    }

    private void AddRefitCreation(IInvocationOperation refitCall, INamedTypeSymbol contract)
    {
        ClientFactBuilder? builder;
        if (refitCall.Arguments.FindArgument("hostUrl") is { } host)
        {
            builder = AddClient(new ClientFactBuilder(contract.Name, ClientKind.Refit, refitCall.GetNameLocation()), refitCall);
            builder.Addresses.Add(ValueFlow.ResolveAddress(host, _context, _cancellationToken));
            if (
                refitCall.Arguments.FindArgument("settings") is { } settings
                && settings.FindPropertyAssignments("HttpMessageHandlerFactory").Any()
            )
            {
                builder.Resilience = ResilienceCombination.CreateUnknown(settings.Syntax.GetLocation());
            }
        }
        else
        {
            builder = refitCall.Arguments.FindArgument("client") is { } client ? FindClients(client).FirstOrDefault() : null;
            builder ??= AddClient(
                new ClientFactBuilder(contract.Name, ClientKind.Refit, refitCall.GetNameLocation()) { IsRegistered = false },
                refitCall
            );
        }

        builder.Types.Add(contract.OriginalDefinition);
        builder.Kind = ClientKind.Refit;
    }

    /// <summary>
    /// A client registration and, if it is in a setup method of another project, the call path that leads to it.
    /// </summary>
    private sealed record ClientRegistration(IOperation Call, FactContext Context, SetupPath? Path)
    {
        /// <summary>The call in this project that causes the registration.</summary>
        public IOperation OriginatingCall => Path?.Call ?? Call;

        public bool IsDevelopmentOnly => Path?.IsDevelopmentOnly == true || DevelopmentOnlyCode.IsDevelopmentOnly(Call);
    }
}

using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Clients;

/// <content>
/// Recognizes clients by method and type names where Roslyn cannot resolve (bind) a call, usually because a package is missing.
/// The resilience of such a client is unknown unless one statement contains its whole setup.
/// </content>
internal sealed partial class ClientCollector
{
    private const string DependencyInjectionNamespace = "Microsoft.Extensions.DependencyInjection";

    private readonly UnboundNameMatcher? _nameMatcher;
    private int _matchedByNameCount;

    private bool TryAddUnboundRegistration(ExpressionSyntax expression, UnboundNameMatcher matcher)
    {
        if (expression is not InvocationExpressionSyntax call || SyntaxNameIndex.GetSimpleName(call) is not { } method)
        {
            return false;
        }

        if (!IsRegistration(call, method, matcher) || matcher.GetOperation(call) is not { } operation)
        {
            return false;
        }

        var types = GetTypeArguments(call);
        var nameArgument = method == "AddHttpClient" ? FindUnboundNameArgument(call, matcher) : null;
        if (nameArgument is null && types is [])
        {
            return method == "AddHttpClient"; // This overload registers only the factory, not a client.
        }

        var name = nameArgument is null
            ? SyntaxNameIndex.GetSimpleName(types[0]) ?? types[0].ToString()
            : ClientNames.GetNameOrSourceText(nameArgument, _context, _cancellationToken);
        var kindByTypes = types is [] ? ClientKind.Named : ClientKind.Typed;
        var kind = RefitMethods.Registrations.Contains(method) ? ClientKind.Refit : kindByTypes;
        var builder = GetOrAddRegisteredClient(name, kind, new ClientRegistration(operation, _context, Path: null));
        builder.IsMatchedByName = true;
        builder.IsOwnedByCallingProject = false; // A project that calls this setup code cannot see an unbound registration in it.
        builder.CanTrackUsage = false;
        builder.IsGrpc |= method == "AddGrpcClient";
        if (!IsKnownToLackResilience(call))
        {
            builder.Resilience = builder.Resilience.CombineNested(
                ResilienceCombination.CreateUnknown(operation.GetNameLocation())
            );
        }

        if (method == "AddGrpcClient")
        {
            builder.GeneratedClients.Add(name);
        }

        var resolvedTypes = types
            .Select(matcher.GetExpressionType)
            .OfType<INamedTypeSymbol>()
            .Where(t => t.TypeKind != TypeKind.Error);
        builder.Types.AddRange(resolvedTypes.Select(t => t.OriginalDefinition));

        var addressProperty = builder.IsGrpc ? "Address" : "BaseAddress";
        foreach (var chainedCall in GetBuilderChain(call))
        {
            var address = SyntacticAssignments.FindAssignedValue(chainedCall.ArgumentList, addressProperty);
            AddAddress(builder, address, matcher);
        }

        return true;
    }

    private static IOperation? FindUnboundNameArgument(InvocationExpressionSyntax call, UnboundNameMatcher matcher)
    {
        var argument = UnboundNameMatcher.FindNamedOrFirstArgument(call.ArgumentList, "name");
        if (argument is null || !matcher.MayBeStringOrUri(argument))
        {
            return null;
        }

        return matcher.GetOperation(argument);
    }

    /// <summary>
    /// Returns true if one statement has the whole builder chain, and nothing in it can add a retry or a timeout.
    /// </summary>
    private static bool IsKnownToLackResilience(InvocationExpressionSyntax registration)
    {
        var chainedCalls = GetBuilderChain(registration).ToList();
        var names = chainedCalls.SelectMany(chainedCall => chainedCall.ArgumentList.DescendantNodes()).OfType<SimpleNameSyntax>();
        var isWholeStatement = chainedCalls[chainedCalls.Count - 1].Parent is ExpressionStatementSyntax;
        var builderMethods = chainedCalls.Skip(1).Select(SyntaxNameIndex.GetSimpleName);
        return isWholeStatement
            && builderMethods.All(name => ResilienceNames.IsNeutralSetup(name) || name == "ConfigurePrimaryHttpMessageHandler")
            && !names.Any(name => MayAddResilience(name.Identifier.ValueText));

        static bool MayAddResilience(string name) =>
            name is "Timeout" or "ServiceConfig"
            || ResilienceNames.SuggestsResilience(name)
            || (
                char.IsUpper(name.FirstOrDefault())
                && name.EndsWith("Handler", StringComparison.Ordinal)
                && name is not ("HttpClientHandler" or "SocketsHttpHandler")
            );
    }

    private bool IsRegistration(InvocationExpressionSyntax call, string method, UnboundNameMatcher matcher) =>
        method switch
        {
            "AddHttpClient" => matcher.MayCallMethod(call, ["IServiceCollection"], m =>
                m.ContainingType.Name == "HttpClientFactoryServiceCollectionExtensions"
            )
                && (
                    matcher.IsLibraryReferenced(["Microsoft.Extensions.Http"], [], call)
                    || (
                        _context.GetTypeByMetadataName(FactoryExtensionsTypeName) is not null
                        && matcher.IsAnyImported([DependencyInjectionNamespace], call)
                    )
                ),
            "AddGrpcClient" => GetTypeArguments(call) is not []
                && matcher.MayCallMethod(call, ["IServiceCollection"], m =>
                    m.ContainingType.Name == "GrpcClientServiceExtensions"
                )
                && matcher.IsLibraryReferenced(["Grpc"], ["Grpc.Net"], call),
            _ => GetTypeArguments(call) is not []
                && matcher.MayCallMethod(call, ["IServiceCollection"], m =>
                    m.ContainingType.Name == "HttpClientFactoryExtensions"
                )
                && matcher.IsLibraryReferenced(["Refit"], ["Refit"], call),
        };

    private bool TryAddUnboundConstruction(ExpressionSyntax expression, UnboundNameMatcher matcher)
    {
        if (expression is BaseObjectCreationExpressionSyntax creation)
        {
            return IsHttpClientCreation(creation, matcher)
                && matcher.GetOperation(creation) is { } creationOperation
                && AddUnboundHttpClientCreation(creation, creationOperation, matcher);
        }

        if (expression is not InvocationExpressionSyntax call || UnboundNameMatcher.GetReceiverExpression(call) is not { } type)
        {
            return false;
        }

        if (matcher.GetOperation(call) is not { } operation)
        {
            return false;
        }

        var method = SyntaxNameIndex.GetSimpleName(call);
        if (method == "ForAddress" && HasSimpleName(type, "GrpcChannel") && matcher.IsTypeInNamespaces(type, ["Grpc.Net.Client"]))
        {
            var channel = new ClientFactBuilder(operation.GetContainingTypeName(), ClientKind.AdHoc, operation.GetNameLocation())
            {
                IsGrpc = true,
            };
            return TryAddUnboundClientWithAddress(channel, call, operation, matcher);
        }

        if (!RefitMethods.Factories.Contains(method) || !HasSimpleName(type, "RestService"))
        {
            return false;
        }

        if (GetTypeArguments(call) is not [var contract, ..] || !matcher.IsTypeInNamespaces(type, ["Refit"]))
        {
            return false;
        }

        var contractName = SyntaxNameIndex.GetSimpleName(contract) ?? contract.ToString();
        var refitClient = new ClientFactBuilder(contractName, ClientKind.Refit, operation.GetNameLocation());
        return TryAddUnboundClientWithAddress(refitClient, call, operation, matcher);
    }

    private static bool IsHttpClientCreation(BaseObjectCreationExpressionSyntax creation, UnboundNameMatcher matcher) =>
        SyntaxNameIndex.GetCreatedTypeSyntax(creation) is { } createdType
        && SyntaxNameIndex.GetSimpleName(createdType) == "HttpClient"
        && matcher.IsTypeInNamespaces(createdType, ["System.Net.Http"]);

    private bool AddUnboundHttpClientCreation(
        BaseObjectCreationExpressionSyntax creation,
        IOperation operation,
        UnboundNameMatcher matcher
    )
    {
        var builder = AddClient(
            new(operation.GetContainingTypeName(), ClientKind.AdHoc, creation.GetLocation()) { IsMatchedByName = true },
            operation
        );
        builder.Resilience = ResilienceCombination.CreateUnknown(builder.Location);
        _buildersByCreation[new(creation.SyntaxTree, creation.SpanStart)] = builder;
        AddAddress(builder, SyntacticAssignments.FindAssignedValue(creation, "BaseAddress"), matcher);
        return true;
    }

    private bool TryAddUnboundClientWithAddress(
        ClientFactBuilder builder,
        InvocationExpressionSyntax call,
        IOperation operation,
        UnboundNameMatcher matcher
    )
    {
        if (
            UnboundNameMatcher.FindNamedOrFirstArgument(call.ArgumentList, "address") is not { } address
            || !matcher.MayBeStringOrUri(address)
        )
        {
            return false;
        }

        builder.IsMatchedByName = true;
        builder.Resilience = ResilienceCombination.CreateUnknown(builder.Location);
        AddAddress(AddClient(builder, operation), address, matcher);
        return true;
    }

    /// <summary>
    /// Adds an unbound call on an already collected client. Typically an argument's type is generated or missing.
    /// </summary>
    private bool TryAddUnboundCallOfKnownClient(ExpressionSyntax expression, UnboundNameMatcher matcher)
    {
        if (
            expression is not InvocationExpressionSyntax call
            || UnboundNameMatcher.GetReceiverExpression(call) is not { } receiver
        )
        {
            return false;
        }

        var isHttpClient = _context.IsType(matcher.GetExpressionType(receiver), HttpClientMethods.HttpClientTypeName);
        if (!isHttpClient || matcher.GetOperation(call) is not { } operation)
        {
            return false;
        }

        if (FindReceivers(matcher.GetOperation(receiver)).SelectMany(FindClients).Distinct().ToList() is not [_, ..] builders)
        {
            return false;
        }

        var uri = UnboundNameMatcher.FindNamedOrFirstArgument(call.ArgumentList, "requestUri");
        var address = uri is null ? null : UnboundAddressResolver.Resolve(uri, matcher, _context, _cancellationToken);
        var isAbsolute =
            address?.Key is not null || address?.Text?.StartsWith("http", StringComparison.OrdinalIgnoreCase) == true;
        var method = SyntaxNameIndex.GetSimpleName(call)!;
        var site = new ClientCallSite(
            method,
            !HttpClientMethods.IsSafeMethodName(method),
            CallOutcome.Propagates,
            IsInResiliencePipeline: false,
            isAbsolute ? address : null,
            call.GetLocation()
        );
        builders.ForEach(builder => AddCall(builder, site, operation));
        return true;
    }

    /// <summary>
    /// Adds an unbound call whose client was not found. The call must have an absolute HTTP URL, to rule out unrelated methods.
    /// </summary>
    private bool TryAddUnboundCallOfUnknownClient(ExpressionSyntax expression, UnboundNameMatcher matcher)
    {
        if (expression is not InvocationExpressionSyntax call)
        {
            return false;
        }

        var uri = UnboundNameMatcher.FindNamedOrFirstArgument(call.ArgumentList, "requestUri");
        if (uri is null || !MayCallHttpClient(call, matcher) || !matcher.MayBeStringOrUri(uri))
        {
            return false;
        }

        if (matcher.GetOperation(call) is not { } operation)
        {
            return false;
        }

        var address = UnboundAddressResolver.Resolve(uri, matcher, _context, _cancellationToken);
        if (!IsAbsoluteHttpUrl(address.Text))
        {
            return false;
        }

        var builder = GetOrAddNameMatchedClient(operation);
        var method = SyntaxNameIndex.GetSimpleName(call)!;
        var site = new ClientCallSite(
            method,
            !HttpClientMethods.IsSafeMethodName(method),
            CallOutcome.Unknown,
            IsInResiliencePipeline: false,
            address,
            operation.GetNameLocation()
        );
        builder.Calls.Add(site);
        return true;
    }

    private static bool MayCallHttpClient(InvocationExpressionSyntax call, UnboundNameMatcher matcher) =>
        matcher.IsAnyImported(["System.Net.Http"], call)
        && matcher.MayCallMethod(call, ["HttpClient"], m => m.ContainingType.Name is "HttpClient" or "HttpClientJsonExtensions");

    private static bool IsAbsoluteHttpUrl(string? text) =>
        text is not null
        && text.StartsWith("http", StringComparison.OrdinalIgnoreCase)
        && UriEndpointParser.Parse(text) is { Endpoints.Count: > 0 };

    private ClientFactBuilder GetOrAddNameMatchedClient(IOperation call)
    {
        var name = call.GetContainingTypeName();
        var isDevelopmentOnly = DevelopmentOnlyCode.IsDevelopmentOnly(call);
        var existing = _builders.Find(d =>
            d is { IsMatchedByName: true, Kind: ClientKind.AdHoc, IsGrpc: false }
            && d.Name == name
            && d.IsDevelopmentOnly == isDevelopmentOnly
        );
        if (existing is not null)
        {
            return existing;
        }

        var builder = new ClientFactBuilder(name, ClientKind.AdHoc, call.GetNameLocation())
        {
            IsMatchedByName = true,
            Resilience = ResilienceCombination.CreateUnknown(call.GetNameLocation()),
        };
        return AddClient(builder, call);
    }

    private void AddAddress(ClientFactBuilder builder, ExpressionSyntax? address, UnboundNameMatcher matcher)
    {
        if (address is not null)
        {
            builder.Addresses.Add(UnboundAddressResolver.Resolve(address, matcher, _context, _cancellationToken));
        }
    }

    /// <summary>Returns a registration and the calls chained to its builder, up to the next registration.</summary>
    private static IEnumerable<InvocationExpressionSyntax> GetBuilderChain(InvocationExpressionSyntax registration)
    {
        var current = registration;
        while (true)
        {
            yield return current;
            if (
                current.Parent is not MemberAccessExpressionSyntax { Parent: InvocationExpressionSyntax next }
                || IsRegistrationOrCreationMethod(SyntaxNameIndex.GetSimpleName(next) ?? "")
            )
            {
                yield break;
            }

            current = next;
        }
    }

    private static IReadOnlyList<TypeSyntax> GetTypeArguments(InvocationExpressionSyntax call) =>
        call.Expression switch
        {
            MemberAccessExpressionSyntax { Name: GenericNameSyntax name } => name.TypeArgumentList.Arguments,
            MemberBindingExpressionSyntax { Name: GenericNameSyntax name } => name.TypeArgumentList.Arguments,
            GenericNameSyntax name => name.TypeArgumentList.Arguments,
            _ => [],
        };

    private static bool HasSimpleName(ExpressionSyntax type, string name) =>
        type switch
        {
            SimpleNameSyntax simple => simple.Identifier.ValueText == name,
            MemberAccessExpressionSyntax access => access.Name.Identifier.ValueText == name,
            _ => false,
        };
}

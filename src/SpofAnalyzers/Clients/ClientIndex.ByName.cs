using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Clients;

/// <content>
/// Recognizes clients by name in calls that do not bind. Their resilience is unknown unless one statement has the whole setup.
/// </content>
internal sealed partial class ClientIndex
{
    private const string ServiceNamespace = "Microsoft.Extensions.DependencyInjection";

    private readonly NameMatch? _names;
    private int _matched;

    private bool RegisterNamed(ExpressionSyntax expression, NameMatch match)
    {
        if (
            expression is not InvocationExpressionSyntax call
            || TreeNames.NameOf(call) is not { } method
            || !IsRegistration(call, method, match)
            || match.Operation(call) is not { } operation
        )
        {
            return false;
        }

        var types = TypeArguments(call);
        var named =
            method == "AddHttpClient"
            && NameMatch.Argument(call.ArgumentList, "name") is { } argument
            && match.MayBeText(argument)
                ? match.Operation(argument)
                : null;
        if (named is null && types is [])
        {
            return method == "AddHttpClient"; // This overload registers only the factory, not a client.
        }

        var name = named is null
            ? TreeNames.NameOf(types[0]) ?? types[0].ToString()
            : ClientNames.NameOfClient(named, _context, _cancellationToken);
        var kindByTypes = types is [] ? ClientKind.Named : ClientKind.Typed;
        var kind = method.StartsWith("AddRefit", StringComparison.Ordinal) ? ClientKind.Refit : kindByTypes;
        var draft = OfName(name, kind, new Introduction(operation, _context, null));
        draft.IsMatchedByName = true;
        draft.IsTakenOver = false; // Calling projects report only registrations that bind.
        draft.IsUseShown = false;
        draft.IsGrpc |= method == "AddGrpcClient";
        if (!IsUnprotected(call))
        {
            draft.Resilience = draft.Resilience.And(ResilienceCombination.Unreadable(operation.NameLocation()));
        }

        if (method == "AddGrpcClient")
        {
            draft.GeneratedClients.Add(name);
        }

        draft.Types.AddRange(
            types
                .Select(match.TypeOf)
                .OfType<INamedTypeSymbol>()
                .Where(t => t.TypeKind != TypeKind.Error)
                .Select(t => t.OriginalDefinition)
        );
        foreach (var link in Chain(call))
        {
            AddAddress(draft, NamedSettings.Assigned(link.ArgumentList, draft.IsGrpc ? "Address" : "BaseAddress"), match);
        }

        return true;
    }

    /// <summary>
    /// Returns true if one statement has the whole builder chain, and nothing in it can add a retry or a timeout.
    /// </summary>
    private static bool IsUnprotected(InvocationExpressionSyntax registration)
    {
        var links = Chain(registration).ToList();
        var names = links.SelectMany(link => link.ArgumentList.DescendantNodes()).OfType<SimpleNameSyntax>();
        return links[links.Count - 1].Parent is ExpressionStatementSyntax
            && links
                .Skip(1)
                .Select(TreeNames.NameOf)
                .All(name => ResilienceNames.IsNeutralSetup(name) || name == "ConfigurePrimaryHttpMessageHandler")
            && !names.Any(name => MayProtect(name.Identifier.ValueText));

        static bool MayProtect(string name) =>
            name is "Timeout" or "ServiceConfig"
            || ResilienceNames.Speaks(name)
            || (
                char.IsUpper(name.FirstOrDefault())
                && name.EndsWith("Handler", StringComparison.Ordinal)
                && name is not ("HttpClientHandler" or "SocketsHttpHandler")
            );
    }

    private bool IsRegistration(InvocationExpressionSyntax call, string method, NameMatch match) =>
        method switch
        {
            "AddHttpClient" => match.MayCall(call, ["IServiceCollection"], m =>
                m.ContainingType.Name == "HttpClientFactoryServiceCollectionExtensions"
            )
                && (
                    match.Names(["Microsoft.Extensions.Http"], [], call)
                    || (_context.Type(FactoryExtensions) is not null && match.Imports([ServiceNamespace], call))
                ),
            "AddGrpcClient" => TypeArguments(call) is not []
                && match.MayCall(call, ["IServiceCollection"], m => m.ContainingType.Name == "GrpcClientServiceExtensions")
                && match.Names(["Grpc"], ["Grpc.Net"], call),
            _ => TypeArguments(call) is not []
                && match.MayCall(call, ["IServiceCollection"], m => m.ContainingType.Name == "HttpClientFactoryExtensions")
                && match.Names(["Refit"], ["Refit"], call),
        };

    private bool ConstructNamed(ExpressionSyntax expression, NameMatch match)
    {
        if (expression is BaseObjectCreationExpressionSyntax creation)
        {
            return TreeNames.TypeOf(creation) is { } createdType
                && TreeNames.NameOf(createdType) == "HttpClient"
                && match.IsType(createdType, ["System.Net.Http"])
                && match.Operation(creation) is { } creationOperation
                && CreateNamed(creation, creationOperation, match);
        }

        if (
            expression is not InvocationExpressionSyntax call
            || NameMatch.Receiver(call) is not { } type
            || match.Operation(call) is not { } operation
        )
        {
            return false;
        }

        ClientDraft? builder = TreeNames.NameOf(call) switch
        {
            "ForAddress" when HasSimpleName(type, "GrpcChannel") && match.IsType(type, ["Grpc.Net.Client"]) => new(
                operation.GetContainingTypeName(),
                ClientKind.AdHoc,
                operation.NameLocation()
            )
            {
                IsGrpc = true,
            },
            "For"
                when HasSimpleName(type, "RestService")
                    && TypeArguments(call) is [var contract, ..]
                    && match.IsType(type, ["Refit"]) => new(
                TreeNames.NameOf(contract) ?? contract.ToString(),
                ClientKind.Refit,
                operation.NameLocation()
            ),
            _ => null,
        };
        return builder is not null && ConnectNamed(builder, call, operation, match);
    }

    private bool CreateNamed(BaseObjectCreationExpressionSyntax creation, IOperation operation, NameMatch match)
    {
        var draft = AddClient(
            new(operation.GetContainingTypeName(), ClientKind.AdHoc, creation.GetLocation()) { IsMatchedByName = true },
            operation
        );
        draft.Resilience = ResilienceCombination.Unreadable(draft.Location);
        _byCreation[new(creation.SyntaxTree, creation.SpanStart)] = draft;
        AddAddress(draft, NamedSettings.Assigned(creation, "BaseAddress"), match);
        return true;
    }

    private bool ConnectNamed(ClientDraft draft, InvocationExpressionSyntax call, IOperation operation, NameMatch match)
    {
        if (NameMatch.Argument(call.ArgumentList, "address") is not { } address || !match.MayBeText(address))
        {
            return false;
        }

        draft.IsMatchedByName = true;
        draft.Resilience = ResilienceCombination.Unreadable(draft.Location);
        AddAddress(AddClient(draft, operation), address, match);
        return true;
    }

    /// <summary>
    /// Adds a call of a known client that does not bind, typically because an argument's type is generated or missing.
    /// </summary>
    private bool CallUnbound(ExpressionSyntax expression, NameMatch match)
    {
        if (
            expression is not InvocationExpressionSyntax call
            || NameMatch.Receiver(call) is not { } receiver
            || !_context.Is(match.TypeOf(receiver), HttpMethods.HttpClient)
            || match.Operation(call) is not { } operation
            || OfReceiver(match.Operation(receiver)) is not [_, ..] drafts
        )
        {
            return false;
        }

        var uri = NameMatch.Argument(call.ArgumentList, "requestUri");
        var address = uri is null ? null : NamedAddress.AddressFromName(uri, match, _context, _cancellationToken);
        var isAbsolute =
            address?.Key is not null || address?.Text?.StartsWith("http", StringComparison.OrdinalIgnoreCase) == true;
        var method = TreeNames.NameOf(call)!;
        var site = new CallSite(
            method,
            !HttpMethods.IsSafe(method),
            CallOutcome.Propagates,
            IsPiped: false,
            isAbsolute ? address : null,
            call.GetLocation()
        );
        drafts.ForEach(draft => AddCall(draft, site, operation));
        return true;
    }

    /// <summary>
    /// Adds an unbound call of an unknown client. It requires an absolute HTTP URL, to rule out unrelated methods.
    /// </summary>
    private bool CallNamed(ExpressionSyntax expression, NameMatch match)
    {
        if (
            expression is not InvocationExpressionSyntax call
            || NameMatch.Argument(call.ArgumentList, "requestUri") is not { } uri
            || !match.Imports(["System.Net.Http"], call)
            || !match.MayCall(call, ["HttpClient"], m => m.ContainingType.Name is "HttpClient" or "HttpClientJsonExtensions")
            || !match.MayBeText(uri)
            || match.Operation(call) is not { } operation
        )
        {
            return false;
        }

        var address = NamedAddress.AddressFromName(uri, match, _context, _cancellationToken);
        if (
            address.Text is not { } text
            || !text.StartsWith("http", StringComparison.OrdinalIgnoreCase)
            || UriText.Parse(text) is not { Endpoints.Count: > 0 }
        )
        {
            return false;
        }

        var name = operation.GetContainingTypeName();
        var isDevelopmentOnly = DevelopmentOnly.Covers(operation);
        var draft = _drafts.Find(d =>
            d is { IsMatchedByName: true, Kind: ClientKind.AdHoc, IsGrpc: false }
            && d.Name == name
            && d.IsDevelopmentOnly == isDevelopmentOnly
        )
            ?? AddClient(
                new(name, ClientKind.AdHoc, operation.NameLocation())
                {
                    IsMatchedByName = true,
                    Resilience = ResilienceCombination.Unreadable(operation.NameLocation()),
                },
                operation
            );
        var method = TreeNames.NameOf(call)!;
        draft.Calls.Add(
            new(method, !HttpMethods.IsSafe(method), CallOutcome.Unknown, IsPiped: false, address, operation.NameLocation())
        );
        return true;
    }

    private void AddAddress(ClientDraft draft, ExpressionSyntax? address, NameMatch match)
    {
        if (address is not null)
        {
            draft.Addresses.Add(NamedAddress.AddressFromName(address, match, _context, _cancellationToken));
        }
    }

    /// <summary>Returns a registration and the calls chained to its builder, up to the next registration.</summary>
    private static IEnumerable<InvocationExpressionSyntax> Chain(InvocationExpressionSyntax registration)
    {
        var link = registration;
        while (true)
        {
            yield return link;
            if (
                link.Parent is not MemberAccessExpressionSyntax { Parent: InvocationExpressionSyntax next }
                || Introduces(TreeNames.NameOf(next) ?? "")
            )
            {
                yield break;
            }

            link = next;
        }
    }

    private static IReadOnlyList<TypeSyntax> TypeArguments(InvocationExpressionSyntax call) =>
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

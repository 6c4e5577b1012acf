using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Clients;

/// <content>Finds the property assignments and calls of clients, and attributes each to the clients it may refer to.</content>
internal sealed partial class ClientCollector
{
    private void VisitPropertyAssignment(ISimpleAssignmentOperation assignment)
    {
        if (
            assignment.Target is not IPropertyReferenceOperation { Instance: { } client } target
            || !_context.IsType(target.Property.ContainingType, HttpClientMethods.HttpClientTypeName)
        )
        {
            return;
        }

        foreach (var builder in FindClients(client))
        {
            new ClientSetupReader(_context, _cancellationToken).Read(builder, assignment);
        }
    }

    private void VisitHttpCall(IInvocationOperation call)
    {
        if (!HttpClientMethods.IsRequestCall(call, _context))
        {
            return;
        }

        var site = HttpCallReader.Read(call, _context, _cancellationToken);
        var receivers = FindReceivers(call.GetReceiver());
        var builders = receivers.SelectMany(FindClients).Distinct().ToList();
        var isDefaultClient = builders switch
        {
            [] => receivers.Exists(_unconfiguredClients.IncludesInjected),

            // The default client has no base address, so a program that relies on one does not use it.
            [{ Kind: ClientKind.Typed, Resilience.IsPresentOrUnknown: true, Addresses.Count: 0 } typed] =>
                _unconfiguredClients.IsBypassed(typed),
            _ => false,
        };
        if (isDefaultClient || (builders.Count == 0 && site.Address is not null))
        {
            builders = [GetOrAddClientOfUnknownOrigin(call, isDefaultClient)];
        }

        foreach (var builder in builders)
        {
            AddCall(builder, site, call);
        }
    }

    /// <summary>Returns the receiver of a call. For a parameter of a helper method, returns the values that its callers pass.</summary>
    private List<IOperation> FindReceivers(IOperation? receiver) =>
        receiver is not null ? [.. FlowSearch.CreateAcrossMethods([receiver], FindArguments).GetLeaves()] : [];

    private IEnumerable<IOperation> FindArguments(IOperation client)
    {
        if (
            client.UnwrapConversionsAndAwaits()
                is not IParameterReferenceOperation
                {
                    Parameter:
                    {
                        ContainingSymbol: IMethodSymbol { MethodKind: MethodKind.Ordinary or MethodKind.LocalFunction } method
                    } parameter
                }
            || FindClients(client).Any()
        )
        {
            return [];
        }

        return Callers
            .Get(_context)
            .FindInvocations(method, _cancellationToken)
            .Select(caller => caller.Arguments.FindArgument(parameter.Name))
            .OfType<IOperation>();
    }

    /// <summary>
    /// Returns the placeholder for a client of unknown origin. Its calls to absolute URLs are still dependencies.
    /// </summary>
    private ClientFactBuilder GetOrAddClientOfUnknownOrigin(IInvocationOperation call, bool isDefaultClient)
    {
        var name = call.GetContainingTypeName();
        var isDevelopmentOnly = DevelopmentOnlyCode.IsDevelopmentOnly(call);
        if (
            _clientsOfUnknownOrigin.Find(d =>
                d.Name == name && d.IsUnconfigured == isDefaultClient && d.IsDevelopmentOnly == isDevelopmentOnly
            ) is
            { } existing
        )
        {
            return existing;
        }

        var builder = AddClient(
            new ClientFactBuilder(name, ClientKind.AdHoc, call.GetNameLocation())
            {
                IsRegistered = false,
                IsFromFactory = isDefaultClient,
                IsUnconfigured = isDefaultClient,
                UnregisteredName = isDefaultClient ? "" : null,
            },
            call
        );
        _clientsOfUnknownOrigin.Add(builder);
        return builder;
    }

    private void AddCall(ClientFactBuilder builder, ClientCallSite site, IOperation call)
    {
        _calls.Add(new(builder, builder.Calls.Count, call));
        builder.Calls.Add(site);
    }

    private IEnumerable<ClientFactBuilder> FindClients(IOperation? value) =>
        ClientOrigin.FindAll(value, _context, _cancellationToken).SelectMany(FindClientsByOrigin).Distinct();

    private IEnumerable<ClientFactBuilder> FindClientsByOrigin(ClientOrigin origin)
    {
        switch (origin)
        {
            case ClientOrigin.Creation creation when _buildersByCreation.TryGetValue(creation, out var created):
                return [created];
            case ClientOrigin.Named named when _buildersByName.TryGetValue(named.Name, out var registered):
                return [registered];
            case ClientOrigin.Injected injected:
                return _builders.Where(d => d.Types.Exists(t => IsSameOrDerivedType(t, injected.Type)));
            default:
                return [];
        }
    }

    private static bool IsSameOrDerivedType(INamedTypeSymbol type, INamedTypeSymbol baseType)
    {
        for (var current = type; current is not null; current = current.BaseType)
        {
            if (CrossCompilationSymbolComparer.Instance.Equals(current.OriginalDefinition, baseType))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Adds the calls to methods of Refit interfaces.</summary>
    private void AddRefitCalls()
    {
        foreach (var builder in _builders.Where(d => d.Kind == ClientKind.Refit))
        {
            var members = builder.Types.SelectMany(t => t.GetMembers().OfType<IMethodSymbol>());
            foreach (var method in members.Where(m => m.MethodKind == MethodKind.Ordinary))
            {
                var attributes = method
                    .GetAttributes()
                    .Select(a => a.AttributeClass)
                    .Where(a => a.IsInNamespace("Refit"))
                    .Select(a => a!.Name)
                    .ToList();
                var isUnsafeHttpMethod = !attributes.Exists(a => a is "GetAttribute" or "HeadAttribute" or "OptionsAttribute");
                var failure = CallFailureMode.GetForRefit(_context, _cancellationToken);
                foreach (var call in Callers.Get(_context).FindInvocations(method, _cancellationToken))
                {
                    var outcome =
                        failure == CallFailureMode.RefitWrapped && ReturnsErrorWithoutThrowing(call)
                            ? CallOutcome.Unknown
                            : CallOutcome.Propagates;
                    var site = new ClientCallSite(
                        method.Name,
                        isUnsafeHttpMethod,
                        outcome,
                        IsInResiliencePipeline: false,
                        Address: null,
                        call.Syntax.GetLocation()
                    );
                    AddCall(builder, site with { Failure = failure, HasTimeout = attributes.Contains("TimeoutAttribute") }, call);
                }
            }
        }
    }

    /// <summary>
    /// Adds the calls of generated gRPC clients. Their classes are matched by name, because a build generates them.
    /// </summary>
    private void AddGrpcCalls()
    {
        foreach (var builder in _builders.Where(d => d.IsGrpc))
        {
            var calls =
                from type in builder.GeneratedClients
                from tree in _trees
                where FileWordFilter.Get(tree, _cancellationToken).MayMention(type)
                from call in SyntaxNameIndex.Get(tree, _cancellationToken).AllCalls
                where IsCallOnType(type, call)
                select call;
            foreach (var call in calls)
            {
                if (_sourceOperations.GetOperation(call, _cancellationToken) is { } operation)
                {
                    var site = new ClientCallSite(
                        SyntaxNameIndex.GetSimpleName(call)!,
                        IsUnsafeHttpMethod: true,
                        CallOutcome.Propagates,
                        IsInResiliencePipeline: false,
                        Address: null,
                        call.GetLocation()
                    );
                    var hasDeadline = call.ArgumentList.DescendantTokens().Any(token => token.ValueText == "deadline");
                    AddCall(builder, site with { HasTimeout = hasDeadline }, operation);
                }
            }
        }
    }

    private bool IsCallOnType(string typeName, InvocationExpressionSyntax call) =>
        call.Expression is MemberAccessExpressionSyntax { Name.Identifier.ValueText: not "WithHost" } access
        && _context.GetSemanticModel(call.SyntaxTree).GetTypeInfo(access.Expression, _cancellationToken).Type?.Name == typeName;

    /// <summary>
    /// Returns true if a Refit call returns its error in the response, so catch clauses do not show how it is handled.
    /// </summary>
    private static bool ReturnsErrorWithoutThrowing(IInvocationOperation call) =>
        call.Type is INamedTypeSymbol { TypeArguments: [{ Name: "IApiResponse" or "ApiResponse" }] }
        && !call.GetRootOperation()
            .Descendants()
            .OfType<IInvocationOperation>()
            .Any(i => i.TargetMethod.Name.StartsWith("EnsureSuccess", StringComparison.Ordinal));
}

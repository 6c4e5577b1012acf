using SpofAnalyzers.Connections;
using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Clients;

/// <content>Finds the property assignments and calls of clients, and attributes each to the clients it may refer to.</content>
internal sealed partial class ClientIndex
{
    private void Set(ISimpleAssignmentOperation assignment)
    {
        if (
            assignment.Target is not IPropertyReferenceOperation { Instance: { } client } target
            || !_context.Is(target.Property.ContainingType, HttpMethods.HttpClient)
        )
        {
            return;
        }

        foreach (var draft in FindClients(client))
        {
            new ClientSetup(_context, _cancellationToken).Read(draft, assignment);
        }
    }

    private void VisitHttpCall(IInvocationOperation call)
    {
        if (!HttpMethods.IsCall(call, _context))
        {
            return;
        }

        var site = HttpCalls.Read(call, _context, _cancellationToken);
        var drafts = OfReceiver(call.Receiver());
        if (drafts.Count == 0 && site.Address is not null)
        {
            drafts = [Handed(call)];
        }

        foreach (var draft in drafts)
        {
            AddCall(draft, site, call);
        }
    }

    /// <summary>
    /// Returns the clients that a receiver refers to. For a method parameter, returns those that the callers pass.
    /// </summary>
    private List<ClientDraft> OfReceiver(IOperation? receiver)
    {
        var drafts = FindClients(receiver).ToList();
        if (
            drafts.Count == 0
            && receiver?.Core()
                is IParameterReferenceOperation
                {
                    Parameter:
                    {
                        ContainingSymbol: IMethodSymbol { MethodKind: MethodKind.Ordinary or MethodKind.LocalFunction } method
                    } parameter
                }
        )
        {
            foreach (var caller in Callers.Get(_context).FindInvocations(method, _cancellationToken))
            {
                drafts.AddRange(FindClients(caller.Arguments.Argument(parameter.Name)).Where(d => !drafts.Contains(d)));
            }
        }

        return drafts;
    }

    /// <summary>
    /// Returns the placeholder for a client of unknown origin. Its calls to absolute URLs are still dependencies.
    /// </summary>
    private ClientDraft Handed(IInvocationOperation call)
    {
        var name = call.GetContainingTypeName();
        var isDevelopmentOnly = DevelopmentOnly.Covers(call);
        if (_handed.Find(d => d.Name == name && d.IsDevelopmentOnly == isDevelopmentOnly) is { } known)
        {
            return known;
        }

        var draft = AddClient(new ClientDraft(name, ClientKind.AdHoc, call.NameLocation()) { IsRegistered = false }, call);
        _handed.Add(draft);
        return draft;
    }

    private void AddCall(ClientDraft draft, CallSite site, IOperation call)
    {
        _calls.Add((draft, draft.Calls.Count, call));
        draft.Calls.Add(site);
    }

    private IEnumerable<ClientDraft> FindClients(IOperation? value) =>
        ClientOrigin.FindAll(value, _context, _cancellationToken).SelectMany(OfOrigin).Distinct();

    private IEnumerable<ClientDraft> OfOrigin(ClientOrigin origin)
    {
        switch (origin)
        {
            case ClientOrigin.Creation creation when _byCreation.TryGetValue(creation, out var created):
                return [created];
            case ClientOrigin.Named named when _byName.TryGetValue(named.Name, out var registered):
                return [registered];
            case ClientOrigin.Injected injected:
                return _drafts.Where(d => d.Types.Exists(t => IsOrDerives(t, injected.Type)));
            default:
                return [];
        }
    }

    private static bool IsOrDerives(INamedTypeSymbol type, INamedTypeSymbol from)
    {
        for (var current = type; current is not null; current = current.BaseType)
        {
            if (SymbolsAcross.Comparer.Equals(current.OriginalDefinition, from))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Adds the calls to methods of Refit interfaces.</summary>
    private void CallInterfaces()
    {
        foreach (var draft in _drafts.Where(d => d.Kind == ClientKind.Refit))
        {
            foreach (
                var method in draft
                    .Types.SelectMany(t => t.GetMembers().OfType<IMethodSymbol>())
                    .Where(m => m.MethodKind == MethodKind.Ordinary)
            )
            {
                var attributes = method
                    .GetAttributes()
                    .Select(a => a.AttributeClass)
                    .Where(a => a.IsInNamespace("Refit"))
                    .Select(a => a!.Name)
                    .ToList();
                var isUnsafe = !attributes.Exists(a => a is "GetAttribute" or "HeadAttribute" or "OptionsAttribute");
                var failure = Failure.OfRefit(_context, _cancellationToken);
                foreach (var call in Callers.Get(_context).FindInvocations(method, _cancellationToken))
                {
                    var outcome =
                        failure == Failure.Wrapped && ReturnsFailure(call) ? CallOutcome.Unknown : CallOutcome.Propagates;
                    var site = new CallSite(method.Name, isUnsafe, outcome, IsPiped: false, null, call.Syntax.GetLocation());
                    AddCall(draft, site with { Failure = failure, IsLimited = attributes.Contains("TimeoutAttribute") }, call);
                }
            }
        }
    }

    /// <summary>
    /// Adds the calls of generated gRPC clients. Their classes are matched by name, because a build generates them.
    /// </summary>
    private void CallGrpcClients()
    {
        foreach (var draft in _drafts.Where(d => d.IsGrpc))
        {
            var calls =
                from type in draft.GeneratedClients
                from tree in _trees
                where TreeSummary.SummaryOfFile(tree, _cancellationToken).MayMention(type)
                from call in TreeNames.NamesInFile(tree, _cancellationToken).AllCalls
                where IsCallOf(type, call)
                select call;
            foreach (var call in calls)
            {
                if (_sources.At(call, _cancellationToken) is { } operation)
                {
                    var site = new CallSite(
                        TreeNames.NameOf(call)!,
                        IsUnsafe: true,
                        CallOutcome.Propagates,
                        IsPiped: false,
                        null,
                        call.GetLocation()
                    );
                    var hasDeadline = call.ArgumentList.DescendantTokens().Any(token => token.ValueText == "deadline");
                    AddCall(draft, site with { IsLimited = hasDeadline }, operation);
                }
            }
        }
    }

    private bool IsCallOf(string type, InvocationExpressionSyntax call) =>
        call.Expression is MemberAccessExpressionSyntax { Name.Identifier.ValueText: not "WithHost" } access
        && _context.Model(call.SyntaxTree).GetTypeInfo(access.Expression, _cancellationToken).Type?.Name == type;

    /// <summary>Determines how the failure of each call is handled, and which calls are fallbacks for others.</summary>
    private void Surround()
    {
        var surroundings = new CallSurroundings(_context, _cancellationToken);
        foreach (var (draft, index, call) in _calls.Where(c => !c.Draft.IsTakenOver))
        {
            surroundings.AddPlace(call, draft.Calls[index]);
        }

        var unused = new UnusedTypes(_context, _trees, _cancellationToken);
        foreach (var (draft, index, call) in _calls.Where(c => !c.Draft.IsTakenOver))
        {
            draft.Calls[index] = surroundings.Around(draft.Calls[index], call) with { UnusedType = unused.Around(call.Syntax) };
        }
    }

    /// <summary>
    /// Returns true if a Refit call returns its error in the response, so catch clauses do not show how it is handled.
    /// </summary>
    private static bool ReturnsFailure(IInvocationOperation call) =>
        call.Type is INamedTypeSymbol { TypeArguments: [{ Name: "IApiResponse" or "ApiResponse" }] }
        && !call.Root()
            .Descendants()
            .OfType<IInvocationOperation>()
            .Any(i => i.TargetMethod.Name.StartsWith("EnsureSuccess", StringComparison.Ordinal));
}

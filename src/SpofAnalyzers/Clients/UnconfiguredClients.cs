using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Clients;

/// <summary>Determines whether a client that this project does not register has only the factory's defaults.</summary>
internal sealed class UnconfiguredClients(FactContext context, CancellationToken cancellationToken)
{
    private static readonly string[] HandlerAssemblyNames = ["Http.Resilience", "Http.Polly", "Polly.Extensions.Http"];

    private List<IOperation>? _registrations;

    /// <summary>Returns true if no registration of the program can give a client of this name a resilience handler.</summary>
    public bool IncludesName(IOperation name)
    {
        if (
            name is IMemberReferenceOperation { Member.DeclaringSyntaxReferences.IsEmpty: true, Instance: null }
            || !AreAllRegistrationsKnown()
        )
        {
            return false;
        }

        var text = ClientNames.GetConstantName(name, context, cancellationToken);
        return !GetRegistrations()
            .Any(registration => text is null ? MayAddResilience(registration) : MayRegisterName(registration, text));
    }

    /// <summary>Returns the resilience of the unnamed client, which is unknown if a registration of the name "" may add any.</summary>
    public ResilienceFact ReadDefaultClient() =>
        GetRegistrations()
            .Find(registration =>
                registration is IInvocationOperation call
                && call.Arguments.FindArgument("name") is { } name
                && ClientNames.GetConstantName(name, context, cancellationToken) == ""
                && MayAddResilience(call)
            )
            is { } configuring
            ? ResilienceCombination.CreateUnknown(configuring.Syntax.GetLocation())
            : ResilienceFact.None;

    /// <summary>Returns true if the container injects its default client, because the receiving class is no typed client.</summary>
    public bool IncludesInjected(IOperation client)
    {
        var origins = ValueFlow.SearchOrigins([client], _ => false, context, cancellationToken).GetLeaves().ToList();
        if (
            origins
            is not [IParameterReferenceOperation { Parameter: { ContainingSymbol: IMethodSymbol method } parameter } reference]
        )
        {
            return false;
        }

        if (
            !parameter.GetAttributes().IsEmpty
            || !context.Sources.IsAnalyzed(client.Syntax.SyntaxTree)
            || !AreAllRegistrationsKnown()
            || ReadDefaultClient().IsPresentOrUnknown
        )
        {
            return false;
        }

        if (method.MethodKind != MethodKind.Constructor)
        {
            return CodeTriggers.Find(reference) == CodeTrigger.Request;
        }

        var type = method.ContainingType;
        var isCreatedByContainer =
            CodeTriggers.IsRequestHandler(type) || ServiceRegistrations.IsRegistered(type, context, cancellationToken);
        return isCreatedByContainer
            && Callers.Get(context).FindKnownCalls(method, cancellationToken).Count == 0
            && !GetRegistrations().Any(registration => MayRegisterName(registration, type.Name));
    }

    /// <summary>Returns true if the program resolves the class of a typed client through an ordinary registration.</summary>
    public bool IsBypassed(ClientFactBuilder client)
    {
        var registrations =
            from lifetime in ServiceRegistrations.LifetimeNames
            from type in client.Types
            from tree in context.Trees
            where FileWordFilter.Get(tree, cancellationToken).MayMention(type.Name)
            from call in SyntaxNameIndex.Get(tree, cancellationToken).GetCalls("Add" + lifetime)
            where call.ArgumentList.Arguments.Count == 0 && !RegistrationConditions.IsConditional(call)
            let method = (
                SourceOperations.Get(context).GetOperation(call, cancellationToken) as IInvocationOperation
            )?.TargetMethod
            where CrossCompilationSymbolComparer.Instance.Equals(method?.TypeArguments.LastOrDefault(), type)
            select (Service: method!.TypeArguments[0], Call: call);
        return registrations.Any(other => IsResolved(other.Service, other.Call)) && !ReadDefaultClient().IsPresentOrUnknown;

        bool IsResolved(ITypeSymbol service, SyntaxNode call)
        {
            // The last registration of a service wins.
            if (service.Name == client.Types[0].Name)
            {
                return call.SyntaxTree == client.Location.SourceTree
                    && call.SpanStart > client.Location.SourceSpan.End
                    && call.FirstAncestorOrSelf<MethodDeclarationSyntax>()?.Span.Contains(client.Location.SourceSpan) != false;
            }

            return context
                .Trees.SelectMany(tree => IdentifierSearch.FindIdentifiers(service.Name, tree, cancellationToken))
                .Any(name => name.Parent is ParameterSyntax);
        }
    }

    private bool AreAllRegistrationsKnown() =>
        context.Sources.HasAllCallers
        && !HostSetupMethods.Get(context).MayConfigureInReference(HandlerAssemblyNames, [], cancellationToken);

    private bool MayRegisterName(IOperation registration, string name)
    {
        if (registration is not IInvocationOperation call)
        {
            return true;
        }

        var typeNames = call.TargetMethod.TypeArguments.Select(type => type is ITypeParameterSymbol ? null : type.Name);
        var names = call.Arguments.FindArgument("name") is { } argument
            ? typeNames.Append(ClientNames.GetConstantName(argument, context, cancellationToken))
            : typeNames;
        return names.Contains(name) || (names.Contains(null) && MayAddResilience(call));
    }

    private bool MayAddResilience(IOperation registration) =>
        registration is not IInvocationOperation call
        || (
            call.Type?.Name == "IHttpClientBuilder"
            && BuilderChain
                .FindCalls(call, context, cancellationToken)
                .Any(step =>
                    ChainResilience.Read(step, context, cancellationToken).AddedResilience is { IsPresentOrUnknown: true }
                )
        );

    private List<IOperation> GetRegistrations() =>
        _registrations ??= [.. CallSearch.FindCallsInProgram("AddHttpClient", context, cancellationToken)];
}

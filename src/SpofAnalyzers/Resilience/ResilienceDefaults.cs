namespace SpofAnalyzers.Resilience;

/// <summary>
/// Finds the resilience that applies to every client of <c>IHttpClientFactory</c>. It comes from
/// <c>ConfigureHttpClientDefaults</c>, in this project or in the setup methods that it calls. A setup method without source
/// counts if its name suggests such defaults.
/// </summary>
internal static class ResilienceDefaults
{
    private const string FactoryExtensions =
        "Microsoft.Extensions.DependencyInjection.HttpClientFactoryServiceCollectionExtensions";

    private static readonly string[] SetupTypeNames =
    [
        "Microsoft.Extensions.DependencyInjection.IServiceCollection",
        "Microsoft.Extensions.Hosting.IHostApplicationBuilder",
        "Microsoft.Extensions.Hosting.IHostBuilder",
        "Microsoft.AspNetCore.Hosting.IWebHostBuilder",
    ];

    public static ClientDefaults FindDefaults(
        FactContext context,
        IReadOnlyList<SyntaxTree> trees,
        SetupPaths paths,
        CancellationToken cancellationToken
    )
    {
        var sources = SourceOperations.Get(context);
        var found = new ClientDefaultsAccumulator();
        foreach (var tree in trees)
        {
            if (HttpMentions.Get(tree, cancellationToken).HandlerFilterPosition is { } hook)
            {
                var filterToken = tree.GetRoot(cancellationToken).FindToken(hook);
                found.AddFact(ResilienceCombination.CreateUnknown(Location.Create(tree, filterToken.Span)));
            }

            foreach (var invocation in FindCandidateCalls(tree, context, cancellationToken))
            {
                var operation = sources.GetOperation(invocation, cancellationToken);
                if (operation is null || DevelopmentOnlyCode.IsDevelopmentOnly(operation))
                {
                    continue;
                }

                if (operation is IInvocationOperation call)
                {
                    AddDefaultsFromCall(call, found, context, cancellationToken);
                }
                else if (MayConfigureAllClients(invocation, context.GetSemanticModel(tree), context, cancellationToken))
                {
                    found.AddFact(ResilienceCombination.CreateUnknown(invocation.GetLocation()));
                }
            }
        }

        AddDefaultsFromReferencedProjects(found, context, paths, cancellationToken);
        return new(found.Resilience, found.Handlers, found.ExternalSetupCall);
    }

    private static void AddDefaultsFromReferencedProjects(
        ClientDefaultsAccumulator found,
        FactContext context,
        SetupPaths paths,
        CancellationToken cancellationToken
    )
    {
        foreach (var (node, path) in paths.FindInReferencedProjects(tree => FindCandidateCalls(tree, context, cancellationToken)))
        {
            if (
                path.IsDevelopmentOnly
                || SourceOperations.Get(context).GetOperation(node, cancellationToken) is not { } operation
                || DevelopmentOnlyCode.IsDevelopmentOnly(operation)
            )
            {
                continue;
            }

            if (operation is IInvocationOperation call)
            {
                AddDefaultsFromCall(call, found, context.WithArguments(path.Arguments), cancellationToken);
            }
            else if (IsConfigureDefaultsCall(node))
            {
                found.AddFact(ResilienceCombination.CreateUnknown(node.GetLocation()));
            }
        }

        var callsInLibraries = context
            .Sources.ReferencedCompilations.SelectMany(library => library.SyntaxTrees)
            .SelectMany(tree => FindCandidateCalls(tree, context, cancellationToken))
            .Where(IsConfigureDefaultsCall);
        foreach (var node in callsInLibraries)
        {
            if (paths.RunsIndependentlyOfOtherProjects(node))
            {
                found.AddFact(ResilienceCombination.CreateUnknown(node.GetLocation()));
            }
        }
    }

    private static bool IsConfigureDefaultsCall(InvocationExpressionSyntax call) =>
        SyntaxNameIndex.GetSimpleName(call) == "ConfigureHttpClientDefaults";

    private static IEnumerable<InvocationExpressionSyntax> FindCandidateCalls(
        SyntaxTree tree,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        foreach (var position in HttpMentions.Get(tree, cancellationToken).DefaultsCalls)
        {
            if (
                tree.GetRoot(cancellationToken).FindToken(position).Parent is SimpleNameSyntax name
                && SyntaxNameIndex.GetInvocation(name) is { } call
            )
            {
                yield return call;
            }
        }

        foreach (var method in context.Options.ResilienceMethods)
        {
            foreach (var call in SyntaxNameIndex.Get(tree, cancellationToken).GetCalls(method))
            {
                yield return call;
            }
        }
    }

    private static void AddDefaultsFromCall(
        IInvocationOperation call,
        ClientDefaultsAccumulator found,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var method = call.TargetMethod;
        if (method.Name == "ConfigureHttpClientDefaults" && context.IsType(method.ContainingType, FactoryExtensions))
        {
            if (call.Arguments.FindArgument("configure") is { } configure)
            {
                found.AddFact(ReadConfigureDelegate(configure, found.Handlers, context, cancellationToken));
            }

            return;
        }

        if (!Array.Exists(SetupTypeNames, t => context.IsOrInherits(call.GetReceiver()?.UnwrapConversionsAndAwaits().Type, t)))
        {
            return;
        }

        var mayConfigure =
            ResilienceNames.IsServiceDefaults(method.Name)
            || (ResilienceNames.SuggestsResilience(method.Name) && !IsKnownLibrary(method));
        if (
            context.Options.ResilienceMethods.Contains(method.Name)
            || (mayConfigure && SourceOperations.Get(context).GetMethodBody(method, cancellationToken) is null)
        )
        {
            found.AddFact(ResilienceCombination.CreateUnknown(call.Syntax.GetLocation()));
            found.ExternalSetupCall ??= call;
        }
    }

    /// <summary>Returns true for an unbound setup call whose name suggests that it adds resilience to every client.</summary>
    private static bool MayConfigureAllClients(
        InvocationExpressionSyntax call,
        SemanticModel model,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (SyntaxNameIndex.GetSimpleName(call) is not { } name)
        {
            return false;
        }

        if (IsConfigureDefaultsCall(call) || ResilienceNames.IsServiceDefaults(name))
        {
            return true;
        }

        if (!ResilienceNames.SuggestsResilience(name))
        {
            return false;
        }

        var receiver = UnboundCalls.GetReceiverTypeOfUnknownCall(call, model, cancellationToken);
        return receiver is not null && Array.Exists(SetupTypeNames, t => context.IsOrInherits(receiver, t));
    }

    /// <summary>
    /// Returns true for Microsoft and Polly assemblies. Their setup methods, such as <c>AddResiliencePipeline</c>, do not affect
    /// clients.
    /// </summary>
    private static bool IsKnownLibrary(IMethodSymbol method)
    {
        var assembly = method.ContainingAssembly?.Name ?? "";
        return assembly.StartsWith("Microsoft.", StringComparison.Ordinal)
            || assembly.StartsWith("Polly", StringComparison.Ordinal);
    }

    private static ResilienceFact ReadConfigureDelegate(
        IOperation configure,
        List<HandlerStep> handlers,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var sources = SourceOperations.Get(context);
        var parameter = GetFirstParameter(configure.UnwrapConversionsAndAwaits());
        if (parameter is null || sources.GetDelegateBody(configure, cancellationToken) is not { } body)
        {
            return ResilienceCombination.CreateUnknown(configure.Syntax.GetLocation());
        }

        if (body.Descendants().Any(IsUnboundResilienceCall))
        {
            return ResilienceCombination.CreateUnknown(configure.Syntax.GetLocation());
        }

        var sum = ResilienceFact.None;
        foreach (var member in BuilderChain.FindCalls(parameter, body, context, cancellationToken))
        {
            var effect = ChainResilience.Read(member, context, cancellationToken);
            HandlerStep.ApplyBuilderCall(member, effect, handlers, context);
            if (effect.RemovesAllHandlers)
            {
                sum = ResilienceFact.None;
            }
            else if (effect.AddedResilience is { } added)
            {
                sum = sum.CombineNested(added);
            }
        }

        return sum;
    }

    private static bool IsUnboundResilienceCall(IOperation operation) =>
        operation is IInvalidOperation { Syntax: InvocationExpressionSyntax call }
        && SyntaxNameIndex.GetSimpleName(call) is { } name
        && ResilienceNames.SuggestsResilience(name);

    private static IParameterSymbol? GetFirstParameter(IOperation function) =>
        function switch
        {
            IDelegateCreationOperation creation => GetFirstParameter(creation.Target),
            IAnonymousFunctionOperation lambda => lambda.Symbol.Parameters.FirstOrDefault(),
            IMethodReferenceOperation method => method.Method.OriginalDefinition.Parameters.FirstOrDefault(),
            _ => null,
        };

    /// <summary>Accumulates the defaults during the search.</summary>
    private sealed class ClientDefaultsAccumulator
    {
        public ResilienceFact Resilience { get; private set; } = ResilienceFact.None;

        public List<HandlerStep> Handlers { get; } = [];

        public IInvocationOperation? ExternalSetupCall { get; set; }

        public void AddFact(ResilienceFact more) => Resilience = Resilience.CombineNested(more);
    }
}

namespace SpofAnalyzers.Resilience;

/// <summary>
/// Finds the resilience that applies to every client of <c>IHttpClientFactory</c>. It comes from
/// <c>ConfigureHttpClientDefaults</c>, in this project or in the setup methods that it calls. A setup method without source
/// counts if its name or the metadata of its package suggests such defaults.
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
        var defaults = new ClientDefaultsAccumulator();
        foreach (var tree in trees)
        {
            if (HttpMentions.Get(tree, cancellationToken).HandlerFilterPosition is { } filterPosition)
            {
                var filterToken = tree.GetRoot(cancellationToken).FindToken(filterPosition);
                defaults.AddFact(ResilienceCombination.CreateUnknown(Location.Create(tree, filterToken.Span)));
            }

            foreach (var invocation in FindCandidateCalls(tree, context, cancellationToken))
            {
                var operation = sources.GetOperation(invocation, cancellationToken);
                if (operation is null || Callers.Get(context).IsReachedOnlyInDevelopment(operation, cancellationToken))
                {
                    continue;
                }

                if (operation is IInvocationOperation call)
                {
                    AddDefaultsFromCall(call, defaults, context, cancellationToken);
                }
                else if (MayConfigureAllClients(invocation, context.GetSemanticModel(tree), context, cancellationToken))
                {
                    defaults.AddFact(ResilienceCombination.CreateUnknown(invocation.GetLocation()));
                }
            }
        }

        AddDefaultsFromReferencedProjects(defaults, context, paths, cancellationToken);
        if (PackageResilience.FindDefaultsMethod(context, cancellationToken) is { } method)
        {
            var call = CallSearch.FindMentions(method.Name, context, cancellationToken).First();
            defaults.AddFact(ResilienceCombination.CreateUnknown(call.GetLocation()));
        }

        return new(defaults.Resilience, defaults.Handlers, defaults.ExternalSetupCall);
    }

    private static void AddDefaultsFromReferencedProjects(
        ClientDefaultsAccumulator defaults,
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
                AddDefaultsFromCall(call, defaults, context.WithArguments(path.Arguments), cancellationToken);
            }
            else if (IsConfigureDefaultsCall(node))
            {
                defaults.AddFact(ResilienceCombination.CreateUnknown(node.GetLocation()));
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
                defaults.AddFact(ResilienceCombination.CreateUnknown(node.GetLocation()));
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
        ClientDefaultsAccumulator defaults,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var method = call.TargetMethod;
        if (method.Name == "ConfigureHttpClientDefaults" && context.IsType(method.ContainingType, FactoryExtensions))
        {
            if (call.Arguments.FindArgument("configure") is { } configure)
            {
                defaults.AddFact(ReadConfigureDelegate(configure, defaults.Handlers, context, cancellationToken));
            }

            return;
        }

        if (!Array.Exists(SetupTypeNames, t => context.IsOrInherits(call.GetReceiver()?.UnwrapConversionsAndAwaits().Type, t)))
        {
            return;
        }

        var mayConfigure =
            ResilienceNames.IsServiceDefaults(method.Name)
            || (ResilienceNames.SuggestsResilience(method.Name) && !IsMicrosoftOrPollyMethod(method));
        if (
            context.Options.ResilienceMethods.Contains(method.Name)
            || (mayConfigure && SourceOperations.Get(context).GetMethodBody(method, cancellationToken) is null)
        )
        {
            defaults.AddFact(ResilienceCombination.CreateUnknown(call.Syntax.GetLocation()));
            defaults.ExternalSetupCall ??= call;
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
    private static bool IsMicrosoftOrPollyMethod(IMethodSymbol method)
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

        var combined = ResilienceFact.None;
        foreach (var builderCall in BuilderChain.FindCalls(parameter, body, context, cancellationToken))
        {
            var effect = ChainResilience.Read(builderCall, context, cancellationToken);
            HandlerStep.ApplyBuilderCall(builderCall, effect, handlers, context);
            if (effect.RemovesAllHandlers)
            {
                combined = ResilienceFact.None;
            }
            else if (effect.AddedResilience is { } added)
            {
                combined = combined.CombineNested(added);
            }
        }

        return combined;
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

        public void AddFact(ResilienceFact added) => Resilience = Resilience.CombineNested(added);
    }
}

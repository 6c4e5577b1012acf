namespace SpofAnalyzers.Resilience;

/// <summary>
/// Finds the resilience that applies to every client of <c>IHttpClientFactory</c>. It comes from <c>ConfigureHttpClientDefaults</c>,
/// in this project or in the setup methods that it calls. A setup method without source counts if its name suggests such defaults.
/// </summary>
internal static class ResilienceDefaults
{
    private const string FactoryExtensions =
        "Microsoft.Extensions.DependencyInjection.HttpClientFactoryServiceCollectionExtensions";

    private static readonly string[] SetupTypes =
    [
        "Microsoft.Extensions.DependencyInjection.IServiceCollection",
        "Microsoft.Extensions.Hosting.IHostApplicationBuilder",
        "Microsoft.Extensions.Hosting.IHostBuilder",
        "Microsoft.AspNetCore.Hosting.IWebHostBuilder",
    ];

    public static ClientDefaults DefaultsInCompilation(
        FactContext context,
        IReadOnlyList<SyntaxTree> trees,
        SetupPaths paths,
        CancellationToken cancellationToken
    )
    {
        var sources = SourceBodies.BodiesInCompilation(context);
        var found = new Found();
        foreach (var tree in trees)
        {
            if (HttpMentions.MentionsInFile(tree, cancellationToken).HandlerHook is { } hook)
            {
                found.AddFact(
                    ResilienceCombination.Unreadable(Location.Create(tree, tree.GetRoot(cancellationToken).FindToken(hook).Span))
                );
            }

            foreach (var invocation in Calls(tree, context, cancellationToken))
            {
                var operation = sources.At(invocation, cancellationToken);
                if (operation is null || DevelopmentOnly.Covers(operation))
                {
                    continue;
                }

                if (operation is IInvocationOperation call)
                {
                    Read(call, found, context, cancellationToken);
                }
                else if (MayConfigure(invocation, context.Model(tree), context, cancellationToken))
                {
                    found.AddFact(ResilienceCombination.Unreadable(invocation.GetLocation()));
                }
            }
        }

        OfLibraries(found, context, paths, cancellationToken);
        return new(found.Resilience, found.Handlers, found.Foreign);
    }

    private static void OfLibraries(Found found, FactContext context, SetupPaths paths, CancellationToken cancellationToken)
    {
        foreach (var (node, path) in paths.Into(tree => Calls(tree, context, cancellationToken)))
        {
            if (
                path.IsDevelopmentOnly
                || SourceBodies.BodiesInCompilation(context).At(node, cancellationToken) is not { } operation
                || DevelopmentOnly.Covers(operation)
            )
            {
                continue;
            }

            if (operation is IInvocationOperation call)
            {
                Read(call, found, context.Through(path.Arguments), cancellationToken);
            }
            else if (IsDefault(node))
            {
                found.AddFact(ResilienceCombination.Unreadable(node.GetLocation()));
            }
        }

        foreach (
            var node in context
                .Sources.Referenced.SelectMany(l => l.SyntaxTrees)
                .SelectMany(t => Calls(t, context, cancellationToken))
                .Where(IsDefault)
        )
        {
            if (paths.RunsOnItsOwn(node))
            {
                found.AddFact(ResilienceCombination.Unreadable(node.GetLocation()));
            }
        }
    }

    private static bool IsDefault(InvocationExpressionSyntax call) => TreeNames.NameOf(call) == "ConfigureHttpClientDefaults";

    private static IEnumerable<InvocationExpressionSyntax> Calls(
        SyntaxTree tree,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        foreach (var position in HttpMentions.MentionsInFile(tree, cancellationToken).Wrappers)
        {
            if (
                tree.GetRoot(cancellationToken).FindToken(position).Parent is SimpleNameSyntax name
                && TreeNames.InvocationOf(name) is { } call
            )
            {
                yield return call;
            }
        }

        foreach (var method in context.Options.ResilienceMethods)
        {
            foreach (var call in TreeNames.NamesInFile(tree, cancellationToken).Calls(method))
            {
                yield return call;
            }
        }
    }

    private static void Read(IInvocationOperation call, Found found, FactContext context, CancellationToken cancellationToken)
    {
        var method = call.TargetMethod;
        if (method.Name == "ConfigureHttpClientDefaults" && context.Is(method.ContainingType, FactoryExtensions))
        {
            if (call.Arguments.Argument("configure") is { } configure)
            {
                found.AddFact(ReadConfigure(configure, found.Handlers, context, cancellationToken));
            }

            return;
        }

        if (!Array.Exists(SetupTypes, t => context.IsOrInherits(call.Receiver()?.Core().Type, t)))
        {
            return;
        }

        var mayConfigure =
            ResilienceNames.IsServiceDefaults(method.Name) || (ResilienceNames.Speaks(method.Name) && !IsKnownLibrary(method));
        if (
            context.Options.ResilienceMethods.Contains(method.Name)
            || (mayConfigure && SourceBodies.BodiesInCompilation(context).BodyOfMethod(method, cancellationToken) is null)
        )
        {
            found.AddFact(ResilienceCombination.Unreadable(call.Syntax.GetLocation()));
            found.Foreign ??= call;
        }
    }

    /// <summary>Returns true for an unbound setup call whose name suggests that it adds resilience to every client.</summary>
    private static bool MayConfigure(
        InvocationExpressionSyntax call,
        SemanticModel model,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        TreeNames.NameOf(call) is { } name
        && (
            IsDefault(call)
            || ResilienceNames.IsServiceDefaults(name)
            || (
                ResilienceNames.Speaks(name)
                && UnboundCalls.Receiver(call, model, cancellationToken) is { } receiver
                && Array.Exists(SetupTypes, t => context.IsOrInherits(receiver, t))
            )
        );

    /// <summary>
    /// Returns true for Microsoft and Polly assemblies. Their setup methods, such as <c>AddResiliencePipeline</c>, do not affect clients.
    /// </summary>
    private static bool IsKnownLibrary(IMethodSymbol method)
    {
        var assembly = method.ContainingAssembly?.Name ?? "";
        return assembly.StartsWith("Microsoft.", StringComparison.Ordinal)
            || assembly.StartsWith("Polly", StringComparison.Ordinal);
    }

    private static ResilienceFact ReadConfigure(
        IOperation configure,
        List<HandlerStep> handlers,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var sources = SourceBodies.BodiesInCompilation(context);
        var parameter = Parameter(configure.Core());
        if (parameter is null || sources.OfDelegate(configure, cancellationToken) is not { } body)
        {
            return ResilienceCombination.Unreadable(configure.Syntax.GetLocation());
        }

        if (
            body.Descendants()
                .Any(o =>
                    o is IInvalidOperation { Syntax: InvocationExpressionSyntax unbound }
                    && TreeNames.NameOf(unbound) is { } name
                    && ResilienceNames.Speaks(name)
                )
        )
        {
            return ResilienceCombination.Unreadable(configure.Syntax.GetLocation());
        }

        var sum = ResilienceFact.Nothing;
        foreach (var member in BuilderChain.Members(parameter, body, context, cancellationToken))
        {
            var effect = ChainResilience.Read(member, context, cancellationToken);
            HandlerStep.Take(member, effect, handlers, context);
            if (effect.RemovesAll)
            {
                sum = ResilienceFact.Nothing;
            }
            else if (effect.Adds is { } added)
            {
                sum = sum.And(added);
            }
        }

        return sum;
    }

    private static IParameterSymbol? Parameter(IOperation function) =>
        function switch
        {
            IDelegateCreationOperation creation => Parameter(creation.Target),
            IAnonymousFunctionOperation lambda => lambda.Symbol.Parameters.FirstOrDefault(),
            IMethodReferenceOperation method => method.Method.OriginalDefinition.Parameters.FirstOrDefault(),
            _ => null,
        };

    /// <summary>Accumulates the defaults during the search.</summary>
    private sealed class Found
    {
        public ResilienceFact Resilience { get; private set; } = ResilienceFact.Nothing;

        public List<HandlerStep> Handlers { get; } = [];

        public IInvocationOperation? Foreign { get; set; }

        public void AddFact(ResilienceFact more) => Resilience = Resilience.And(more);
    }
}

namespace SpofAnalyzers.Resilience;

/// <summary>
/// Finds every call that receives a builder such as <c>IHttpClientBuilder</c>. The builder is followed along a fluent chain,
/// through locals, out of the method that returns it, and into the methods that take it, if their source is available.
/// </summary>
internal sealed class BuilderChain
{
    private readonly FactContext _context;
    private readonly SourceOperations _sources;
    private readonly CancellationToken _cancellationToken;
    private readonly FlowWalk _walk = new();
    private readonly HashSet<IOperation> _seen = [];
    private readonly List<BuilderCall> _calls = [];

    /// <summary>
    /// While the builder is followed into helper methods that take it as an argument, the call of the outermost helper;
    /// otherwise, null.
    /// </summary>
    private IInvocationOperation? _outermostWrapperCall;

    /// <summary>The calls of the methods that returned the builder, innermost first.</summary>
    private ImmutableArray<IInvocationOperation> _returningCalls = ImmutableArray<IInvocationOperation>.Empty;

    /// <summary>The call that created the builder; null if the builder is a parameter.</summary>
    private IInvocationOperation? _origin;

    private BuilderChain(FactContext context, CancellationToken cancellationToken)
    {
        _context = context;
        _sources = SourceOperations.Get(context);
        _cancellationToken = cancellationToken;
    }

    /// <summary>Returns the calls that receive the builder, in source order.</summary>
    public static IReadOnlyList<BuilderCall> FindCalls(
        IOperation builder,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var chain = new BuilderChain(context, cancellationToken) { _origin = builder as IInvocationOperation };
        chain.Follow(builder);
        return chain._calls;
    }

    /// <summary>Returns the calls that receive a builder parameter, such as that of a lambda or an extension method.</summary>
    public static IReadOnlyList<BuilderCall> FindCalls(
        IParameterSymbol builder,
        IOperation body,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var chain = new BuilderChain(context, cancellationToken);
        chain.FollowParameter(builder, body);
        return chain._calls;
    }

    private void Follow(IOperation builder)
    {
        if (!_seen.Add(builder))
        {
            return;
        }

        switch (builder.GetParentSkippingConversions())
        {
            case IArgumentOperation { Parent: IInvocationOperation call } argument:
                VisitReceivingCall(call, argument.Parameter);
                break;
            case IInvocationOperation call:
                VisitReceivingCall(call, call.TargetMethod.GetReceiverParameter());
                break;
            case IVariableInitializerOperation { Parent: IVariableDeclaratorOperation variable }:
                FollowLocal(variable.Symbol, builder);
                break;
            case ISimpleAssignmentOperation { Target: ILocalReferenceOperation local }:
                FollowLocal(local.Local, builder);
                break;
            case IReturnOperation:
                FollowReturnToCallers(builder);
                break;
            case IInvalidOperation or { Kind: OperationKind.None } when MayAddResilienceInUnboundCalls(builder.Syntax):
                CutShortAt(builder as IInvocationOperation ?? _origin);
                break;

            // The methods of a missing package may return the builder.
            case { Kind: OperationKind.Invalid or OperationKind.None } unbound:
                Follow(unbound);
                break;
        }
    }

    /// <summary>
    /// Returns true if the calls that are chained to a builder suggest resilience. One method of a missing package leaves all
    /// later calls of the chain unbound.
    /// </summary>
    private static bool MayAddResilienceInUnboundCalls(SyntaxNode builder)
    {
        var chain = builder
            .Ancestors()
            .TakeWhile(outer => outer is MemberAccessExpressionSyntax or InvocationExpressionSyntax)
            .LastOrDefault();
        return chain is not null
            && MentionsResilience(chain.DescendantTokens().Where(token => token.SpanStart >= builder.Span.End));
    }

    /// <summary>Returns true for the invocation of a callback for which a caller passes code that suggests resilience.</summary>
    private bool MayAddResilienceInCallback(IInvocationOperation call) =>
        call.TargetMethod.MethodKind == MethodKind.DelegateInvoke
        && _sources.GetEnclosingMethod(call, _cancellationToken) is { } method
        && Callers
            .Get(_context)
            .FindInvocations(method, _cancellationToken)
            .SelectMany(caller => caller.Arguments)
            .Where(argument => argument.Parameter?.Type.TypeKind == TypeKind.Delegate && !argument.IsImplicit)
            .Any(argument => MentionsResilience(argument.Syntax.DescendantTokens()));

    private static bool MentionsResilience(IEnumerable<SyntaxToken> tokens) =>
        tokens.Any(token => token.IsKind(SyntaxKind.IdentifierToken) && ResilienceNames.SuggestsResilience(token.ValueText));

    private void CutShortAt(IInvocationOperation? call)
    {
        if (call is not null)
        {
            _calls.Add(new(call, HasSourceBody: false, _outermostWrapperCall ?? call, _returningCalls) { IsCutShort = true });
        }
    }

    private void VisitReceivingCall(IInvocationOperation call, IParameterSymbol? parameter)
    {
        if (!_seen.Add(call))
        {
            return;
        }

        var body = _sources.GetMethodBody(call.TargetMethod, _cancellationToken);
        _calls.Add(new(call, body is not null, _outermostWrapperCall ?? call, _returningCalls));
        if (body is not null && parameter is not null)
        {
            var previousWrapperCall = _outermostWrapperCall;
            _outermostWrapperCall ??= call;
            FollowAcrossCall(call, () => FollowParameter(parameter.OriginalDefinition, body));
            _outermostWrapperCall = previousWrapperCall;
        }

        if (MayAddResilienceInCallback(call))
        {
            CutShortAt(call);
        }

        if (IsBuilder(call.Type))
        {
            _seen.Remove(call);
            Follow(call);
        }
    }

    private void FollowParameter(IParameterSymbol parameter, IOperation body)
    {
        foreach (var use in body.Descendants().OfType<IParameterReferenceOperation>().ToList())
        {
            if (CrossCompilationSymbolComparer.Instance.Equals(use.Parameter, parameter))
            {
                Follow(use);
            }
        }
    }

    private void FollowLocal(ILocalSymbol local, IOperation origin)
    {
        foreach (var use in ValueFlow.FindReads(local, origin))
        {
            Follow(use);
        }
    }

    /// <summary>Follows the builder into or out of a method. At the limit of the walk, records the call as cut short.</summary>
    private void FollowAcrossCall(IInvocationOperation call, Action follow)
    {
        var isFollowed = _walk.Follow(
            () =>
            {
                follow();
                return true;
            },
            unknown: false
        );
        if (!isFollowed)
        {
            CutShortAt(call);
        }
    }

    private void FollowReturnToCallers(IOperation builder)
    {
        // The result of a wrapper belongs only to the call that was followed into it, not to the calls for other clients.
        if (
            _outermostWrapperCall is not null
            || _sources.GetEnclosingMethod(builder, _cancellationToken) is not { } method
            || !IsBuilder(method.ReturnType)
        )
        {
            return;
        }

        foreach (var call in Callers.Get(_context).FindInvocations(method, _cancellationToken).Where(IsCallForThisClient))
        {
            var previousReturningCalls = _returningCalls;
            _returningCalls = previousReturningCalls.Add(call);
            FollowAcrossCall(call, () => Follow(call));
            _returningCalls = previousReturningCalls;
        }
    }

    /// <summary>Returns false for the call of a generic helper that registers another type of client.</summary>
    private bool IsCallForThisClient(IInvocationOperation call) =>
        _origin?.TargetMethod.TypeArguments is not [ITypeParameterSymbol parameter, ..]
        || _context.Arguments.SubstituteTypeParameter(parameter) is not INamedTypeSymbol client
        || ArgumentBindings.None.WithCall(call).SubstituteTypeParameter(parameter) is not INamedTypeSymbol other
        || CrossCompilationSymbolComparer.Instance.Equals(client, other);

    private bool IsBuilder(ITypeSymbol? type) =>
        _context.IsOrInherits(type, "Microsoft.Extensions.DependencyInjection.IHttpClientBuilder")
        || (
            type is { Name: var name }
            && name.EndsWith("Builder", StringComparison.Ordinal)
            && type.IsInNamespace("Microsoft")
            && type.ContainingNamespace.Name is "Resilience"
        );
}

/// <summary>Represents a call that receives a client builder.</summary>
/// <param name="Call">The call.</param>
/// <param name="HasSourceBody">True if the body of the called method is in source and is also followed.</param>
/// <param name="SetupCall">
/// The call in the setup code of this client: the call itself, or the wrapper call that leads to it.
/// </param>
/// <param name="ReturningCalls">
/// The calls of the methods that returned the builder on the way to this call, innermost first.
/// </param>
internal readonly record struct BuilderCall(
    IInvocationOperation Call,
    bool HasSourceBody,
    IInvocationOperation SetupCall,
    ImmutableArray<IInvocationOperation> ReturningCalls
)
{
    /// <summary>True if the builder was not followed beyond this call.</summary>
    public bool IsCutShort { get; init; }
}

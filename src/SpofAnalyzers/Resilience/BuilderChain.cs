namespace SpofAnalyzers.Resilience;

/// <summary>
/// Follows a client builder to every call that receives it: along the chain, through locals, out of the method that returns
/// it, and into the methods that take it, where their source is known.
/// </summary>
internal sealed class BuilderChain
{
    private readonly FactContext _context;
    private readonly SourceBodies _sources;
    private readonly CancellationToken _cancellationToken;
    private readonly FlowWalk _walk = new();
    private readonly HashSet<IOperation> _seen = [];
    private readonly List<BuilderMember> _members = [];

    /// <summary>The call through which the chain went into a wrapper; null outside of wrappers.</summary>
    private IInvocationOperation? _wrapper;

    /// <summary>The calls through which the builder came out of the methods that return it, innermost first.</summary>
    private ImmutableArray<IInvocationOperation> _exits = ImmutableArray<IInvocationOperation>.Empty;

    private BuilderChain(FactContext context, CancellationToken cancellationToken)
    {
        _context = context;
        _sources = SourceBodies.BodiesInCompilation(context);
        _cancellationToken = cancellationToken;
    }

    /// <summary>Calls that receive the builder, in the order in which they stand.</summary>
    public static IReadOnlyList<BuilderMember> Members(
        IOperation builder,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var chain = new BuilderChain(context, cancellationToken);
        chain.Follow(builder);
        return chain._members;
    }

    /// <summary>Calls that receive the parameter of a function (a lambda's builder, a wrapper's <c>this</c>).</summary>
    public static IReadOnlyList<BuilderMember> Members(
        IParameterSymbol builder,
        IOperation body,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var chain = new BuilderChain(context, cancellationToken);
        chain.FollowParameter(builder, body);
        return chain._members;
    }

    private void Follow(IOperation builder)
    {
        if (!_seen.Add(builder))
        {
            return;
        }

        switch (builder.User())
        {
            case IArgumentOperation { Parent: IInvocationOperation member } argument:
                Receive(member, argument.Parameter);
                break;
            case IInvocationOperation member:
                Receive(member, member.TargetMethod.Extended());
                break;
            case IVariableInitializerOperation { Parent: IVariableDeclaratorOperation variable }:
                FollowLocal(variable.Symbol, builder);
                break;
            case ISimpleAssignmentOperation { Target: ILocalReferenceOperation local }:
                FollowLocal(local.Local, builder);
                break;
            case IReturnOperation:
                FollowOut(builder);
                break;
        }
    }

    private void Receive(IInvocationOperation member, IParameterSymbol? parameter)
    {
        if (!_seen.Add(member))
        {
            return;
        }

        var body = _sources.BodyOfMethod(member.TargetMethod, _cancellationToken);
        _members.Add(new(member, body is not null, _wrapper ?? member, _exits));
        if (body is not null && parameter is not null)
        {
            var outer = _wrapper;
            _wrapper ??= member;
            Cross(member, () => FollowParameter(parameter.OriginalDefinition, body));
            _wrapper = outer;
        }

        if (IsBuilder(member.Type))
        {
            _seen.Remove(member);
            Follow(member);
        }
    }

    private void FollowParameter(IParameterSymbol parameter, IOperation body)
    {
        foreach (var use in body.Descendants().OfType<IParameterReferenceOperation>().ToList())
        {
            if (SymbolsAcross.Comparer.Equals(use.Parameter, parameter))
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
    private void Cross(IInvocationOperation call, Action follow)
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
            _members.Add(new(call, IsReadable: false, _wrapper ?? call, _exits) { IsCutShort = true });
        }
    }

    private void FollowOut(IOperation builder)
    {
        // What a wrapper returns goes to the call that was followed into it, not to those of other clients.
        if (
            _wrapper is not null
            || _sources.EnclosingMethod(builder, _cancellationToken) is not { } method
            || !IsBuilder(method.ReturnType)
        )
        {
            return;
        }

        foreach (var call in Callers.Get(_context).FindInvocations(method, _cancellationToken))
        {
            var inner = _exits;
            _exits = inner.Add(call);
            Cross(call, () => Follow(call));
            _exits = inner;
        }
    }

    private bool IsBuilder(ITypeSymbol? type) =>
        _context.IsOrInherits(type, "Microsoft.Extensions.DependencyInjection.IHttpClientBuilder")
        || (
            type is { Name: var name }
            && name.EndsWith("Builder", StringComparison.Ordinal)
            && type.IsInNamespace("Microsoft")
            && type.ContainingNamespace.Name is "Resilience"
        );
}

/// <param name="Call">A call that receives the builder.</param>
/// <param name="IsReadable">True when the called method's own body is followed too.</param>
/// <param name="Entry">The call itself, or the wrapper that leads to it: it stands in the code that sets up this client.</param>
/// <param name="Exits">Calls of methods that return the builder, through which it got here; innermost first.</param>
internal readonly record struct BuilderMember(
    IInvocationOperation Call,
    bool IsReadable,
    IInvocationOperation Entry,
    ImmutableArray<IInvocationOperation> Exits
)
{
    /// <summary>True if the builder was not followed beyond this call.</summary>
    public bool IsCutShort { get; init; }
}

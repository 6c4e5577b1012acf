namespace SpofAnalyzers.Flow;

/// <summary>
/// Finds the call paths from one project into the setup methods of the projects that it references. The registrations of such a
/// method belong to the calling project, once per call and with the arguments of that call. They belong to the library only if no
/// other project calls the method, or if the library calls it itself.
/// </summary>
internal sealed class SetupPaths(FactContext context, CancellationToken cancellationToken)
{
    /// <summary>The simple names of the types that are used to set up a host, a container or a connection.</summary>
    private static readonly string[] SetupTypes =
    [
        "IServiceCollection",
        "IHostApplicationBuilder",
        "HostApplicationBuilder",
        "WebApplicationBuilder",
        "IHostBuilder",
        "IWebHostBuilder",
        "IHttpClientBuilder",
        "DbContextOptionsBuilder",
        "IMvcBuilder",
        "ISignalRServerBuilder",
    ];

    private readonly Dictionary<IMethodSymbol, IReadOnlyList<SetupPath>> _paths = new(SymbolsAcross.Comparer!);
    private readonly Dictionary<IMethodSymbol, Owner> _owners = new(SymbolsAcross.Comparer!);

    private enum Owner
    {
        /// <summary>The method has no known callers.</summary>
        Nobody,

        /// <summary>Only other projects call the method, directly or through other setup methods.</summary>
        Callers,

        /// <summary>The declaring project calls the method from code that is not a setup method.</summary>
        Itself,
    }

    /// <summary>
    /// Returns the selected nodes in the setup methods of referenced projects, once for each call path from this project. Nodes are
    /// selected by syntax before anything is bound.
    /// </summary>
    public IEnumerable<(TNode Node, SetupPath Path)> Into<TNode>(Func<SyntaxTree, IEnumerable<TNode>> nodes)
        where TNode : SyntaxNode
    {
        foreach (var library in context.Sources.Referenced)
        {
            foreach (var node in library.SyntaxTrees.SelectMany(nodes))
            {
                cancellationToken.ThrowIfCancellationRequested();
                foreach (var path in SetupMethod(node) is { } method ? To(method) : [])
                {
                    yield return (node, path);
                }
            }
        }
    }

    /// <summary>Returns true if the node is outside any setup method, or in one that its own project calls.</summary>
    public bool RunsOnItsOwn(SyntaxNode node) => SetupMethod(node) is not { } method || OwnerOf(method) == Owner.Itself;

    /// <summary>Returns true if the facts at the node belong to the projects that call the enclosing setup method.</summary>
    public bool IsTakenOver(SyntaxNode node) =>
        context.Sources.Users.Count > 0
        && SetupMethod(node) is { } method
        && OwnerOf(method) != Owner.Itself
        // An overload without callers is treated like the overloads that are called.
        && method
            .ContainingType.GetMembers(method.Name)
            .OfType<IMethodSymbol>()
            .Any(overload => OwnerOf(overload) == Owner.Callers);

    private IReadOnlyList<SetupPath> To(IMethodSymbol method)
    {
        if (_paths.TryGetValue(method, out var known))
        {
            return known;
        }

        _paths.Add(method, []); // This placeholder ends the search if the method is recursive.
        if (OwnerOf(method) == Owner.Itself)
        {
            return [];
        }

        var paths = new List<SetupPath>();
        foreach (var call in Callers.Get(context).FindInvocations(method, cancellationToken))
        {
            if (context.Compilation.ContainsSyntaxTree(call.Syntax.SyntaxTree))
            {
                paths.Add(new SetupPath(call, CallArguments.None.With(call), DevelopmentOnly.Covers(call)));
            }
            else if (SetupMethod(call.Syntax) is { } outer)
            {
                paths.AddRange(
                    To(outer)
                        .Select(p => new SetupPath(
                            p.Call,
                            p.Arguments.With(call),
                            p.IsDevelopmentOnly || DevelopmentOnly.Covers(call)
                        ))
                );
            }
        }

        return _paths[method] = paths;
    }

    private Owner OwnerOf(IMethodSymbol method)
    {
        if (_owners.TryGetValue(method, out var known))
        {
            return known;
        }

        _owners.Add(method, Owner.Nobody);
        var declaring =
            method.DeclaringSyntaxReferences.Length > 0
                ? context.Sources.OwnerOf(method.DeclaringSyntaxReferences[0].SyntaxTree)
                : null;
        var owner = Owner.Nobody;
        foreach (var call in Callers.Get(context).FindInvocations(method, cancellationToken))
        {
            var callOwner = GetOwnerOfCall(call, declaring);
            owner = callOwner > owner ? callOwner : owner;
        }

        return _owners[method] = owner;
    }

    private Owner GetOwnerOfCall(IInvocationOperation call, Compilation? declaringProject)
    {
        if (declaringProject?.ContainsSyntaxTree(call.Syntax.SyntaxTree) != true)
        {
            return Owner.Callers;
        }

        return SetupMethod(call.Syntax) is { } outer ? OwnerOf(outer) : Owner.Itself;
    }

    /// <summary>Returns the enclosing method if it is a static or extension method that receives a setup type; otherwise null.</summary>
    private IMethodSymbol? SetupMethod(SyntaxNode node)
    {
        if (node.FirstAncestorOrSelf<MethodDeclarationSyntax>() is not { } method)
        {
            return null;
        }

        var isSetupMethod = IsGiven(method.ParameterList)
            ? method.Modifiers.Any(SyntaxKind.StaticKeyword)
            : IsGiven(method.ExtendedBy());
        return isSetupMethod ? context.Model(method.SyntaxTree).GetDeclaredSymbol(method, cancellationToken) : null;
    }

    private static bool IsGiven(ParameterListSyntax? parameters) =>
        parameters?.Parameters.Any(p => p.Type is { } type && TreeNames.NameOf(type) is { } name && SetupTypes.Contains(name))
        == true;
}

/// <summary>Represents one call path into a setup method.</summary>
/// <param name="Call">The first call of the path, in the analyzed project.</param>
/// <param name="Arguments">The arguments that the calls of the path pass.</param>
/// <param name="IsDevelopmentOnly">True if one of the calls runs only in the Development environment.</param>
internal sealed record SetupPath(IInvocationOperation Call, CallArguments Arguments, bool IsDevelopmentOnly);

using System.Runtime.CompilerServices;

namespace SpofAnalyzers.Search;

/// <summary>
/// Finds the call paths from one project into the setup methods of the projects that it references. A setup method is a static
/// helper such as <c>AddStorage(this IServiceCollection services)</c>. Its registrations are attributed to the calling project,
/// once per call and with the arguments of that call. They are attributed to the library only if no other project calls the
/// method, or if the library calls it itself.
/// </summary>
internal sealed class SetupPaths(FactContext context, CancellationToken cancellationToken)
{
    /// <summary>The simple names of the types that are used to set up a host, a container or a connection.</summary>
    private static readonly string[] SetupTypeNames =
    [
        .. HostTypes.Builders,
        "IHttpClientBuilder",
        "DbContextOptionsBuilder",
        "IMvcBuilder",
        "ISignalRServerBuilder",
    ];

    /// <summary>The files of each library that may declare setup methods. All projects that use a library share the list.</summary>
    private static readonly ConditionalWeakTable<Compilation, SyntaxTree[]> SetupFiles = new();

    private readonly Dictionary<IMethodSymbol, IReadOnlyList<SetupPath>> _paths = new(CrossCompilationSymbolComparer.Instance!);
    private readonly Dictionary<IMethodSymbol, SetupMethodOwner> _owners = new(CrossCompilationSymbolComparer.Instance!);

    /// <summary>
    /// Specifies whom a setup method's registrations are attributed to. If several apply, the last member wins.
    /// </summary>
    private enum SetupMethodOwner
    {
        /// <summary>The method has no known callers.</summary>
        None,

        /// <summary>Only other projects call the method, directly or through other setup methods.</summary>
        CallingProjects,

        /// <summary>The declaring project calls the method from code that is not a setup method.</summary>
        DeclaringProject,
    }

    /// <summary>
    /// Returns the selected nodes in the setup methods of referenced projects, once for each call path from this project. Nodes
    /// are selected by syntax before anything is bound.
    /// </summary>
    public IEnumerable<(TNode Node, SetupPath Path)> FindInReferencedProjects<TNode>(
        Func<SyntaxTree, IEnumerable<TNode>> selectNodes
    )
        where TNode : SyntaxNode
    {
        foreach (var library in context.Sources.ReferencedCompilations)
        {
            foreach (var node in SetupFiles.GetValue(library, FindSetupFiles).SelectMany(selectNodes))
            {
                cancellationToken.ThrowIfCancellationRequested();
                var paths = GetEnclosingSetupMethod(node) is { } method ? GetPathsTo(method) : [];
                foreach (var path in paths)
                {
                    yield return (node, path);
                }
            }
        }
    }

    /// <summary>Returns true if the node is outside any setup method, or in one that its own project calls.</summary>
    public bool RunsIndependentlyOfOtherProjects(SyntaxNode node) =>
        GetEnclosingSetupMethod(node) is not { } method || GetOwner(method) == SetupMethodOwner.DeclaringProject;

    /// <summary>Returns true if the facts at the node belong to the projects that call the enclosing setup method.</summary>
    public bool BelongsToCallingProjects(SyntaxNode node) =>
        context.Sources.ReferencingCompilations.Count > 0
        && GetEnclosingSetupMethod(node) is { } method
        && GetOwner(method) != SetupMethodOwner.DeclaringProject
        // An overload without callers is treated like the overloads that are called.
        && method
            .ContainingType.GetMembers(method.Name)
            .OfType<IMethodSymbol>()
            .Any(overload => GetOwner(overload) == SetupMethodOwner.CallingProjects);

    private SyntaxTree[] FindSetupFiles(Compilation library) =>
        [
            .. library.SyntaxTrees.Where(tree =>
                Array.Exists(SetupTypeNames, FileWordFilter.Get(tree, cancellationToken).MayMention)
            ),
        ];

    private IReadOnlyList<SetupPath> GetPathsTo(IMethodSymbol method)
    {
        if (_paths.TryGetValue(method, out var cachedPaths))
        {
            return cachedPaths;
        }

        _paths.Add(method, []); // This placeholder ends the search if the method is recursive.
        if (GetOwner(method) == SetupMethodOwner.DeclaringProject)
        {
            return [];
        }

        var paths = new List<SetupPath>();
        foreach (var call in Callers.Get(context).FindInvocations(method, cancellationToken))
        {
            if (context.Sources.IsAnalyzed(call.Syntax.SyntaxTree))
            {
                paths.Add(new SetupPath(call, ArgumentBindings.None.WithCall(call), DevelopmentOnlyCode.IsDevelopmentOnly(call)));
            }
            else if (GetEnclosingSetupMethod(call.Syntax) is { } outer)
            {
                var extendedPaths = GetPathsTo(outer)
                    .Select(outerPath => new SetupPath(
                        outerPath.Call,
                        outerPath.Arguments.WithCall(call),
                        outerPath.IsDevelopmentOnly || DevelopmentOnlyCode.IsDevelopmentOnly(call)
                    ));
                paths.AddRange(extendedPaths);
            }
        }

        return _paths[method] = paths;
    }

    private SetupMethodOwner GetOwner(IMethodSymbol method)
    {
        if (_owners.TryGetValue(method, out var cachedOwner))
        {
            return cachedOwner;
        }

        _owners.Add(method, SetupMethodOwner.None);
        var declaringProject =
            method.DeclaringSyntaxReferences.Length > 0
                ? context.Sources.FindContainingCompilation(method.DeclaringSyntaxReferences[0].SyntaxTree)
                : null;
        var owner = SetupMethodOwner.None;
        foreach (var call in Callers.Get(context).FindInvocations(method, cancellationToken))
        {
            var callOwner = GetOwnerOfCall(call, declaringProject);
            owner = callOwner > owner ? callOwner : owner;
        }

        return _owners[method] = owner;
    }

    private SetupMethodOwner GetOwnerOfCall(IInvocationOperation call, Compilation? declaringProject)
    {
        if (declaringProject?.ContainsSyntaxTree(call.Syntax.SyntaxTree) != true)
        {
            return SetupMethodOwner.CallingProjects;
        }

        return GetEnclosingSetupMethod(call.Syntax) is { } outer ? GetOwner(outer) : SetupMethodOwner.DeclaringProject;
    }

    /// <summary>
    /// Returns the enclosing method if it is a static or extension method that receives a setup type; otherwise null.
    /// </summary>
    private IMethodSymbol? GetEnclosingSetupMethod(SyntaxNode node)
    {
        if (node.FirstAncestorOrSelf<MethodDeclarationSyntax>() is not { } method)
        {
            return null;
        }

        var isSetupMethod =
            HasSetupTypeParameter(method.ParameterList) || HasSetupTypeConstraint(method)
                ? method.Modifiers.Any(SyntaxKind.StaticKeyword)
                : HasSetupTypeParameter(method.GetExtensionBlockParameters());
        return isSetupMethod ? context.GetSemanticModel(method.SyntaxTree).GetDeclaredSymbol(method, cancellationToken) : null;
    }

    private static bool HasSetupTypeConstraint(MethodDeclarationSyntax method) =>
        method
            .ConstraintClauses.SelectMany(clause => clause.Constraints)
            .OfType<TypeConstraintSyntax>()
            .Any(constraint => SetupTypeNames.Contains(SyntaxNameIndex.GetSimpleName(constraint.Type)));

    private static bool HasSetupTypeParameter(ParameterListSyntax? parameters) =>
        parameters?.Parameters.Any(p =>
            p.Type is { } type && SyntaxNameIndex.GetSimpleName(type) is { } name && SetupTypeNames.Contains(name)
        ) == true;
}

/// <summary>Represents one call path into a setup method.</summary>
/// <param name="Call">The first call of the path, in the analyzed project.</param>
/// <param name="Arguments">The arguments that the calls of the path pass.</param>
/// <param name="IsDevelopmentOnly">True if one of the calls runs only in the Development environment.</param>
internal sealed record SetupPath(IInvocationOperation Call, ArgumentBindings Arguments, bool IsDevelopmentOnly);

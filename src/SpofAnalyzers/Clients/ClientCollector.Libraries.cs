namespace SpofAnalyzers.Clients;

/// <content>Finds the registrations and calls of this compilation's clients in referenced projects.</content>
internal sealed partial class ClientCollector
{
    private void VisitRegistrationsInReferencedProjects()
    {
        foreach (
            var (node, path) in _setupPaths.FindInReferencedProjects(tree =>
                GetCandidateExpressions<InvocationExpressionSyntax>(tree, m => m.Registrations).OfType<SyntaxNode>()
            )
        )
        {
            if (_bodies.GetOperation(node, _cancellationToken) is IInvocationOperation call)
            {
                VisitRegistration(new ClientRegistration(call, _context.WithArguments(path.Arguments), path));
            }
        }
    }

    /// <summary>Visits the settings and calls in other projects that declare, register or request these clients.</summary>
    private void VisitUsesInReferencedProjects()
    {
        var libraries = _builders
            .SelectMany(d =>
                d.Types.SelectMany(GetTypeAndBaseTypes)
                    .SelectMany(t => t.DeclaringSyntaxReferences)
                    .Select(r => r.SyntaxTree)
                    .Concat(d.ExternalRegistration?.SourceTree is { } tree ? [tree] : [])
            )
            .Concat(_context.Sources.ReferencedCompilations.SelectMany(l => l.SyntaxTrees).Where(RequestsRegisteredClient))
            .Select(_context.Sources.FindContainingCompilation)
            .OfType<Compilation>()
            .Where(c => c != _context.Compilation)
            .Distinct()
            .ToList();
        foreach (var tree in libraries.SelectMany(l => l.SyntaxTrees))
        {
            foreach (
                var assignment in GetCandidateExpressions<AssignmentExpressionSyntax>(tree, m => m.Settings).OfType<SyntaxNode>()
            )
            {
                if (_bodies.GetOperation(assignment, _cancellationToken) is ISimpleAssignmentOperation operation)
                {
                    VisitPropertyAssignment(operation);
                }
            }

            foreach (
                var invocation in GetCandidateExpressions<InvocationExpressionSyntax>(tree, m => m.Calls).OfType<SyntaxNode>()
            )
            {
                if (_bodies.GetOperation(invocation, _cancellationToken) is IInvocationOperation operation)
                {
                    VisitHttpCall(operation);
                }
            }
        }
    }

    /// <summary>Returns true if a file calls <c>CreateClient</c> with the name of a client that is registered here.</summary>
    private bool RequestsRegisteredClient(SyntaxTree tree) =>
        _builders.Exists(d => d is { Kind: ClientKind.Named, IsRegistered: true })
        && GetCandidateExpressions<InvocationExpressionSyntax>(tree, m => m.Constructions)
            .OfType<InvocationExpressionSyntax>()
            .Any(i =>
                SyntaxNameIndex.GetSimpleName(i) == "CreateClient"
                && _bodies.GetOperation(i, _cancellationToken) is IInvocationOperation create
                && HttpClientFactoryCalls.IsCreateClient(create, _context)
                && create.Arguments.FindArgument("name") is { } name
                && ClientNames.GetConstantName(name, _context, _cancellationToken) is { } clientName
                && _buildersByName.TryGetValue(clientName, out var builder)
                && builder.IsRegistered
            );

    private static IEnumerable<INamedTypeSymbol> GetTypeAndBaseTypes(INamedTypeSymbol type)
    {
        for (var at = type; at is not null; at = at.BaseType)
        {
            yield return at;
        }
    }
}

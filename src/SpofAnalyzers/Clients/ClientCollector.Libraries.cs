namespace SpofAnalyzers.Clients;

/// <content>Finds the registrations and calls of this compilation's clients in referenced projects.</content>
internal sealed partial class ClientCollector
{
    private void VisitRegistrationsInReferencedProjects()
    {
        var registrations = _setupPaths.FindInReferencedProjects(tree =>
            GetCandidateExpressions<InvocationExpressionSyntax>(tree, m => m.Registrations).OfType<SyntaxNode>()
        );
        foreach (var (node, path) in registrations)
        {
            if (_sourceOperations.GetOperation(node, _cancellationToken) is IInvocationOperation call)
            {
                VisitRegistration(new ClientRegistration(call, _context.WithArguments(path.Arguments), path));
            }
        }
    }

    /// <summary>Visits the settings and calls in other projects that declare, register or request these clients.</summary>
    private void VisitUsesInReferencedProjects()
    {
        var declaringTrees = _builders.SelectMany(GetDeclaringAndRegisteringTrees);
        var requestingTrees = _context
            .Sources.ReferencedCompilations.SelectMany(l => l.SyntaxTrees)
            .Where(RequestsRegisteredClient);
        var libraries = declaringTrees
            .Concat(requestingTrees)
            .Select(_context.Sources.FindContainingCompilation)
            .OfType<Compilation>()
            .Except(_context.Sources.AnalyzedCompilations)
            .ToList();
        foreach (var tree in libraries.SelectMany(l => l.SyntaxTrees))
        {
            VisitSettingsAndCalls(tree);
        }
    }

    private IEnumerable<SyntaxTree> GetDeclaringAndRegisteringTrees(ClientFactBuilder builder)
    {
        var declarations = builder
            .Types.SelectMany(type => type.GetSelfAndBaseTypes())
            .SelectMany(t => t.DeclaringSyntaxReferences);
        var trees = declarations.Select(r => r.SyntaxTree);
        return builder.ExternalRegistration?.SourceTree is { } registeringTree ? trees.Append(registeringTree) : trees;
    }

    private void VisitSettingsAndCalls(SyntaxTree tree)
    {
        // A library can wrap one of these clients in a Refit interface.
        foreach (
            var creation in GetCandidateExpressions<InvocationExpressionSyntax>(tree, m => m.Constructions).OfType<SyntaxNode>()
        )
        {
            if (
                _sourceOperations.GetOperation(creation, _cancellationToken) is IInvocationOperation call
                && call.Arguments.FindArgument("client") is { } client
                && FindClients(client).Any()
            )
            {
                VisitConstruction(call);
            }
        }

        var assignments = GetCandidateExpressions<AssignmentExpressionSyntax>(tree, m => m.Settings).OfType<SyntaxNode>();
        foreach (var assignment in assignments)
        {
            if (_sourceOperations.GetOperation(assignment, _cancellationToken) is ISimpleAssignmentOperation operation)
            {
                VisitPropertyAssignment(operation);
            }
        }

        var invocations = GetCandidateExpressions<InvocationExpressionSyntax>(tree, m => m.Calls).OfType<SyntaxNode>();
        foreach (var invocation in invocations)
        {
            if (_sourceOperations.GetOperation(invocation, _cancellationToken) is IInvocationOperation operation)
            {
                VisitHttpCall(operation);
            }
        }
    }

    /// <summary>Returns true if a file calls <c>CreateClient</c> with the name of a client that is registered here.</summary>
    private bool RequestsRegisteredClient(SyntaxTree tree)
    {
        if (!_builders.Exists(d => d is { Kind: ClientKind.Named, IsRegistered: true }))
        {
            return false;
        }

        var calls = GetCandidateExpressions<InvocationExpressionSyntax>(tree, m => m.Constructions)
            .OfType<InvocationExpressionSyntax>();
        return calls.Any(CreatesRegisteredClient);
    }

    private bool CreatesRegisteredClient(InvocationExpressionSyntax call)
    {
        if (SyntaxNameIndex.GetSimpleName(call) != "CreateClient")
        {
            return false;
        }

        if (_sourceOperations.GetOperation(call, _cancellationToken) is not IInvocationOperation create)
        {
            return false;
        }

        if (!HttpClientFactoryCalls.IsCreateClient(create, _context) || create.Arguments.FindArgument("name") is not { } name)
        {
            return false;
        }

        var clientName = ClientNames.GetConstantName(name, _context, _cancellationToken);
        return clientName is not null && _buildersByName.TryGetValue(clientName, out var builder) && builder.IsRegistered;
    }
}

using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Clients;

/// <summary>Collects the HTTP and gRPC clients of a compilation with their settings and calls.</summary>
/// <remarks>To save time, only the expressions that contain a relevant name are bound.</remarks>
internal sealed partial class ClientCollector
{
    private readonly FactContext _context;
    private readonly IReadOnlyList<SyntaxTree> _trees;
    private readonly CancellationToken _cancellationToken;
    private readonly SourceOperations _sourceOperations;
    private readonly SetupPaths _setupPaths;
    private readonly UnconfiguredClients _unconfiguredClients;
    private readonly List<ClientFactBuilder> _builders = [];
    private readonly Dictionary<string, ClientFactBuilder> _buildersByName = new(StringComparer.Ordinal);
    private readonly Dictionary<ClientOrigin.Creation, ClientFactBuilder> _buildersByCreation = [];
    private readonly List<CollectedCall> _calls = [];
    private readonly List<ClientFactBuilder> _clientsOfUnknownOrigin = [];
    private readonly Dictionary<SyntaxTree, HttpMentions> _mentionsByTree = [];
    private readonly HashSet<string> _requestedNames = new(StringComparer.Ordinal);
    private bool _hasComputedRequestedName;
    private int _candidateCount;
    private int _boundCount;

    public ClientCollector(FactContext context, IReadOnlyList<SyntaxTree> trees, CancellationToken cancellationToken)
    {
        _context = context;
        _trees = trees;
        _cancellationToken = cancellationToken;
        _sourceOperations = SourceOperations.Get(context);
        _setupPaths = new SetupPaths(context, cancellationToken);
        _unconfiguredClients = new UnconfiguredClients(context, cancellationToken);
        _nameMatcher = UnboundNameMatcher.CreateIfEnabled(context, cancellationToken);
    }

    /// <summary>
    /// The names that this compilation passes to <c>CreateClient</c>; complete after <see cref="CollectClients"/>.
    /// </summary>
    public RequestedClientNames RequestedNames => new(_requestedNames, _hasComputedRequestedName);

    /// <summary>Returns true for the name of a method that registers or creates a client.</summary>
    public static bool IsRegistrationOrCreationMethod(string method) =>
        HttpMentions.IsRegistrationMethod(method) || HttpMentions.IsConstructionMethod(method);

    /// <summary>Finds the registrations, constructions and calls of all clients, and builds one fact per client.</summary>
    /// <param name="isForScan">
    /// True to analyze all calls at once, and to include those of vendor SDKs, which no analyzer rule checks.
    /// </param>
    public FactExtractionResult<ClientFact> CollectClients(bool isForScan)
    {
        VisitCandidates<InvocationExpressionSyntax, IInvocationOperation>(
            m => m.Registrations,
            VisitRegistration,
            TryAddUnboundRegistration
        );
        VisitRegistrationsInReferencedProjects();
        VisitCandidates<ExpressionSyntax, IOperation>(m => m.Constructions, VisitConstruction, TryAddUnboundConstruction);
        VisitCandidates<AssignmentExpressionSyntax, ISimpleAssignmentOperation>(
            m => m.Settings,
            VisitPropertyAssignment,
            (_, _) => false
        );
        VisitCandidates<InvocationExpressionSyntax, IInvocationOperation>(
            m => m.Calls,
            VisitHttpCall,
            (call, match) => TryAddUnboundCallOfKnownClient(call, match) || TryAddUnboundCallOfUnknownClient(call, match)
        );
        VisitUsesInReferencedProjects();
        AddRefitCalls();
        AddGrpcCalls();
        if (isForScan)
        {
            AddVendorSdkCalls();
        }

        _builders.RemoveAll(d => d.IsOwnedByCallingProject);
        if (_builders.Count == 0)
        {
            return new([], _candidateCount, _boundCount, _matchedByNameCount);
        }

        var defaults = ReadDefaults();
        var callAnalyzer = new ClientCallAnalyzer(_context, _trees, _calls.FindAll(call => !call.Client.IsOwnedByCallingProject));
        var usageClassifier = new ClientUsageClassifier(_context, RequestedNames, _cancellationToken);
        var clients = _builders.Select(builder => builder.Build(defaults, usageClassifier.ClassifyUsage(builder), callAnalyzer));
        if (isForScan)
        {
            callAnalyzer.AnalyzeAll(_cancellationToken);
            clients = clients.Select(client => client.WithAnalyzedCalls(_cancellationToken));
        }

        return new([.. clients], _candidateCount, _boundCount, _matchedByNameCount);
    }

    /// <summary>Reads the settings that <c>ConfigureHttpClientDefaults</c> applies to all clients of the factory.</summary>
    public ClientDefaults ReadDefaults() => ResilienceDefaults.FindDefaults(_context, _trees, _setupPaths, _cancellationToken);

    /// <summary>Visits the candidate expressions of one kind in all files, and counts them.</summary>
    /// <param name="getPositions">Selects the positions of the candidate names in a file.</param>
    /// <param name="visitBound">Handles a candidate that binds.</param>
    /// <param name="tryMatchUnbound">
    /// Handles a candidate that does not bind, and returns whether it was recognized by name.
    /// </param>
    private void VisitCandidates<TSyntax, TOperation>(
        Func<HttpMentions, IReadOnlyList<int>> getPositions,
        Action<TOperation> visitBound,
        Func<ExpressionSyntax, UnboundNameMatcher, bool> tryMatchUnbound
    )
        where TSyntax : ExpressionSyntax
        where TOperation : class, IOperation
    {
        foreach (var tree in _trees)
        {
            foreach (var expression in GetCandidateExpressions<TSyntax>(tree, getPositions))
            {
                _candidateCount++;
                if (expression is null)
                {
                    continue;
                }

                if (
                    _sourceOperations.GetOperation(expression, _cancellationToken) is TOperation operation
                    && operation is not IInvalidOperation
                )
                {
                    _boundCount++;
                    visitBound(operation);
                }
                else if (_nameMatcher is not null && tryMatchUnbound(expression, _nameMatcher))
                {
                    _matchedByNameCount++;
                }
            }
        }
    }

    /// <summary>Returns the expression at each position, or null for a position without an expression of that kind.</summary>
    private IEnumerable<ExpressionSyntax?> GetCandidateExpressions<TSyntax>(
        SyntaxTree tree,
        Func<HttpMentions, IReadOnlyList<int>> getPositions
    )
        where TSyntax : ExpressionSyntax
    {
        foreach (var position in getPositions(GetMentions(tree)))
        {
            _cancellationToken.ThrowIfCancellationRequested();
            var node = tree.GetRoot(_cancellationToken).FindToken(position).Parent;
            yield return node is SimpleNameSyntax name && typeof(TSyntax) != typeof(AssignmentExpressionSyntax)
                ? SyntaxNameIndex.GetInvocation(name)
                : node?.FirstAncestorOrSelf<TSyntax>();
        }
    }

    private HttpMentions GetMentions(SyntaxTree tree) =>
        _mentionsByTree.GetOrAdd(tree, _ =>
            HttpMentions.Get(tree, HttpClientAliases.Get(_context, _cancellationToken), _cancellationToken)
        );
}

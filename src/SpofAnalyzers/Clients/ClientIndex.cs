using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Clients;

/// <summary>Collects the HTTP and gRPC clients of a compilation with their settings and calls.</summary>
/// <remarks>To save time, only the expressions that contain a relevant name are bound.</remarks>
internal sealed partial class ClientIndex
{
    private readonly FactContext _context;
    private readonly IReadOnlyList<SyntaxTree> _trees;
    private readonly CancellationToken _cancellationToken;
    private readonly SourceBodies _sources;
    private readonly SetupPaths _paths;
    private readonly List<ClientDraft> _drafts = [];
    private readonly Dictionary<string, ClientDraft> _byName = new(StringComparer.Ordinal);
    private readonly Dictionary<ClientOrigin.Creation, ClientDraft> _byCreation = [];
    private readonly List<(ClientDraft Draft, int Index, IOperation Call)> _calls = [];
    private readonly List<ClientDraft> _handed = [];
    private readonly Dictionary<SyntaxTree, HttpMentions> _mentions = [];
    private readonly HashSet<string> _namesAsked = new(StringComparer.Ordinal);
    private bool _asksByComputedName;
    private int _candidates;
    private int _bound;

    public ClientIndex(FactContext context, IReadOnlyList<SyntaxTree> trees, CancellationToken cancellationToken)
    {
        _context = context;
        _trees = trees;
        _cancellationToken = cancellationToken;
        _sources = SourceBodies.BodiesInCompilation(context);
        _paths = new SetupPaths(context, cancellationToken);
        _names = NameMatch.MatchInContext(context, cancellationToken);
    }

    /// <summary>The names that this compilation passes to <c>CreateClient</c>; complete after <see cref="Build"/>.</summary>
    public ClientNamesAsked NamesAsked => new(_namesAsked, _asksByComputedName);

    /// <summary>Returns true for the name of a method that registers or creates a client.</summary>
    public static bool Introduces(string method) => HttpMentions.Registers(method) || HttpMentions.Constructs(method);

    /// <param name="withLibraries">True to include the calls of vendor SDKs, which no analyzer rule checks.</param>
    public Extracted<ClientFact> Build(bool withLibraries)
    {
        Visit<InvocationExpressionSyntax, IInvocationOperation>(m => m.Registrations, Register, RegisterNamed);
        RegisterThroughCalls();
        Visit<ExpressionSyntax, IOperation>(m => m.Constructions, Construct, ConstructNamed);
        Visit<AssignmentExpressionSyntax, ISimpleAssignmentOperation>(m => m.Settings, Set, (_, _) => false);
        Visit<InvocationExpressionSyntax, IInvocationOperation>(
            m => m.Calls,
            VisitHttpCall,
            (call, match) => CallUnbound(call, match) || CallNamed(call, match)
        );
        VisitLibraries();
        CallInterfaces();
        CallGrpcClients();
        if (withLibraries)
        {
            CallVendors();
        }

        _drafts.RemoveAll(d => d.IsTakenOver);
        if (_drafts.Count == 0)
        {
            return new([], _candidates, _bound, _matched);
        }

        var defaults = ReadDefaults();
        Surround();
        var uses = new ClientUses(_context, NamesAsked, _cancellationToken);
        return new([.. _drafts.Select(d => d.Finish(defaults, uses.UseOfClient(d)))], _candidates, _bound, _matched);
    }

    /// <summary>Reads the settings that <c>ConfigureHttpClientDefaults</c> applies to all clients of the factory.</summary>
    public ClientDefaults ReadDefaults() =>
        ResilienceDefaults.DefaultsInCompilation(_context, _trees, _paths, _cancellationToken);

    /// <summary>Visits the candidate expressions of one kind in all files, and counts them.</summary>
    /// <param name="positions">Selects the positions of the candidate names in a file.</param>
    /// <param name="visit">Handles a candidate that binds.</param>
    /// <param name="match">Handles a candidate that does not bind, and returns whether it was recognized by name.</param>
    private void Visit<TSyntax, TOperation>(
        Func<HttpMentions, IReadOnlyList<int>> positions,
        Action<TOperation> visit,
        Func<ExpressionSyntax, NameMatch, bool> match
    )
        where TSyntax : ExpressionSyntax
        where TOperation : class, IOperation
    {
        foreach (var tree in _trees)
        {
            foreach (var expression in Mentions<TSyntax>(tree, positions))
            {
                _candidates++;
                if (expression is null)
                {
                    continue;
                }

                if (_sources.At(expression, _cancellationToken) is TOperation and not IInvalidOperation and var operation)
                {
                    _bound++;
                    visit(operation);
                }
                else if (_names is not null && match(expression, _names))
                {
                    _matched++;
                }
            }
        }
    }

    /// <summary>Returns the expression at each position, or null for a position without an expression of that kind.</summary>
    private IEnumerable<ExpressionSyntax?> Mentions<TSyntax>(SyntaxTree tree, Func<HttpMentions, IReadOnlyList<int>> positions)
        where TSyntax : ExpressionSyntax
    {
        foreach (var position in positions(MentionsOf(tree)))
        {
            _cancellationToken.ThrowIfCancellationRequested();
            var node = tree.GetRoot(_cancellationToken).FindToken(position).Parent;
            yield return node is SimpleNameSyntax name && typeof(TSyntax) != typeof(AssignmentExpressionSyntax)
                ? TreeNames.InvocationOf(name)
                : node?.FirstAncestorOrSelf<TSyntax>();
        }
    }

    private HttpMentions MentionsOf(SyntaxTree tree) =>
        _mentions.GetOrAdd(tree, _ =>
            HttpMentions.MentionsInFile(
                tree,
                ClientTypeNames.NamesInCompilation(_context, _cancellationToken),
                _cancellationToken
            )
        );
}

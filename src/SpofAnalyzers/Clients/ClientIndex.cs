using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Clients;

/// <summary>
/// Collects the clients of a compilation: registrations and constructions first, then what is assigned to them, then their
/// calls. Only files that mention a name are bound, and of them only the expressions that carry it.
/// </summary>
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

    /// <summary>Names by which this compilation asks the factory for clients; complete after <see cref="Build"/>.</summary>
    public ClientNamesAsked NamesAsked => new(_namesAsked, _asksByComputedName);

    /// <summary>True for names of methods that register or make a client.</summary>
    public static bool Introduces(string method) => HttpMentions.Registers(method) || HttpMentions.Constructs(method);

    /// <param name="withLibraries">True to look for what libraries call by themselves, which no rule judges.</param>
    public Extracted<ClientFact> Build(bool withLibraries)
    {
        Visit<InvocationExpressionSyntax, IInvocationOperation>(m => m.Registrations, Register, RegisterNamed);
        RegisterThroughCalls();
        Visit<ExpressionSyntax, IOperation>(m => m.Constructions, Construct, ConstructNamed);
        Visit<AssignmentExpressionSyntax, ISimpleAssignmentOperation>(m => m.Settings, Set, (_, _) => false);
        Visit<InvocationExpressionSyntax, IInvocationOperation>(
            m => m.Calls,
            Call,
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

    /// <summary>What every client of the factory gets.</summary>
    public ClientDefaults ReadDefaults() =>
        ResilienceDefaults.DefaultsInCompilation(_context, _trees, _paths, _cancellationToken);

    /// <param name="positions">Where names stand that are looked at.</param>
    /// <param name="visit">Reads what is bound there.</param>
    /// <param name="match">Reads what is not bound there; tells whether its name shows what it is.</param>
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

    /// <summary>The expressions at the positions; null for one that is something else.</summary>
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

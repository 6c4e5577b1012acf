using Microsoft.CodeAnalysis.Text;

namespace SpofAnalyzers.Entries;

/// <summary>Tells which dependency a type or a call asks.</summary>
internal sealed class DependencyClients
{
    private readonly Dictionary<string, CalledDependency> _byId = new(StringComparer.Ordinal);
    private readonly Dictionary<string, List<CalledDependency>> _byType = new(StringComparer.Ordinal);
    private readonly Dictionary<Identity, Dictionary<int, List<(string Id, int End)>>> _byCall = [];
    private readonly Dictionary<Identity, Dictionary<int, string>> _byPlace = [];
    private readonly Dictionary<Identity, List<TextSpan>> _connectingLater = [];

    public DependencyClients(IReadOnlyList<CalledDependency> dependencies)
    {
        All = dependencies;
        foreach (var dependency in dependencies)
        {
            _byId[dependency.Id] = Find(dependency.Id) ?? dependency;
            if (dependency.MadeAt.SourceTree is { } tree && dependency.IsMadeThere)
            {
                _byPlace.GetOrNew(new(tree))[dependency.MadeAt.SourceSpan.Start] = dependency.Id;
            }

            if (dependency is { ConnectsLater: true, MadeAt: { SourceTree: { } file, SourceSpan: var place } })
            {
                _connectingLater.GetOrNew(new(file)).Add(place);
            }

            foreach (var type in dependency.TypeNames)
            {
                _byType.GetOrNew(type).Add(dependency);
            }

            foreach (var call in dependency.Calls.Where(c => c.SourceTree is not null))
            {
                _byCall.GetOrNew(new(call.SourceTree!)).GetOrNew(call.SourceSpan.Start).Add((dependency.Id, call.SourceSpan.End));
            }
        }
    }

    public IReadOnlyList<CalledDependency> All { get; }

    public CalledDependency? Find(string id) => _byId.TryGetValue(id, out var dependency) ? dependency : null;

    /// <summary>Ids of what keeps messages until they are fetched.</summary>
    public IReadOnlyList<string> Brokers => [.. All.Where(d => d.IsBroker).Select(d => d.Id)];

    /// <summary>
    /// Id of the dependency that an object of the type asks; null for none. Of several with such a client, the one that is made in the class that
    /// uses it; else it stays open which, and the ids stand together.
    /// </summary>
    public string? DependencyOf(CodeType type, SyntaxNode at) =>
        !_byType.TryGetValue(type.Name, out var named) ? null
        : named is [var only]
            ? type.Declared is null || !only.AreTypesOfLibrary ? only.Id
                : null
        : DependencyAmong(named, type, at);

    private static string? DependencyAmong(List<CalledDependency> named, CodeType type, SyntaxNode at)
    {
        if (named.FindAll(d => type.Declared is null || !d.AreTypesOfLibrary) is not { Count: > 0 } possible)
        {
            return null;
        }

        if (possible.Count > 1)
        {
            var around = at.Ancestors().OfType<TypeDeclarationSyntax>().LastOrDefault();
            var near = possible.FindAll(d =>
                around is not null && d.MadeAt.SourceTree == around.SyntaxTree && around.Span.Contains(d.MadeAt.SourceSpan)
            );
            possible = near.Count > 0 ? near : possible;
        }

        return possible is [var only] ? only.Id : string.Join("|", possible.Select(d => d.Id).Distinct());
    }

    /// <summary>True for clients of one address: whichever of them is meant, the same server is asked.</summary>
    public bool LeadToOneServer(string[] ids) =>
        ids.Length == 1
        || All.Where(d => ids.Contains(d.Id)).Select(d => (d.Server, Address: string.Join(" ", d.Addresses))).Distinct().ToArray()
            is [{ Address.Length: > 0 }];

    /// <summary>Id of the dependency whose client a call or construction makes; null for all others, and for lines that only set a client up.</summary>
    public string? MadeBy(ExpressionSyntax made) =>
        _byPlace.TryGetValue(made.SyntaxTree, out var inFile) && inFile.TryGetValue(NameOf(made).SpanStart, out var id)
            ? id
            : null;

    /// <summary>True for a call that only makes a client which connects when it is used.</summary>
    public bool ConnectsLater(InvocationExpressionSyntax call) =>
        _connectingLater.TryGetValue(call.SyntaxTree, out var places) && places.Exists(call.Span.Contains);

    /// <summary>Ids of the dependencies whose address an expression names: by a host, or by the last word of a configuration key.</summary>
    /// <param name="server">What is asked, by its name; null for any.</param>
    /// <param name="named">What may name it.</param>
    public IReadOnlyList<string> Addressed(string? server, SyntaxNode named)
    {
        var texts = named
            .DescendantNodesAndSelf()
            .OfType<LiteralExpressionSyntax>()
            .Select(l => l.Token.ValueText)
            .Where(t => t.Length > 0)
            .ToArray();
        var possible = All.Where(d => server is null || d.Server == server).ToArray();
        var meant = possible
            .Where(d =>
                d.Addresses.Any(a =>
                    Array.Exists(texts, t => t == a || a.EndsWith(":" + t, StringComparison.Ordinal) || t.Contains("//" + a))
                )
            )
            .ToArray();
        return [.. (meant.Length > 0 || server is null ? meant : possible).Select(d => d.Id).Distinct()];
    }

    /// <summary>Ids of the dependencies that a call is known to ask, by the place of its name or by its own; null for none.</summary>
    public List<string>? AskedBy(InvocationExpressionSyntax call) =>
        !_byCall.TryGetValue(call.SyntaxTree, out var inFile) ? null
        : inFile.TryGetValue(NameOf(call).SpanStart, out var named) ? named.ConvertAll(c => c.Id)
        : inFile.TryGetValue(call.SpanStart, out var chain) ? EndingAt(call.Span.End, chain)
        : null;

    /// <summary>All calls of a chain begin at one place.</summary>
    private static List<string>? EndingAt(int end, List<(string Id, int End)> chain) =>
        chain.FindAll(c => c.End == end) is [_, ..] own ? own.ConvertAll(c => c.Id) : null;

    private static SyntaxNode NameOf(ExpressionSyntax call) =>
        call switch
        {
            InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax access } => access.Name,
            InvocationExpressionSyntax { Expression: MemberBindingExpressionSyntax binding } => binding.Name,
            InvocationExpressionSyntax { Expression: var name } => name,
            _ => call,
        };
}

namespace SpofAnalyzers.Entries;

/// <summary>Tells whether the requests of an entry come to a place in the pipeline: all of them, none, or some (null).</summary>
internal delegate bool? Passage(Entry entry);

/// <summary>Finds the branches of the pipeline that a line stands in: <c>UseWhen</c>, <c>MapWhen</c> and <c>Map</c>, also around the calls of the method that holds it.</summary>
internal sealed class PipelineBranches(ProgramCode code, EntryWork work)
{
    /// <summary>Set-up methods that call each other; more than people write.</summary>
    private const int MaxDepth = 16;

    private const string Rejoining = "UseWhen";

    private static readonly string[] Branching = [Rejoining, "MapWhen", "Map"];

    /// <summary>Calls whose function sets up the whole pipeline.</summary>
    private static readonly string[] Hosts =
    [
        "Configure",
        "ConfigureWebHost",
        "ConfigureWebHostDefaults",
        "ConfigureFunctionsWorkerDefaults",
        "ConfigureFunctionsWebApplication",
    ];

    private readonly Dictionary<Identity, Passage> _ofMethods = [];
    private int _depth;

    /// <summary>True where a branch hands its requests to mapped routes, and does not answer them itself.</summary>
    public static bool HasRoutes(SyntaxNode branch) =>
        branch.DescendantNodes().Any(n => n is InvocationExpressionSyntax call && TreeNames.NameOf(call) == "UseEndpoints");

    public Passage To(SyntaxNode line)
    {
        if (!new Reachability(code, work.FrameOf(line)).MayRun(line))
        {
            return _ => false;
        }

        foreach (var around in line.Ancestors())
        {
            switch (around)
            {
                case AnonymousFunctionExpressionSyntax { Parent.Parent.Parent: InvocationExpressionSyntax call }
                    when !Hosts.Contains(TreeNames.NameOf(call)):
                    return Through(call, around);
                case LocalFunctionStatementSyntax function:
                    return ToMethod(function, function.Identifier.ValueText, isExtension: false);
                case MethodDeclarationSyntax method:
                    return ToMethod(method, method.Identifier.ValueText, ProgramTypes.IsExtension(method));
            }
        }

        return _ => true;
    }

    /// <summary>The way into a function that a call is given.</summary>
    private Passage Through(InvocationExpressionSyntax call, SyntaxNode function)
    {
        var (outer, name) = (To(call), TreeNames.NameOf(call));
        if (!Branching.Contains(name))
        {
            return entry => outer(entry) & null;
        }

        var predicate = new BranchPredicate(call.ArgumentList.Arguments[0].Expression, work.FrameOf(call), code);
        var hasRoutes = HasRoutes(function);

        // A branch that does not rejoin is an entry itself; one around it sees other paths than its name says.
        return entry =>
            call.Contains(entry.At)
                ? outer(entry)
                : outer(entry)
                    & (
                        entry.At.Contains(call) ? null
                        : name == Rejoining ? predicate.Takes(entry)
                        : hasRoutes ? predicate.Takes(entry) & null
                        : false
                    );
    }

    /// <summary>Whoever calls the method, or hands it to a branch. Where nobody does, a framework calls it, unless it is an extension.</summary>
    private Passage ToMethod(SyntaxNode method, string name, bool isExtension)
    {
        if (_ofMethods.TryGetValue(method, out var known) || _depth == MaxDepth)
        {
            return known ?? (_ => null);
        }

        _ofMethods[method] = _ => false; // What calls itself adds no way.
        _depth++;
        Passage[] ways =
        [
            .. code
                .Declared.CallsNamed(name)
                .Where(call => isExtension || ProgramTypes.NamesByItsType(call.Expression, method))
                .Select(To),
            .. Branching
                .SelectMany(code.Declared.CallsNamed)
                .Where(call => call.ArgumentList.Arguments is [_, .., var handed] && MayMean(handed.Expression))
                .Select(call => Through(call, method)),
        ];
        _depth--;

        // Many steps lie behind one method.
        var last = default((Entry? Entry, bool? Passes));
        return _ofMethods[method] =
            ways.Length == 0
                ? _ => !isExtension
                : entry =>
                    (
                        ReferenceEquals(entry, last.Entry)
                            ? last
                            : last = (entry, ways.Aggregate((bool?)false, (any, way) => any | way(entry)))
                    ).Passes;

        bool MayMean(ExpressionSyntax written) =>
            written.GetLastToken().ValueText == name && (isExtension || ProgramTypes.NamesByItsType(written, method));
    }
}

namespace SpofAnalyzers.Code;

/// <summary>Collects the methods that startup code calls on host builders and service collections.</summary>
/// <remarks>
/// The registrations of a method from another project or library are not visible. The references of its assembly limit what it
/// can register.
/// </remarks>
internal sealed class HostSetup
{
    private static readonly string[] Words =
    [
        "IServiceCollection",
        "Services",
        "IHostApplicationBuilder",
        "WebApplicationBuilder",
        "HostApplicationBuilder",
        "IHostBuilder",
        "IWebHostBuilder",
        "CreateBuilder",
        "CreateDefaultBuilder",
        "CreateApplicationBuilder",
    ];

    private static readonly string[] Verbs = ["Add", "Use", "Configure", "Register", "Setup", "With"];

    /// <summary>The receiver types through which a library's setup method can register any service.</summary>
    private static readonly string[] Hosts =
    [
        "IServiceCollection",
        "IHostApplicationBuilder",
        "WebApplicationBuilder",
        "HostApplicationBuilder",
        "IHostBuilder",
        "IWebHostBuilder",
        "ConfigureHostBuilder",
        "ConfigureWebHostBuilder",
    ];

    private readonly FactContext _context;
    private readonly object _gate = new();
    private IReadOnlyCollection<IMethodSymbol>? _methods;
    private bool _hasUnbound;

    private HostSetup(FactContext context) => _context = context;

    public static HostSetup SetupInCompilation(FactContext context) => context.GetOrCreate(c => new HostSetup(c));

    /// <summary>Returns the distinct methods that are called on a builder or service collection.</summary>
    public IReadOnlyCollection<IMethodSymbol> Methods(CancellationToken cancellationToken)
    {
        if (Volatile.Read(ref _methods) is { } ready)
        {
            return ready;
        }

        // A lock is used instead of Lazy<T>, which would cache the cancellation of the first caller.
        lock (_gate)
        {
            return _methods ??= Find(cancellationToken);
        }
    }

    /// <summary>Returns true if a setup method of another assembly, or an unbound one, may configure a feature.</summary>
    /// <param name="libraries">Substrings of the names of the assemblies that provide the feature.</param>
    /// <param name="names">The identifiers that a source project would use to configure the feature.</param>
    /// <param name="cancellationToken">Cancels the search.</param>
    public bool MayConfigureElsewhere(
        IReadOnlyList<string> libraries,
        IReadOnlyList<string> names,
        CancellationToken cancellationToken
    )
    {
        var seen = new HashSet<IAssemblySymbol>(SymbolEqualityComparer.Default) { _context.Compilation.Assembly };
        var open = new Queue<IAssemblySymbol>(
            Methods(cancellationToken).Select(m => m.ContainingAssembly).Where(a => a is not null)
        );
        while (open.Count > 0)
        {
            var assembly = open.Dequeue();
            // The feature's own library is skipped, because direct calls to it are recognized by their method names.
            if (!seen.Add(assembly) || IsFramework(assembly.Name) || Fits(assembly.Name))
            {
                continue;
            }

            var source = (_context.Compilation.GetMetadataReference(assembly) as CompilationReference)?.Compilation;
            var referenced = assembly.Modules.SelectMany(m => m.ReferencedAssemblySymbols);
            if (
                source is null
                    ? assembly.Modules.SelectMany(m => m.ReferencedAssemblies).Any(r => Fits(r.Name))
                    : source.SyntaxTrees.Any(t => names.Any(TreeSummary.SummaryOfFile(t, cancellationToken).MayMention))
            )
            {
                return true;
            }

            // A source project references every library that it could use, so only its project references are searched.
            foreach (
                var next in referenced.Where(r =>
                    source is null || _context.Compilation.GetMetadataReference(r) is CompilationReference
                )
            )
            {
                open.Enqueue(next);
            }
        }

        return _hasUnbound;

        bool Fits(string name) => libraries.Any(l => name.IndexOf(l, StringComparison.Ordinal) >= 0);
    }

    private static bool IsFramework(string assembly) =>
        assembly.StartsWith("System", StringComparison.Ordinal)
        || assembly.StartsWith("Microsoft.", StringComparison.Ordinal)
        || assembly is "mscorlib" or "netstandard";

    private IReadOnlyCollection<IMethodSymbol> Find(CancellationToken cancellationToken)
    {
        var methods = new HashSet<IMethodSymbol>(SymbolEqualityComparer.Default);
        foreach (var tree in _context.Compilation.SyntaxTrees)
        {
            var summary = TreeSummary.SummaryOfFile(tree, cancellationToken);
            if (!Words.Any(summary.MayMention))
            {
                continue;
            }

            var names = TreeNames.NamesInFile(tree, cancellationToken);
            foreach (
                var call in names.CallNames.Where(n => n != "Add" && CallVerbs.StartsWithWord(n, Verbs)).SelectMany(names.Calls)
            )
            {
                switch (_context.Model(tree).GetOperation(call, cancellationToken))
                {
                    case IInvocationOperation { TargetMethod: var method } when IsOfBuilder(method):
                        methods.Add((method.ReducedFrom ?? method).OriginalDefinition);
                        break;
                    case IInvalidOperation invalid when !_hasUnbound && !DevelopmentOnly.Covers(invalid):
                        _hasUnbound =
                            UnboundCalls.Receiver(call, _context.Model(tree), cancellationToken) is { Name: var receiver }
                            && Hosts.Contains(receiver);
                        break;
                }
            }
        }

        return methods;
    }

    private static bool IsOfBuilder(IMethodSymbol method)
    {
        var type = (method.Extended() ?? (method.IsStatic ? method.Parameters.FirstOrDefault() : null))?.Type
            ?? method.ContainingType;
        return type is { Name: var name } && (name.EndsWith("Builder", StringComparison.Ordinal) || name == "IServiceCollection");
    }
}

namespace SpofAnalyzers.Code;

/// <summary>Collects the methods that startup code calls on host builders and service collections.</summary>
/// <remarks>
/// The registrations that a method of another project or library makes are not visible. However, the method can register only
/// services from the assemblies that its own assembly references.
/// </remarks>
internal sealed class HostSetupMethods
{
    private static readonly string[] StartupCodeIdentifiers =
    [
        .. HostTypes.Builders,
        "CreateBuilder",
        "CreateDefaultBuilder",
        "CreateApplicationBuilder",
    ];

    private static readonly string[] SetupVerbs = ["Add", "Use", "Configure", "Register", "Setup", "With"];

    private readonly FactContext _context;
    private readonly object _gate = new();
    private readonly HashSet<string> _unboundMethodNames = new(StringComparer.Ordinal);
    private IReadOnlyCollection<IMethodSymbol>? _methods;

    private HostSetupMethods(FactContext context) => _context = context;

    public static HostSetupMethods Get(FactContext context) => context.GetOrCreate(c => new HostSetupMethods(c));

    /// <summary>Returns the distinct methods that are called on a builder or service collection.</summary>
    public IReadOnlyCollection<IMethodSymbol> GetMethods(CancellationToken cancellationToken)
    {
        if (Volatile.Read(ref _methods) is { } cached)
        {
            return cached;
        }

        // A lock is used instead of Lazy<T>, which would cache the cancellation of the first caller.
        lock (_gate)
        {
            return _methods ??= FindSetupMethods(cancellationToken);
        }
    }

    /// <summary>Returns true if a setup method of another assembly, or an unbound one, may configure a feature.</summary>
    /// <param name="assemblyNameParts">Substrings of the names of the assemblies that provide the feature.</param>
    /// <param name="identifiers">The identifiers that a source project would use to configure the feature.</param>
    /// <param name="cancellationToken">Cancels the search.</param>
    public bool MayConfigureElsewhere(
        IReadOnlyList<string> assemblyNameParts,
        IReadOnlyList<string> identifiers,
        CancellationToken cancellationToken
    ) => MayConfigureInReference(assemblyNameParts, identifiers, cancellationToken) || CallsMissingPackage(cancellationToken);

    /// <summary>Returns true if the startup code calls a method of a missing package that may register any service.</summary>
    public bool CallsMissingPackage(CancellationToken cancellationToken) => GetUnboundMethodNames(cancellationToken).Count > 0;

    /// <summary>Returns the names of the called methods of missing packages that may register any service.</summary>
    public IReadOnlyCollection<string> GetUnboundMethodNames(CancellationToken cancellationToken)
    {
        GetMethods(cancellationToken);
        return _unboundMethodNames;
    }

    /// <summary>Returns what <see cref="MayConfigureElsewhere"/> does, but ignores setup calls that do not bind.</summary>
    public bool MayConfigureInReference(
        IReadOnlyList<string> assemblyNameParts,
        IReadOnlyList<string> identifiers,
        CancellationToken cancellationToken
    )
    {
        // The feature's own library is skipped, because direct calls to it are recognized by their method names.
        return FindSetupAssemblies(IsFeatureAssembly, cancellationToken)
            .Any(assembly =>
                FindSource(assembly) is { } source
                    ? source.SyntaxTrees.Any(tree =>
                        identifiers.Any(name => IdentifierSearch.FindIdentifiers(name, tree, cancellationToken).Any())
                    )
                    : assembly
                        .Modules.SelectMany(module => module.ReferencedAssemblies)
                        .Any(other => IsFeatureAssembly(other.Name))
            );

        bool IsFeatureAssembly(string name) => assemblyNameParts.Any(part => name.IndexOf(part, StringComparison.Ordinal) >= 0);
    }

    /// <summary>Returns the files of the other projects whose setup methods run.</summary>
    public IEnumerable<SyntaxTree> GetLibraryFiles(CancellationToken cancellationToken) =>
        FindSetupAssemblies(_ => false, cancellationToken).SelectMany(assembly => FindSource(assembly)?.SyntaxTrees ?? []);

    /// <summary>
    /// Returns true if an assembly whose setup methods run uses one of the types, or is a package that calls a method with the
    /// prefix. For the calls of a project, search <see cref="GetLibraryFiles"/>.
    /// </summary>
    public bool IsUsedInReference(string methodPrefix, IReadOnlyList<string> typeNames, CancellationToken cancellationToken)
    {
        return FindSetupAssemblies(_ => false, cancellationToken)
            .Any(assembly =>
                FindSource(assembly) is { } source ? source.SyntaxTrees.Any(IsUsedInFile) : assembly.Modules.Any(IsUsedInModule)
            );

        bool IsUsedInFile(SyntaxTree tree) =>
            typeNames.Any(name => IdentifierSearch.FindIdentifiers(name, tree, cancellationToken).Any());

        bool IsUsedInModule(IModuleSymbol module) =>
            module.GetMetadata()?.GetMetadataReader() is { } reader
            && (
                reader.TypeReferences.Any(type =>
                    typeNames.Any(name => reader.StringComparer.Equals(reader.GetTypeReference(type).Name, name))
                )
                || reader.MemberReferences.Any(member =>
                    reader.StringComparer.StartsWith(reader.GetMemberReference(member).Name, methodPrefix)
                )
            );
    }

    private Compilation? FindSource(IAssemblySymbol assembly) =>
        (_context.Compilation.GetMetadataReference(assembly) as CompilationReference)?.Compilation;

    /// <summary>Returns the other assemblies that declare the setup methods, and the assemblies that they reference.</summary>
    private IEnumerable<IAssemblySymbol> FindSetupAssemblies(Func<string, bool> isSkipped, CancellationToken cancellationToken)
    {
        var seen = new HashSet<IAssemblySymbol>(SymbolEqualityComparer.Default);
        var pending = new Queue<IAssemblySymbol>(
            GetMethods(cancellationToken).Select(m => m.ContainingAssembly).Where(a => a is not null)
        );
        while (pending.Count > 0)
        {
            var assembly = pending.Dequeue();
            if (
                !seen.Add(assembly)
                || _context.Sources.IsAnalyzed(assembly)
                || IsFrameworkAssembly(assembly.Name)
                || isSkipped(assembly.Name)
            )
            {
                continue;
            }

            yield return assembly;

            // A source project references every library that it could use, so only its project references are searched.
            var isPackage = FindSource(assembly) is null;
            var referenced = assembly.Modules.SelectMany(module => module.ReferencedAssemblySymbols);
            foreach (var next in referenced.Where(other => isPackage || FindSource(other) is not null))
            {
                pending.Enqueue(next);
            }
        }
    }

    public static bool IsSetupName(string method) => method != "Add" && MethodNameVerbs.StartsWithWord(method, SetupVerbs);

    public static bool IsFrameworkAssembly(string assembly) =>
        assembly.StartsWith("System", StringComparison.Ordinal)
        || assembly.StartsWith("Microsoft.", StringComparison.Ordinal)
        || assembly is "mscorlib" or "netstandard";

    private IReadOnlyCollection<IMethodSymbol> FindSetupMethods(CancellationToken cancellationToken)
    {
        var methods = new HashSet<IMethodSymbol>(SymbolEqualityComparer.Default);
        foreach (var tree in _context.Trees.Where(tree => MayHaveStartupCode(tree, cancellationToken)))
        {
            var names = SyntaxNameIndex.Get(tree, cancellationToken);
            var setupNames = names.FindCallNamesByVerb(SetupVerbs).Where(IsSetupName);
            foreach (var call in setupNames.SelectMany(names.GetCalls))
            {
                switch (_context.GetSemanticModel(tree).GetOperation(call, cancellationToken))
                {
                    case IInvocationOperation { TargetMethod: var method } when IsBuilderMethod(method):
                        methods.Add((method.ReducedFrom ?? method).OriginalDefinition);
                        break;
                    case IInvalidOperation invalid when !DevelopmentOnlyCode.IsDevelopmentOnly(invalid):
                        var model = _context.GetSemanticModel(tree);
                        var receiverType = UnboundCalls.GetReceiverTypeOfUnknownCall(call, model, cancellationToken);
                        if (receiverType is not null && HostTypes.Builders.Contains(receiverType.Name))
                        {
                            _unboundMethodNames.Add(SyntaxNameIndex.GetSimpleName(call)!);
                        }

                        break;
                }
            }
        }

        return methods;
    }

    /// <summary>Returns true if a file names a host builder or a service collection.</summary>
    /// <remarks><c>Services</c> is also a common namespace, and Razor components have many calls on a builder.</remarks>
    private static bool MayHaveStartupCode(SyntaxTree tree, CancellationToken cancellationToken)
    {
        var words = FileWordFilter.Get(tree, cancellationToken);
        return StartupCodeIdentifiers.Any(words.MayMention)
            || (
                !words.MayMention("BuildRenderTree")
                && IdentifierSearch
                    .FindIdentifiers("Services", tree, cancellationToken)
                    .Any(name => !SyntaxFacts.IsInNamespaceOrTypeContext(name))
            );
    }

    private static bool IsBuilderMethod(IMethodSymbol method)
    {
        var firstStaticParameter = method.IsStatic ? method.Parameters.FirstOrDefault() : null;
        var receiverParameter = method.GetReceiverParameter() ?? firstStaticParameter;
        var type = receiverParameter?.Type ?? method.ContainingType;
        return type is { Name: var name } && (name.EndsWith("Builder", StringComparison.Ordinal) || name == "IServiceCollection");
    }
}

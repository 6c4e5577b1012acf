using System.Collections.Concurrent;

namespace SpofAnalyzers.Code;

/// <summary>
/// Provides cached information about a compilation to the code that extracts facts (clients, connections and state) from it:
/// type lookups, semantic models, configuration values and options. This type is thread-safe.
/// </summary>
internal sealed class FactContext
{
    private readonly ConcurrentDictionary<string, INamedTypeSymbol?> _types = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<Type, object> _caches = new();
    private readonly ConcurrentDictionary<SyntaxTree, SemanticModel> _models = new();
    private readonly ConcurrentDictionary<Library, bool> _isReferenced = new();
    private readonly FactContext _root;
    private readonly Lazy<HashSet<string>> _referencedAssemblies;

    /// <summary>Creates the context for one compilation.</summary>
    /// <param name="compilation">The compilation to analyze.</param>
    /// <param name="configuration">The values of the project's configuration files.</param>
    /// <param name="options">The user's analyzer settings.</param>
    /// <param name="sameProcessCompilations">
    /// For a library, the compilations that may run in its process; see <see cref="RelatedCompilations"/>.
    /// </param>
    /// <param name="libraries">For a host, the libraries whose code is analyzed together with its own.</param>
    public FactContext(
        Compilation compilation,
        ConfigurationView configuration,
        FactOptions options,
        IReadOnlyCollection<Compilation>? sameProcessCompilations = null,
        IReadOnlyList<Compilation>? libraries = null
    )
    {
        Compilation = compilation;
        Configuration = configuration;
        Options = options;
        Sources = new RelatedCompilations(compilation, sameProcessCompilations ?? [], libraries ?? []);
        _referencedAssemblies = new(() =>
            new(
                Sources.AnalyzedCompilations.SelectMany(c => c.ReferencedAssemblyNames).Select(a => a.Name),
                StringComparer.OrdinalIgnoreCase
            )
        );
        _root = this;
    }

    private FactContext(FactContext parent, ArgumentBindings arguments)
    {
        _types = parent._types;
        _caches = parent._caches;
        _models = parent._models;
        _isReferenced = parent._isReferenced;
        _root = parent._root;
        _referencedAssemblies = parent._referencedAssemblies;
        ReferencedPackageIds = parent.ReferencedPackageIds;
        PackageVersions = parent.PackageVersions;
        RequestedMajorVersions = parent.RequestedMajorVersions;
        Compilation = parent.Compilation;
        Configuration = parent.Configuration;
        Options = parent.Options;
        Sources = parent.Sources;
        Arguments = arguments;
    }

    /// <summary>The analyzed project, or the host of the analyzed libraries. To search the code, use <see cref="Trees"/>.</summary>
    public Compilation Compilation { get; }

    /// <summary>The files of all analyzed projects, including generated ones.</summary>
    public IReadOnlyList<SyntaxTree> Trees => Sources.AnalyzedTrees;

    /// <summary>The related compilations whose source code can be analyzed together with this one.</summary>
    public RelatedCompilations Sources { get; }

    /// <summary>The arguments bound to parameters on the analyzed call path; empty if no call path is being followed.</summary>
    public ArgumentBindings Arguments { get; } = ArgumentBindings.None;

    /// <summary>
    /// The values of <c>appsettings*.json</c> and <c>*.settings*.json</c>; empty if no such files were provided.
    /// </summary>
    public ConfigurationView Configuration { get; private init; }

    public FactOptions Options { get; }

    /// <summary>
    /// The IDs of the referenced packages, including those that are not available. Null disables matching unbound calls by name,
    /// as when the analyzers run in the compiler.
    /// </summary>
    public IReadOnlyCollection<string>? ReferencedPackageIds { get; init; }

    /// <summary>The restored or else the requested version of each package, by ID. Null in the compiler.</summary>
    public IReadOnlyDictionary<string, Version>? PackageVersions { get; init; }

    /// <summary>True in the tool, which also reads the deployment. False in the compiler.</summary>
    public bool IsScan => ReferencedPackageIds is not null;

    /// <summary>
    /// The major versions that the project file requests for packages that were not available in that version, so that another
    /// version was used for the analysis.
    /// </summary>
    public IReadOnlyList<(string Id, int Major)> RequestedMajorVersions { get; init; } = [];

    /// <summary>The files of the compilation that are not generated. If null, the file name decides.</summary>
    public ISet<SyntaxTree>? NonGeneratedTrees { get; init; }

    /// <summary>Returns false for a generated file, from which no facts are extracted.</summary>
    public bool IsNonGenerated(SyntaxTree tree) =>
        _root.NonGeneratedTrees is { } nonGeneratedTrees && Sources.IsAnalyzed(tree)
            ? nonGeneratedTrees.Contains(tree)
            : !GeneratedCode.HasGeneratedName(tree.FilePath);

    /// <summary>Returns the major version of a library at run time.</summary>
    /// <remarks>
    /// The version that the project requests for the library's package, or for a related one (<c>Npgsql.DependencyInjection</c>
    /// for <c>Npgsql</c>), takes precedence over the version of the assembly that is analyzed.
    /// </remarks>
    public int GetMajorVersion(IAssemblySymbol library) =>
        RequestedMajorVersions
            .Where(p => (p.Id + ".").StartsWith(library.Name + ".", StringComparison.OrdinalIgnoreCase))
            .Select(p => p.Major)
            .DefaultIfEmpty(library.Identity.Version.Major)
            .Max();

    /// <summary>The simple names of the assemblies that the project references.</summary>
    public HashSet<string> ReferencedAssemblies => _referencedAssemblies.Value;

    /// <summary>Returns the type with a metadata name, or null if it is missing or ambiguous.</summary>
    public INamedTypeSymbol? GetTypeByMetadataName(string metadataName) =>
        _types.TryGetValue(metadataName, out var cached)
            ? cached
            : _types.GetOrAdd(metadataName, Compilation.GetTypeByMetadataName(metadataName));

    /// <summary>Returns true if the original definition of a type has the specified metadata name.</summary>
    /// <remarks>
    /// The names are compared first, because a type lookup searches every referenced assembly in each compilation.
    /// </remarks>
    public bool IsType(ITypeSymbol? type, string metadataName)
    {
        if (type is null || !metadataName.EndsWith(type.MetadataName, StringComparison.Ordinal))
        {
            return false;
        }

        if (
            GetTypeByMetadataName(metadataName) is { } expectedType
            && SymbolEqualityComparer.Default.Equals(type.OriginalDefinition, expectedType)
        )
        {
            return true;
        }

        return IsSameTypeInOtherProject(type, metadataName);
    }

    /// <summary>Returns true if the program references the library, or an assembly that is named after it.</summary>
    public bool References(Library library) =>
        _isReferenced.GetOrAdd(library, _ => ReferencedAssemblies.Any(library.MatchesPackage));

    /// <summary>Returns the cached instance of a type for this compilation, and creates it on first use.</summary>
    /// <remarks>Nothing is cached if the creation is canceled.</remarks>
    public T GetOrCreate<T>(Func<FactContext, T> create)
        where T : class =>
        (T)(_caches.TryGetValue(typeof(T), out var cached) ? cached : _caches.GetOrAdd(typeof(T), create(_root)));

    /// <summary>Returns the cached semantic model of a file in this compilation or a related one.</summary>
    public SemanticModel GetSemanticModel(SyntaxTree tree) =>
        _models.TryGetValue(tree, out var cached) ? cached : _models.GetOrAdd(tree, Sources.GetSemanticModel(tree));

    /// <summary>Returns a context that shares these caches and binds parameters to the arguments of a call path.</summary>
    public FactContext WithArguments(ArgumentBindings arguments) => new(this, arguments);

    /// <summary>Returns a context that shares these caches and has other configuration values, such as those of a host.</summary>
    public FactContext WithConfiguration(ConfigurationView configuration) =>
        new(this, Arguments) { Configuration = configuration };

    /// <summary>Compares a type by name only, because another project may reference a different version of its library.</summary>
    internal bool IsSameTypeInOtherProject(ITypeSymbol type, string metadataName) =>
        Sources.AnalyzedCompilations.Count + Sources.OtherCompilations.Count > 1
        && metadataName.EndsWith(type.MetadataName, StringComparison.Ordinal)
        && type.HasFullName(metadataName.Split('`')[0]);

    /// <summary>The number of files whose semantic model was requested. Tests use it to check the cost of a search.</summary>
    public int SemanticModelCount => _models.Count;
}

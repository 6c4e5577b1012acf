namespace Spof.Libraries;

/// <summary>
/// An immutable set of library models. They are indexed by member name, so that only calls with a matching name need semantic
/// analysis. If several models describe one member, the earlier one wins.
/// </summary>
internal sealed class LibraryModels
{
    private const string ResourcePrefix = "Models/";
    private const int MaxProductNameWords = 3;

    private readonly Dictionary<string, ClientApi[]> _methods;
    private readonly Dictionary<string, ClientApi[]> _constructors;
    private readonly Dictionary<string, ClientApi[]> _properties;
    private readonly ServerCalls[] _degradingCalls;
    private readonly ServerCalls[] _errorResultCalls;
    private readonly string[] _contextCalls;
    private readonly string[] _localPackages;
    private readonly HashSet<string?> _localServices;
    private readonly Library[] _allLibraries;
    private readonly ILookup<VolatileStoreKind, CodePattern> _storeReplacements;

    private LibraryModels(Library[] custom, IEnumerable<Library> builtIn)
    {
        Custom = custom;
        _allLibraries = [.. custom, .. builtIn];
        Libraries = Array.FindAll(_allLibraries, library => !library.HasOnlyVolatileStores);
        _localPackages = [.. Libraries.SelectMany(library => library.LocalPackages)];
        _localServices =
        [
            .. Libraries
                .Where(library => library is { Server: null, LocalPackages.Length: > 0 })
                .SelectMany(library => library.Services),
        ];
        VolatileStores = [.. _allLibraries.SelectMany(library => library.VolatileStores)];
        _storeReplacements = VolatileStores
            .SelectMany(store => store.ReplacedBy, (store, pattern) => (store.Kind, Pattern: pattern))
            .ToLookup(pair => pair.Kind, pair => pair.Pattern);
        ClientApi[] apis = [.. Libraries.SelectMany(library => library.Apis)];
        ClientApi[] clients = Array.FindAll(apis, api => api.CreatesConnection);
        _methods = IndexByName(apis.Where(api => api.Form is ApiMemberKind.InstanceMethod or ApiMemberKind.StaticMethod));
        _constructors = IndexByName(apis.Where(api => api.Form == ApiMemberKind.Constructor));
        _properties = IndexByName(apis.Where(api => api.Form == ApiMemberKind.Property));
        ConnectingMethods = [.. clients.Where(api => api.Form != ApiMemberKind.Constructor).Select(api => api.Name)];
        ConnectingTypes = [.. clients.Where(api => api.Form == ApiMemberKind.Constructor).Select(api => api.Name)];
        DbContextProviderMethods =
        [
            .. clients.Where(api => api.ReceiverTypeNames.Contains("DbContextOptionsBuilder")).Select(api => api.Name),
        ];
        DatabaseClientTypes =
        [
            .. clients
                .Where(api => api is { Form: ApiMemberKind.Constructor, Server.Kind: ServerKind.Database })
                .Select(api => api.Name),
        ];
        AddressProperties =
        [
            .. clients.Where(api => api.Form == ApiMemberKind.Constructor).SelectMany(api => api.Address.Properties),
        ];
        IntegrationsByEnrichMethod = IndexEnrichMethods(clients);
        IntegrationHealthChecks =
        [
            .. clients.Where(api => api.SettingsSection is not null).Select(api => api.Name).Distinct(),
            .. IntegrationsByEnrichMethod.Keys.Where(name => IntegrationsByEnrichMethod[name].SettingsSection is not null),
        ];
        HealthChecks = IndexByMethod(Libraries, library => library.HealthChecks, library => library.Server!);
        ImplicitHealthChecks = IndexByMethod(
            Libraries.Select(library => library.ImplicitHealthCheck).OfType<ImplicitHealthCheck>(),
            check => check.Methods,
            check => check
        );
        ConnectCalls = IndexConnectCalls();
        SharedConnections = IndexByMethod(
            Libraries.SelectMany(library => library.SharedConnections),
            shared => shared.Methods,
            shared => shared
        );
        EntryPoints = [.. Libraries.SelectMany(library => library.EntryPoints)];
        Abstractions = [.. Libraries.SelectMany(library => library.Abstractions)];
        LibrariesBySharingType = Libraries
            .SelectMany(
                library => library.SharedConnections.SelectMany(shared => shared.Types),
                (library, type) => (type, library)
            )
            .ToLookup(pair => pair.type, pair => pair.library);
        AsyncOnlyServices = [.. Libraries.Where(library => library.IsAsyncOnly).SelectMany(library => library.Services)];
        HttpHandlers = IndexByMethod(Libraries, library => library.HttpHandlerMethods, library => library);
        Mediators = [.. Libraries.Select(library => library.Mediator).OfType<MediatorModel>()];
        _degradingCalls = [.. Libraries.Select(library => library.RemoteCalls?.DegradingCalls).OfType<ServerCalls>()];
        _errorResultCalls = [.. Libraries.Select(library => library.ErrorResultCalls).OfType<ServerCalls>()];
        _contextCalls = [.. Libraries.SelectMany(library => library.ContextCalls)];
    }

    /// <summary>The models in the <c>Models</c> folder, which are embedded in this assembly.</summary>
    public static LibraryModels BuiltIn { get; } = new([], ReadBuiltIn());

    /// <summary>A set without models.</summary>
    public static LibraryModels Empty { get; } = new([], []);

    /// <summary>The models that describe calls: those of users and packages, then the built-in ones.</summary>
    public IReadOnlyList<Library> Libraries { get; }

    /// <summary>The models of users and packages.</summary>
    public IReadOnlyList<Library> Custom { get; }

    /// <summary>The consumers, jobs and background workers that the libraries invoke.</summary>
    public IReadOnlyList<EntryPointModel> EntryPoints { get; }

    /// <summary>The stores that are lost with their process, in the order of precedence.</summary>
    public IReadOnlyList<VolatileStore> VolatileStores { get; }

    /// <summary>The interfaces through which code calls the clients of several libraries.</summary>
    public IReadOnlyList<AbstractionModel> Abstractions { get; }

    /// <summary>The library of each type that uses the connection of another library, by the simple name of the type.</summary>
    public ILookup<string, Library> LibrariesBySharingType { get; }

    /// <summary>Simple names of the services whose synchronous methods make no remote call.</summary>
    public HashSet<string> AsyncOnlyServices { get; }

    /// <summary>Maps the name of each method that adds a message handler to the library whose server the handler calls.</summary>
    public IReadOnlyDictionary<string, Library> HttpHandlers { get; }

    /// <summary>The in-process mediators.</summary>
    public IReadOnlyList<MediatorModel> Mediators { get; }

    /// <summary>Names of the methods that create a connection or set an address.</summary>
    public IReadOnlyCollection<string> MethodNames => _methods.Keys;

    /// <summary>Simple names of the types whose constructors create a connection or take an address.</summary>
    public IReadOnlyCollection<string> TypeNames => _constructors.Keys;

    /// <summary>Names of the properties that set an address.</summary>
    public IReadOnlyCollection<string> PropertyNames => _properties.Keys;

    /// <summary>Names of the methods that create a connection.</summary>
    public HashSet<string> ConnectingMethods { get; }

    /// <summary>Simple names of the types whose constructors create a connection.</summary>
    public HashSet<string> ConnectingTypes { get; }

    /// <summary>The methods that connect an Entity Framework Core context to a database server.</summary>
    public HashSet<string> DbContextProviderMethods { get; }

    /// <summary>The simple names of the types whose constructors take the address of a database server.</summary>
    public HashSet<string> DatabaseClientTypes { get; }

    /// <summary>Names of the properties that hold the address of a constructed client.</summary>
    public HashSet<string> AddressProperties { get; }

    /// <summary>
    /// Maps each Aspire <c>Enrich…DbContext</c> method to the <c>Add…DbContext</c> integration whose features it adds.
    /// </summary>
    public IReadOnlyDictionary<string, ClientApi> IntegrationsByEnrichMethod { get; }

    /// <summary>Maps the name of each method that adds a health check to the server that it checks.</summary>
    public IReadOnlyDictionary<string, Server> HealthChecks { get; }

    /// <summary>Maps the name of each bus registration method to the broker health check that it adds implicitly.</summary>
    public IReadOnlyDictionary<string, ImplicitHealthCheck> ImplicitHealthChecks { get; }

    /// <summary>Names of the Aspire client integration methods that add an untagged health check for their server.</summary>
    public string[] IntegrationHealthChecks { get; }

    /// <summary>Maps the name of each registration method to the connection that it shares with a library.</summary>
    public IReadOnlyDictionary<string, SharedConnection> SharedConnections { get; }

    /// <summary>The methods that connect immediately, by method name.</summary>
    public ILookup<string, ConnectCall> ConnectCalls { get; }

    /// <summary>
    /// Returns these models with additional ones that take precedence. A definition that is already present is skipped.
    /// </summary>
    public LibraryModels WithAdditionalLibraries(IEnumerable<Library> libraries)
    {
        var definitions = new HashSet<string>(Custom.Select(library => library.Definition), StringComparer.Ordinal);
        Library[] added = [.. libraries.Where(library => definitions.Add(library.Definition))];
        return added.Length == 0 ? this : new LibraryModels([.. added, .. Custom], BuiltIn._allLibraries);
    }

    public IEnumerable<VolatileStore> GetVolatileStores(VolatileStoreKind kind) =>
        VolatileStores.Where(store => store.Kind == kind);

    /// <summary>Returns the names of the methods, types or properties at which stores of a kind are reported.</summary>
    public IEnumerable<string> GetStoreTriggerNames(VolatileStoreKind kind, CodePatternKind form) =>
        GetVolatileStores(kind)
            .SelectMany(store => store.Triggers)
            .Where(pattern => pattern.Kind == form)
            .SelectMany(pattern => pattern.Names);

    /// <summary>Returns the names of the methods that a file calls to replace the default store of a kind.</summary>
    public IEnumerable<string> FindStoreReplacements(VolatileStoreKind kind, SyntaxNameIndex file) =>
        file.FindCallNames([.. _storeReplacements[kind].SelectMany(pattern => pattern.Names)])
            .Where(name => _storeReplacements[kind].Any(pattern => pattern.MatchesName(name)));

    /// <summary>Returns the models of all methods with this name, on any type.</summary>
    public ClientApi[] GetMethodModels(string name) => _methods.TryGetValue(name, out var apis) ? apis : [];

    /// <summary>Returns the models of the constructors of all types with this simple name.</summary>
    public ClientApi[] GetConstructorModels(string type) => _constructors.TryGetValue(type, out var apis) ? apis : [];

    /// <summary>Returns the models of all properties with this name, on any type.</summary>
    public ClientApi[] GetPropertyModels(string name) => _properties.TryGetValue(name, out var apis) ? apis : [];

    /// <summary>Returns the model of a method or constructor that creates a connection, or null for any other.</summary>
    public ClientApi? FindConnectionApi(IMethodSymbol method)
    {
        var isConstructor = method.MethodKind == MethodKind.Constructor;
        foreach (var api in isConstructor ? GetConstructorModels(method.ContainingType.Name) : GetMethodModels(method.Name))
        {
            if (api.CreatesConnection && api.Matches(method))
            {
                return api;
            }
        }

        return null;
    }

    /// <summary>Returns the calls that require the database when they are made on a context type with this simple name.</summary>
    public ServerCalls GetDbContextCalls(string type) => new([new MemberGroup([type], _contextCalls)], []);

    /// <summary>Returns the simple names of the types through which code uses a connection.</summary>
    /// <param name="server">The server of the connection.</param>
    /// <param name="member">
    /// The simple name of the method or type that creates the connection. If no model has this name, all libraries of the server
    /// are used.
    /// </param>
    public IReadOnlyCollection<string> GetClientTypeNames(Server server, string member)
    {
        ClientApi[] apis = [.. GetMethodModels(member).Concat(GetConstructorModels(member)).Where(api => api.Server == server)];
        Library[] libraries =
            apis.Length > 0
                ? [.. apis.Select(api => api.Library).Distinct()]
                : [.. Libraries.Where(library => library.Server == server)];
        var serviceAndReceiverTypes = libraries.SelectMany(library =>
            library.Services.Concat(library.RemoteCalls?.ReceiverTypeNames ?? [])
        );
        var constructed = libraries
            .SelectMany(library => library.Apis)
            .Where(api => api is { Form: ApiMemberKind.Constructor, CreatesConnection: true })
            .Select(api => api.Name);
        var factories = apis.Where(api => api.Form == ApiMemberKind.StaticMethod).Select(api => api.ReceiverTypeNames[0]);
        var derived = libraries.SelectMany(library => library.DerivedClients);
        return [.. serviceAndReceiverTypes.Concat(constructed).Concat(factories).Concat(derived).Distinct()];
    }

    /// <summary>
    /// Returns the server that whole words of a type or method name identify, as in <c>IOrderSnsPublisher</c>. The longest
    /// product name wins. Returns null if there is none.
    /// </summary>
    public Server? FindServerNamedIn(string name)
    {
        var hasInterfacePrefix = name is ['I', >= 'A' and <= 'Z', ..];
        var words = NameTokenizer.SplitIntoWords(hasInterfacePrefix ? name.Substring(1) : name);
        var phrases = words
            .SelectMany((_, start) => Enumerable.Range(1, MaxProductNameWords).Select(count => words.Skip(start).Take(count)))
            .Select(phrase => string.Concat(phrase))
            .ToList();
        var matches =
            from library in Libraries
            from product in library.ProductNames
            where phrases.Contains(product, StringComparer.OrdinalIgnoreCase)
            orderby product.Length descending
            select library.Server;
        return matches.FirstOrDefault();
    }

    /// <summary>Returns true if a model specifies that a package makes no remote call on which a request depends.</summary>
    public bool IsLocalPackage(string id) =>
        Array.Exists(_localPackages, local =>
            id.StartsWith(local, StringComparison.OrdinalIgnoreCase) && (id.Length == local.Length || id[local.Length] == '.')
        );

    /// <summary>Returns true if a model of local packages lists a service type of this simple name.</summary>
    public bool IsLocalService(string? type) => _localServices.Contains(type);

    /// <summary>Returns true if a call on a type with this simple name still succeeds without its server, only slower.</summary>
    public bool IsDegradingCall(string type, string method) => ContainsCall(_degradingCalls, type, method);

    /// <summary>
    /// Returns true if a call on a type with this simple name reports an outage in its result instead of throwing.
    /// </summary>
    public bool ReturnsFailure(string type, string method) => ContainsCall(_errorResultCalls, type, method);

    private static bool ContainsCall(ServerCalls[] callSets, string type, string method)
    {
        foreach (var calls in callSets)
        {
            if (calls.Contains(type, method))
            {
                return true;
            }
        }

        return false;
    }

    private static List<Library> ReadBuiltIn()
    {
        var assembly = typeof(LibraryModels).Assembly;
        var names = Array.FindAll(assembly.GetManifestResourceNames(), name =>
            name.StartsWith(ResourcePrefix, StringComparison.Ordinal)
        );
        Array.Sort(names, StringComparer.Ordinal);
        var libraries = new List<Library>();
        var errors = new List<JsonError>();
        foreach (var name in names)
        {
            using var reader = new StreamReader(assembly.GetManifestResourceStream(name));
            var text = reader.ReadToEnd();
            if (CatalogFormat.Parse(text, errors) is { } root)
            {
                libraries.AddRange(LibraryReader.Read(root, text, errors));
            }

            if (errors is [var error, ..])
            {
                throw new InvalidOperationException($"{name}({error.Position.Line},{error.Position.Column}): {error.Reason}.");
            }
        }

        return libraries;
    }

    private static Dictionary<string, ClientApi[]> IndexByName(IEnumerable<ClientApi> apis) =>
        apis.GroupBy(api => api.Name, StringComparer.Ordinal).ToDictionary(g => g.Key, g => g.ToArray(), StringComparer.Ordinal);

    private static Dictionary<string, ClientApi> IndexEnrichMethods(ClientApi[] clients)
    {
        return clients
            .Where(AddsDbContextByName)
            .GroupBy(api => "Enrich" + api.Name.Substring("Add".Length), StringComparer.Ordinal)
            .ToDictionary(g => g.Key, g => g.First(), StringComparer.Ordinal);

        static bool AddsDbContextByName(ClientApi api) =>
            api.TakesConnectionOrServiceName
            && api.Name.StartsWith("Add", StringComparison.Ordinal)
            && api.Name.EndsWith("DbContext", StringComparison.Ordinal);
    }

    private static Dictionary<string, TValue> IndexByMethod<TModel, TValue>(
        IEnumerable<TModel> models,
        Func<TModel, string[]> getMethods,
        Func<TModel, TValue> getValue
    )
    {
        var index = new Dictionary<string, TValue>(StringComparer.Ordinal);
        foreach (var model in models)
        {
            foreach (var method in getMethods(model))
            {
                if (!index.ContainsKey(method))
                {
                    index.Add(method, getValue(model));
                }
            }
        }

        return index;
    }

    private ILookup<string, ConnectCall> IndexConnectCalls()
    {
        var calls = new List<ConnectCall>();
        foreach (var library in Libraries)
        {
            foreach (var group in library.ConnectMethods)
            {
                var groupCalls = group.Types.SelectMany(type =>
                    group.Names.Select(name => new ConnectCall(type, name, library.Server!))
                );
                calls.AddRange(groupCalls);
            }
        }

        return calls.ToLookup(call => call.Method, StringComparer.Ordinal);
    }
}

/// <summary>A method that connects to its server immediately.</summary>
/// <param name="Type">The full name of its declaring type, or of a base type or interface.</param>
/// <param name="Method">The method name.</param>
/// <param name="Server">The server that it connects to.</param>
internal sealed record ConnectCall(string Type, string Method, Server Server);

using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Libraries;
using Spof.Shared;
using SpofAnalyzers.Code;
using SpofAnalyzers.Interpreter;
using Setting = SpofAnalyzers.Interpreter.Setting;

namespace Spof.Code.Interpreter;

/// <summary>
/// Matches the calls that the interpreter evaluates to the clients and connections that fact extraction (the earlier search by
/// name) found. The facts record where clients are created and their kind. The interpreter adds which client a call uses, the
/// settings that select it, and addresses that depend on the caller.
/// </summary>
internal sealed class DependencyTable
{
    public const string AmbiguousConnectionReason = "the code may use any of several connections";

    private readonly ILookup<(SyntaxTree?, int), RemoteDependency> _byCreation;
    private readonly ILookup<(SyntaxTree?, int), (RemoteDependency Dependency, int End)> _byCall;
    private readonly HashSet<SyntaxTree?> _filesWithCalls;
    private readonly ILookup<string, RemoteDependency> _byType;
    private readonly Dictionary<string, (ClosedType Target, ClientConnection? Fallback)> _aliases = new(StringComparer.Ordinal);
    private readonly Dictionary<(ClosedType, Value?), ClientConnection?> _typeConnections = [];
    private readonly Dictionary<string, RemoteDependency> _added = new(StringComparer.Ordinal);
    private readonly Dictionary<ClientConnection, IReadOnlyList<DependencyTarget>> _targets = [];
    private readonly List<ClientConnection> _created = [];
    private readonly HashSet<RemoteDependency> _superseded = [];
    private readonly string _idPrefix;

    /// <summary>Indexes the dependencies by the location of their creation, by their calls and by their type names.</summary>
    /// <param name="dependencies">The dependencies that fact extraction found.</param>
    /// <param name="models">The library models.</param>
    /// <param name="idPrefix">The ID prefix for dependencies that only the interpreter finds.</param>
    public DependencyTable(IReadOnlyList<RemoteDependency> dependencies, LibraryModels models, string idPrefix = "")
    {
        ExtractedDependencies = dependencies;
        Models = models;
        _idPrefix = idPrefix;
        _byCreation = dependencies.ToLookup(dependency =>
            (dependency.CreatedAt.SourceTree, dependency.CreatedAt.SourceSpan.Start)
        );
        _byCall = dependencies
            .SelectMany(dependency => dependency.Calls, (dependency, call) => (dependency, call))
            .ToLookup(
                pair => (pair.call.SourceTree, pair.call.SourceSpan.Start),
                pair => (pair.dependency, pair.call.SourceSpan.End)
            );
        _filesWithCalls = [.. _byCall.Select(calls => calls.Key.Item1)];
        _byType = dependencies
            .SelectMany(dependency => dependency.TypeNames, (dependency, name) => (dependency, name))
            .ToLookup(pair => pair.name, pair => pair.dependency, StringComparer.Ordinal);
    }

    public IReadOnlyList<RemoteDependency> ExtractedDependencies { get; }

    public LibraryModels Models { get; }

    /// <summary>The dependencies that the interpreter found in addition to <see cref="ExtractedDependencies"/>.</summary>
    public IEnumerable<RemoteDependency> AddedDependencies => _added.Values;

    /// <summary>The dependencies without an address whose calls were attributed to another client of the same server.</summary>
    public IEnumerable<RemoteDependency> SupersededDependencies => _superseded;

    /// <summary>Finds the database of a <c>DbContext</c> that no registration gives an address.</summary>
    public DbContextIntrinsics? Contexts { get; set; }

    /// <summary>The name of each <c>DbContext</c> that uses the connections of another client, by the ID of that dependency.</summary>
    public ILookup<string, string> ContextsByDependencyId =>
        (
            from pair in _targets
            where pair.Key is { IsDbContext: true, ServiceType.IsSource: true }
            from target in pair.Value
            where !target.Dependency.IsDbContext && target.ChoiceReason is null
            select (target.Dependency.Id, pair.Key.ServiceType!.Name)
        )
            .Distinct()
            .ToLookup(pair => pair.Id, pair => pair.Name);

    /// <summary>Returns the dependencies whose client a call creates or registers.</summary>
    public IReadOnlyList<RemoteDependency> FindCreatedBy(EvaluatedCall call)
    {
        var position = (call.Syntax.SyntaxTree, call.NameSyntax.SpanStart);
        if (call.Kind is not (CallKind.Method or CallKind.Construction) || !_byCreation.Contains(position))
        {
            return Array.Empty<RemoteDependency>();
        }

        // One line of a generic helper registers another client for each type argument.
        var all = _byCreation[position].ToList();
        var typeName = call.TypeArguments.FirstOrDefault()?.Name;
        return all.FindAll(dependency => dependency.TypeNames.Contains(typeName)) is [_, ..] own ? own : all;
    }

    /// <summary>Returns the dependencies to which fact extraction attributed the call.</summary>
    public IReadOnlyList<RemoteDependency> FindCalledBy(SyntaxNode site)
    {
        if (
            site is not (InvocationExpressionSyntax or MemberAccessExpressionSyntax)
            || !_filesWithCalls.Contains(site.SyntaxTree)
        )
        {
            return Array.Empty<RemoteDependency>();
        }

        // All calls in a fluent chain start at the same position, so the name or the end of the span tells them apart.
        var name = new EvaluatedCall(CallKind.Method, Name: "", site).NameSyntax;
        var byName = name == site ? [] : _byCall[(site.SyntaxTree, name.SpanStart)];
        var bySpan = _byCall[(site.SyntaxTree, site.SpanStart)].Where(call => call.End == site.Span.End);
        return [.. byName.Concat(bySpan).Select(call => call.Dependency).Distinct()];
    }

    /// <summary>Returns the connection for a call that a library model lists as remote, if that library is in source.</summary>
    public ClientConnection? FindModeledSourceConnection(EvaluatedCall call)
    {
        if (call is not { Kind: CallKind.Method, ReceiverType: { IsSource: true } type } || !_byType.Contains(type.Name))
        {
            return null;
        }

        var candidates = _byType[type.Name].Where(dependency => IsRemoteCallInModel(dependency.Library)).ToList();
        return candidates.Count == 0 ? null : new(candidates) { ServiceType = type };

        bool IsRemoteCallInModel(Library? library) =>
            library?.RemoteCalls?.Contains(type.Name, call.Name) == true
            && library.Namespaces.Any(namespaceName =>
                type.Symbol.ToDisplayString().StartsWith(namespaceName + ".", StringComparison.Ordinal)
            );
    }

    /// <summary>Records that the creation of a client was evaluated.</summary>
    public void AddCreation(ClientConnection connection) => _created.Add(connection);

    /// <summary>Returns the connection that a call has created; null if it creates none.</summary>
    public ClientConnection? FindCreation(EvaluatedCall call) => _created.Find(connection => connection.CreationCall == call);

    /// <summary>
    /// Records that the named library types call the same server as the target type. For example, <c>UserManager</c> calls the
    /// database of its <c>DbContext</c>.
    /// </summary>
    /// <param name="typeNames">The simple names of the library types.</param>
    /// <param name="target">The type that has the connection.</param>
    /// <param name="fallback">The connection if the code creates no client of the target type, or null.</param>
    public void AddAlias(IEnumerable<string> typeNames, ClosedType target, ClientConnection? fallback)
    {
        foreach (var name in typeNames)
        {
            _aliases[name] = (target, fallback);
        }

        _typeConnections.Clear();
    }

    /// <summary>Returns the connection of a client of which only the type is known; null if the type is not a client.</summary>
    public ClientConnection? FindByType(ClosedType type, Value? key = null) =>
        _typeConnections.GetOrAdd((type, key), _ => CreateForType(type, key));

    /// <summary>Returns the dependencies that a remote call can reach.</summary>
    public IReadOnlyList<DependencyTarget> GetTargets(RemoteCall call) =>
        call.Connection is { Server.IsWeb: true, TargetResolver: null }
        && call.Connection.Candidates.All(candidate => candidate.Library is null)
            ? GetHttpTargets(call)
            : GetTargets(call.Connection);

    /// <summary>Returns the dependencies of the brokers that the program configures.</summary>
    public IReadOnlyList<DependencyTarget> GetBrokers(Server? server = null) =>
        ChooseTargets(
            [.. ExtractedDependencies.Where(dependency => server is null ? dependency.IsBroker : dependency.Server == server)],
            key: null,
            "the messages may come from any of several brokers"
        );

    /// <summary>Returns a connection to the brokers that the program configures, optionally only those of one product.</summary>
    public ClientConnection ConnectToBrokers(Server? server = null) => new([]) { TargetResolver = () => GetBrokers(server) };

    /// <summary>
    /// Returns the condition under which a dependency is registered; true if no registration of it was evaluated.
    /// </summary>
    public Condition GetRegistrationCondition(RemoteDependency dependency)
    {
        var creations = _created
            .Where(created => created.Candidates.Contains(dependency))
            .Select(created => created.CreationCall!)
            .ToList();
        return creations.Count > 0 && creations.TrueForAll(ClientIntrinsics.IsRegistration)
            ? creations.Aggregate(Condition.False, (any, creation) => any.Or(creation.Condition))
            : Condition.True;
    }

    /// <summary>Returns the dependencies of a connection.</summary>
    public IReadOnlyList<DependencyTarget> GetTargets(ClientConnection connection) =>
        _targets.GetOrAdd(connection, _ =>
            connection.TargetResolver?.Invoke()
            ?? (connection.ServiceType is { } type ? GetTargetsOfType(connection, type) : RefineByAddress(connection))
        );

    /// <summary>Adds a dependency that fact extraction did not find. Returns the existing one if its ID is taken.</summary>
    public RemoteDependency Add(RemoteDependency dependency) => _added.GetOrAdd(dependency.Id, _ => dependency);

    /// <summary>Returns the dependency for a server whose client is created outside the analyzed code.</summary>
    /// <param name="name">The display name of the client.</param>
    /// <param name="server">The kind of server.</param>
    /// <param name="address">The address, which is located at the code that shows the dependency.</param>
    /// <param name="region">The cloud region that the code specifies, or null.</param>
    /// <param name="isContext">True for a <c>DbContext</c> that receives the address itself, so that nothing is inferred.</param>
    public RemoteDependency AddInferred(
        string name,
        Server server,
        AddressFact address,
        string? region = null,
        bool isContext = false
    )
    {
        var dependency = new RemoteDependency(
            $"{_idPrefix}{name}@{region ?? address.Key ?? FindHost(address, server) ?? server.Name}",
            server,
            address.Location
        )
        {
            Address = address,
            Addresses = address.Key is { } key ? [key] : [],
            Region = region,
            IsInferred = !isContext,
            IsDbContext = isContext,
        };
        return Add(dependency);
    }

    /// <summary>Returns the dependencies of an HTTP request that a library sends to a URL without a client.</summary>
    public List<DependencyTarget> AddRequest(Library library, Value? url, SyntaxNode site)
    {
        var undeclared = CreateUndeclared(Server.Http, site);
        var template = undeclared with { Id = undeclared.Id + "Request", Library = library };
        var addresses = AddressValues.Find(url);
        if (addresses.Count == 0)
        {
            return [new(Add(template), Condition.True)];
        }

        return [.. addresses.Select(address => new DependencyTarget(Add(WithAddress(address.Value)), address.Condition))];

        RemoteDependency WithAddress(Value address)
        {
            var fact = AddressValues.ToFact(address, site.GetLocation());
            return (fact.Key ?? FindHost(fact, Server.Http)) is { } name
                ? template with
                {
                    Id = $"{template.Id}@{name}",
                    Address = fact,
                    Addresses = [name],
                }
                : template;
        }
    }

    /// <summary>Returns the dependency for a client that requires a majority of several servers.</summary>
    public RemoteDependency AddMajority(string name, IReadOnlyList<RemoteDependency> servers, Location location)
    {
        var serverNames = servers.Select(server => server.Id.Substring(server.Id.IndexOf('/') + 1));
        return Add(
            new($"{_idPrefix}{name}@{string.Join("+", serverNames)}", servers[0].Server, location) { MajorityOf = servers }
        );
    }

    /// <summary>Returns the dependencies that are not a <c>DbContext</c> and that match a filter.</summary>
    public IReadOnlyList<DependencyTarget> FindClients(Func<RemoteDependency, bool> filter) =>
        ChooseTargets(
            [.. ExtractedDependencies.Where(dependency => !dependency.IsDbContext && filter(dependency))],
            key: null,
            AmbiguousConnectionReason
        );

    private static string? FindHost(AddressFact address, Server server) =>
        AddressValues.GetHosts(new Constant(address.Text), server).FirstOrDefault();

    private static string DescribeAddress(RemoteDependency dependency) =>
        dependency.Addresses.Count == 0
            ? dependency.Id
            : $"{dependency.Server} {string.Join(" ", dependency.Addresses)}".ToLowerInvariant();

    /// <summary>
    /// Adds conditions so that only one of several different addresses applies at a time, unless the existing conditions already
    /// exclude each other.
    /// </summary>
    public static List<DependencyTarget> MakeMutuallyExclusive(List<DependencyTarget> targets, string reason)
    {
        var groups = targets.GroupBy(target => DescribeAddress(target.Dependency)).ToList();
        if (groups.Count == 1)
        {
            // Code that uses a client must have one, so assume that any branch around its only registration is taken.
            return targets.ConvertAll(target => target with { Condition = target.Condition.GetPossibleSettings() });
        }

        var conditions = groups.ConvertAll(group => group.Aggregate(Condition.False, (any, target) => any.Or(target.Condition)));
        var overlaps = conditions
            .Where((condition, index) => conditions.Take(index).Any(other => !other.And(condition).IsFalse))
            .Any();
        if (!overlaps)
        {
            return targets;
        }

        // Conditions forget on their way to an entry point that their choices exclude each other.
        if (targets.Select(target => target.Dependency.Server.Kind).Distinct().ToList() is [not ServerKind.Service])
        {
            return targets.ConvertAll(target => target with { ChoiceReason = reason });
        }

        var choices = Condition.CreateChoice(string.Join("|", groups.Select(group => group.Key)), groups.Count, reason);
        return
        [
            .. groups.SelectMany(
                (group, index) => group.Select(target => target with { Condition = target.Condition.And(choices[index]) })
            ),
        ];
    }

    private static IEnumerable<ClosedType> GetConfiguredTypes(ClientConnection created) =>
        created.CreationCall!.GetChain().SelectMany(call => call.TypeArguments);

    private static Value? GetServiceKey(ClientConnection created) =>
        created.CreationCall!.Name.Contains("Keyed") ? created.CreationCall[0] : created.FactoryName;

    private ClientConnection? CreateForType(ClosedType type, Value? key)
    {
        // For a source class, only base classes count: an interface can have the same name as another library's client.
        var related = type.IsSource
            ? type.Supertypes.Where(supertype => supertype == type || !supertype.IsInterface)
            : type.Supertypes;

        // A client type keeps its own server, even if it extends an alias. For example, IBus bypasses the outbox of IPublishEndpoint.
        var aliasCandidates = !type.IsSource && _byType.Contains(type.Name) ? [type] : related;
        var aliased = aliasCandidates.FirstOrDefault(supertype => !supertype.IsSource && _aliases.ContainsKey(supertype.Name));
        if (aliased is not null && _aliases[aliased.Name] is var (target, fallback) && target != type)
        {
            return FindByType(target) ?? fallback;
        }

        var isDbContext = type.FindLibraryType("DbContext") is not null;
        List<RemoteDependency> candidates =
        [
            .. related
                .SelectMany(supertype =>
                    _byType[supertype.Name].Where(dependency => !(supertype.IsSource && dependency.HasLibraryTypes))
                )
                .Distinct(),
        ];
        if (candidates.Count == 0 && !type.IsSource && (isDbContext || type.Name is "DbSet" or "DatabaseFacade"))
        {
            candidates.AddRange(ExtractedDependencies.Where(dependency => dependency.IsDbContext));
        }

        if (type.Name == "HttpClient" && !type.IsSource)
        {
            return new([]) { ServiceType = type, Server = Server.Http };
        }

        return candidates.Count > 0 || isDbContext ? new(candidates) { ServiceType = type, ServiceKey = key } : null;
    }

    private List<DependencyTarget> GetTargetsOfType(ClientConnection connection, ClosedType type)
    {
        // The registration of a DbContext names its class, even if a generic helper registers it.
        var configured = _created.FindAll(created =>
            type.IsSource && GetConfiguredTypes(created).Any(owner => owner.IsSource && owner.IsSubtypeOf(type))
        );
        if (configured.Count > 0)
        {
            var targets = configured.SelectMany(GetConditionalTargets).ToList();
            return MakeMutuallyExclusive(
                connection.IsDbContext ? MergeUnknownAddresses(targets) : targets,
                AmbiguousConnectionReason
            );
        }

        var candidates = connection.Candidates;
        if (candidates.Count == 0 && connection.IsDbContext && Contexts?.HasOwnConnection(type) != true)
        {
            // A framework registers the context, for example through options that apply to all contexts.
            candidates =
            [
                .. ExtractedDependencies.Where(dependency => dependency.IsDbContext && !IsRegisteredForSourceType(dependency)),
            ];
        }

        var hasAddress = candidates.Any(candidate => candidate.Addresses.Count > 0 || IsCreated(candidate));
        if (connection.IsDbContext && !hasAddress && Contexts?.FindTargets(type) is [_, ..] resolved)
        {
            _superseded.UnionWith(candidates);
            return [.. resolved];
        }

        return ChooseTargets(candidates, connection.ServiceKey, AmbiguousConnectionReason);

        bool IsCreated(RemoteDependency dependency) => _created.Exists(created => created.Candidates.Contains(dependency));

        bool IsRegisteredForSourceType(RemoteDependency dependency) =>
            _created.Exists(created =>
                created.Candidates.Contains(dependency) && GetConfiguredTypes(created).Any(owner => owner.IsSource)
            );
    }

    /// <summary>
    /// Treats the registrations of one <c>DbContext</c> as one database, unless their products, known addresses or settings
    /// tell them apart. Code often registers a context again for a factory or for a shared transaction.
    /// </summary>
    private List<DependencyTarget> MergeUnknownAddresses(List<DependencyTarget> targets) =>
        targets.ConvertAll(target =>
        {
            if (target.Dependency.Addresses.Count > 0)
            {
                return target;
            }

            var rivals = targets
                .Where(other => other.Dependency.Server == target.Dependency.Server)
                .Where(other => other == target || !other.Condition.And(target.Condition).IsFalse)
                .Select(other => other.Dependency)
                .ToList();
            var known = rivals.FindAll(rival => rival.Addresses.Count > 0);
            if (known.Select(DescribeAddress).Distinct().Count() > 1)
            {
                return target;
            }

            _superseded.Add(target.Dependency);
            return target with { Dependency = known.FirstOrDefault() ?? rivals[0] };
        });

    /// <summary>
    /// Selects among candidate dependencies. Prefers those whose creation was evaluated, among those the ones with the requested
    /// service key, and among those the ones that startup code registers.
    /// </summary>
    private List<DependencyTarget> ChooseTargets(IReadOnlyList<RemoteDependency> candidates, Value? key, string reason)
    {
        var created = _created.FindAll(connection => connection.Candidates.Any(candidates.Contains));
        created = KeepPreferredIfAny(created, connection => Equals(GetServiceKey(connection), key));
        created = KeepPreferredIfAny(created, connection => ClientIntrinsics.IsRegistration(connection.CreationCall!));
        var targets =
            created.Count > 0
                ? created.SelectMany(GetConditionalTargets)
                : candidates.Select(candidate => new DependencyTarget(candidate, Condition.True));
        return MakeMutuallyExclusive([.. targets.Distinct()], reason);

        static List<ClientConnection> KeepPreferredIfAny(List<ClientConnection> all, Predicate<ClientConnection> isPreferred) =>
            all.Exists(isPreferred) ? all.FindAll(isPreferred) : all;
    }

    private IEnumerable<DependencyTarget> GetConditionalTargets(ClientConnection created) =>
        GetTargets(created).Select(target => target with { Condition = target.Condition.And(created.CreationCall!.Condition) });

    private List<DependencyTarget> RefineByAddress(ClientConnection connection)
    {
        var addresses = AddressValues.Find(connection.Address);
        if (addresses.Count == 0)
        {
            return [.. connection.Candidates.Take(1).Select(candidate => new DependencyTarget(candidate, Condition.True))];
        }

        var site = connection.CreationCall?.NameSyntax;
        var known = addresses
            .Select(address => new DependencyTarget(
                RefineByAddress(connection.Candidates, address.Value, connection.Server!, site),
                address.Condition
            ))
            .ToList();
        return AddressValues.GetUnknownCondition(connection.Address) is { IsFalse: false } whenComputed
            ? [.. known, new(AddWithComputedAddress(known[0].Dependency), whenComputed)]
            : known;
    }

    /// <summary>Adds a copy of a client for the branches that compute its address, which may be that of any server.</summary>
    private RemoteDependency AddWithComputedAddress(RemoteDependency client)
    {
        var template = client.RefinedFrom ?? client;
        var copy = template with
        {
            Id = $"{template.Id}@computed",
            RefinedFrom = template,
            Addresses = [],
            Address = AddressFact.CreateUnknown("the code computes the address", template.CreatedAt),
        };
        return Add(copy);
    }

    /// <summary>Keeps a request from losing its server in a branch that computes the URL.</summary>
    private List<DependencyTarget> GetTargetsOfUnknownUrl(Value? url, RemoteCall call) =>
        AddressValues.GetUnknownCondition(url) is { IsFalse: false } condition
            ? [new(Add(CreateUndeclared(call.Connection.Server!, call.Site)), condition)]
            : [];

    /// <summary>
    /// Returns the candidate that has the address, or else a copy of the first candidate with that address. A constant counts as
    /// the default of that candidate's address, unless <paramref name="isAnotherServer"/> is set.
    /// </summary>
    private RemoteDependency RefineByAddress(
        IReadOnlyList<RemoteDependency> candidates,
        Value address,
        Server server,
        SyntaxNode? site,
        bool isAnotherServer = false
    )
    {
        if (candidates.FirstOrDefault(candidate => AddressValues.IsAddressOfDependency(candidate, address)) is { } match)
        {
            return match;
        }

        var template = candidates.Count > 0 ? candidates[0] : null;
        string[] names = address is Setting setting ? [setting.Key] : [.. AddressValues.GetHosts(address, server)];
        var isDefault = address is not Setting && !isAnotherServer && template?.Addresses.Count > 0;
        if (template is not null && (names.Length == 0 || isDefault))
        {
            return template;
        }

        var source = template ?? CreateUndeclared(server, site!);
        if (names.Length == 0)
        {
            return Add(source with { RefinedFrom = template, Addresses = names });
        }

        var refined = source with
        {
            Id = $"{source.Id}@{string.Join(",", names)}",
            RefinedFrom = template,
            Addresses = names,
            Address = AddressValues.ToFact(address, site?.GetLocation() ?? source.CreatedAt),
        };
        return Add(refined);
    }

    private RemoteDependency CreateUndeclared(Server server, SyntaxNode site)
    {
        var owner = site.FirstAncestorOrSelf<TypeDeclarationSyntax>()?.Identifier.ValueText ?? "Program";
        return new($"{_idPrefix}{owner}@{server.Name}", server, site.GetLocation())
        {
            Address = AddressFact.CreateUnknown("neither the call nor its client specifies an address", site.GetLocation()),
        };
    }

    private List<DependencyTarget> GetHttpTargets(RemoteCall call)
    {
        var connection = call.Connection;
        var attributedDependencies = FindCalledBy(call.Site);
        var baseAddresses = AddressValues.Find(connection.Address);
        var hasBaseAddress = baseAddresses.Count > 0 || connection.Candidates.Any(candidate => candidate.Addresses.Count > 0);

        var absoluteUrls = AddressValues.Find(call.Url).Where(url => IsAbsolute(url.Value)).ToList();
        if (absoluteUrls.Count > 0)
        {
            IReadOnlyList<RemoteDependency> candidates = [.. attributedDependencies, .. connection.Candidates];
            var urlTargets = absoluteUrls.Select(url => new DependencyTarget(
                RefineByAddress(candidates, url.Value, connection.Server!, call.Site, OverridesBaseAddress(url.Value)),
                url.Condition
            ));
            return [.. urlTargets, .. GetTargetsOfUnknownUrl(call.Url, call)];
        }

        if (connection.ServiceType is null && baseAddresses.Count > 0)
        {
            IReadOnlyList<RemoteDependency> candidates = [.. connection.Candidates, .. attributedDependencies];
            var baseAddressTargets = baseAddresses.Select(address => new DependencyTarget(
                RefineByAddress(candidates, address.Value, connection.Server!, connection.CreationCall?.NameSyntax ?? call.Site),
                address.Condition
            ));
            return
            [
                .. baseAddressTargets.SelectMany(target => ExpandHedgedHosts(target, attributedDependencies)),
                .. GetTargetsOfUnknownUrl(connection.Address, call),
            ];
        }

        var confirmedCandidates = attributedDependencies.Intersect(connection.Candidates).ToList();
        if (confirmedCandidates.Count > 0 || (attributedDependencies.Count > 0 && !hasBaseAddress))
        {
            var targets = (confirmedCandidates.Count > 0 ? confirmedCandidates : attributedDependencies)
                .Select(dependency => new DependencyTarget(dependency, Condition.True))
                .ToList();
            return targets.TrueForAll(target => IsSameClient(target.Dependency, targets[0].Dependency))
                ? targets
                : MakeMutuallyExclusive(targets, AmbiguousConnectionReason);
        }

        return connection.Candidates.Count > 0
            ? [.. GetTargets(connection)]
            : [new(Add(CreateUndeclared(connection.Server!, call.Site)), Condition.True)];

        // A setting at the start of a URL may hold a relative path. It counts as absolute only if the client has no base
        // address, or if fact extraction found the setting to be the address of this call.
        bool IsAbsolute(Value url) =>
            url.AsString?.Contains("://")
            ?? (
                !hasBaseAddress || attributedDependencies.Any(dependency => AddressValues.IsAddressOfDependency(dependency, url))
            );

        // A constant beside a setting is the default of that setting.
        bool OverridesBaseAddress(Value url) =>
            baseAddresses.Count > 0
            && !absoluteUrls.Exists(other => other.Value is Setting)
            && !baseAddresses.Any(address => GetHosts(address.Value).Intersect(GetHosts(url)).Any());

        IEnumerable<string> GetHosts(Value address) => AddressValues.GetHosts(address, connection.Server!);
    }

    /// <summary>One line of a generic helper can create several clients.</summary>
    private static bool IsSameClient(RemoteDependency one, RemoteDependency other) =>
        one.CreatedAt == other.CreatedAt && one.TypeNames.SequenceEqual(other.TypeNames);

    /// <summary>Returns one target per host if a hedging handler sends the call to several hosts.</summary>
    private static IEnumerable<DependencyTarget> ExpandHedgedHosts(
        DependencyTarget target,
        IReadOnlyList<RemoteDependency> called
    )
    {
        var siblings = called.Where(other => IsSameClient(other, target.Dependency)).ToList();
        return siblings.Count > 1 ? siblings.Select(other => target with { Dependency = other }) : [target];
    }
}

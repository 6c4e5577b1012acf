using Spof.Libraries;
using SpofAnalyzers.Code;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.ModelChecks;

/// <summary>A name in a model that matches nothing in the library.</summary>
/// <param name="Kind">The kind of name: "namespace", "type", "member" or "parameter".</param>
/// <param name="Name">The name as the model writes it.</param>
/// <param name="Candidates">The names that exist in its place.</param>
internal sealed record UnmatchedName(string Kind, string Name, IEnumerable<string> Candidates)
{
    /// <summary>Returns the most similar name that exists; null if there is none.</summary>
    public string? FindNearest() =>
        Candidates.Distinct().Order(StringComparer.Ordinal).MinBy(candidate => EditDistance.Compute(Name, candidate));
}

/// <summary>
/// Checks that the names in a model exist in the assemblies of its library. It skips the properties that name the code of other
/// packages or of the application, such as health checks, and those that hold only a part of a name.
/// </summary>
internal sealed class ModelChecker
{
    /// <summary>The number of settings objects through which an address can be passed to a client.</summary>
    private const int MaxSettingsDepth = 2;

    private readonly Library _library;
    private readonly PublicTypes _types;
    private readonly List<INamedTypeSymbol> _ownTypes;
    private readonly List<INamedTypeSymbol> _namedTypes = [];
    private readonly List<UnmatchedName> _unmatched = [];

    private ModelChecker(Library library, PublicTypes types)
    {
        _library = library;
        _types = types;
        _ownTypes = [.. types.ByNamespace.Where(group => IsOwnType(group[0])).SelectMany(group => group)];
    }

    /// <summary>Returns the names that match nothing; null if the library is not among the types.</summary>
    public static List<UnmatchedName>? Check(Library library, PublicTypes types)
    {
        var describesFramework = library is { Packages: [], Apis.Count: > 0 };
        if (!describesFramework && !types.ByNamespace.Any(group => library.MatchesPackage(group[0].ContainingAssembly.Name)))
        {
            return null;
        }

        var checker = new ModelChecker(library, types);
        checker.CheckNamespaces();
        checker.CheckTypes();
        checker.CheckClients();
        checker.CheckMemberGroups();
        checker.CheckMembersWithoutType();
        return [.. checker._unmatched.DistinctBy(name => name.Name)];
    }

    private bool IsOwnType(INamedTypeSymbol type) =>
        _library.MatchesPackage(type.ContainingAssembly.Name) || _library.Namespaces.Any(type.IsInNamespace);

    private void CheckNamespaces()
    {
        var missing = _library.Namespaces.Where(name => !_ownTypes.Exists(type => type.IsInNamespace(name)));
        Require("namespace", missing, _ownTypes.Select(type => type.ContainingNamespace.ToDisplayString()));
    }

    private void CheckTypes() =>
        RequireTypes([
            .. _library.Exceptions,
            .. _library.Services,
            .. _library.DerivedClients,
            .. _library.AcknowledgmentTypes,
            .. _library.RequestBuilders,
            .. _library.Abstractions.Select(model => model.Service),
            .. _library.Middleware.Select(model => model.Service),
            .. _library.Stores.SelectMany(store => store.Types),
            .. _library.SharedConnections.SelectMany(shared => shared.Types.Append(shared.Service)).OfType<string>(),
            .. _library.EntryPoints.Select(entry => entry.Attribute).OfType<string>(),
            .. _library.Vendor?.ClientTypes ?? [],
            .. _library.Sdk?.PipelineTypes ?? [],
            .. _library.Mediator?.Dispatchers ?? [],
        ]);

    private void CheckClients()
    {
        // The members of one item share its address, so each parameter has to exist on only one of them.
        foreach (var item in _library.Apis.GroupBy(api => api.Address))
        {
            var methods = item.SelectMany(RequireClientMember).OfType<IMethodSymbol>().ToList();
            if (methods.Count > 0)
            {
                var arguments = methods
                    .SelectMany(method => method.Parameters)
                    .SelectMany(parameter => GetTypeAndElements(parameter.Type));
                _namedTypes.AddRange(arguments.Concat(methods.Select(method => method.ReturnType)).OfType<INamedTypeSymbol>());
                Require("parameter", item.Key.Parameters, GetParameterNames(methods, item.Key.Properties));
                Require("member", [.. item.Key.Properties, .. item.Key.Setters], GetAllMemberNames());
            }
        }
    }

    private IEnumerable<ISymbol> RequireClientMember(ClientApi api)
    {
        if (api.TypeArgument is { } argument)
        {
            RequireTypes([argument]);
        }

        if (api.Form == ApiMemberKind.Constructor)
        {
            return RequireTypes([$"{api.Owners[0]}.{api.Name}"]).SelectMany(type => type.InstanceConstructors);
        }

        // A model that names a derived type, although a base type declares the member, matches no call.
        var members = RequireMembers(new(api.Owners, [api.Name]));
        var isGeneric = api.TypeArgument is not null || members.Exists(member => GetReceiverType(member) is ITypeParameterSymbol);
        if (!isGeneric && members.Count > 0 && !members.Exists(api.Matches))
        {
            var declarations = members.Select(member => $"{GetReceiverType(member).Name}.{member.Name}");
            _unmatched.Add(new("member", $"{api.Owners[0]}.{api.Name}", declarations));
        }

        return members;
    }

    private static ITypeSymbol GetReceiverType(ISymbol member) =>
        member is IMethodSymbol { IsExtensionMethod: true } extension ? extension.Parameters[0].Type : member.ContainingType;

    /// <summary>Returns the parameters of methods, then those of the constructors, factories and address properties of their arguments.</summary>
    private IEnumerable<string> GetParameterNames(List<IMethodSymbol> methods, string[] properties)
    {
        for (var depth = 0; depth <= MaxSettingsDepth; depth++)
        {
            var parameters = methods.SelectMany(method => method.Parameters).ToList();
            foreach (var parameter in parameters)
            {
                yield return parameter.Name;
            }

            var names = parameters
                .SelectMany(parameter => GetTypeAndElements(parameter.Type))
                .Where(type => type.SpecialType == SpecialType.None)
                .Select(type => type.Name)
                .ToHashSet();
            methods =
            [
                .. from type in names.SelectMany(_types.Find).Concat(_ownTypes)
                where PublicTypes.GetSupertypes(type).Any(supertype => names.Contains(supertype.Name))
                from method in type.GetMembers().OfType<IMethodSymbol>()
                where
                    method.IsStatic
                    || method.MethodKind == MethodKind.Constructor
                    || properties.Contains(method.AssociatedSymbol?.Name)
                select method,
            ];
        }
    }

    private static ImmutableArray<ITypeSymbol> GetTypeAndElements(ITypeSymbol type) =>
        type switch
        {
            IArrayTypeSymbol array => [array.ElementType],
            INamedTypeSymbol named => [named, .. named.TypeArguments],
            _ => [],
        };

    private void CheckMemberGroups()
    {
        // A remote call can end a chain that only starts at the type, as a query does.
        foreach (var group in _library.RemoteCalls?.Groups ?? [])
        {
            RequireTypes(group.Types);
            Require("member", group.Names, GetAllMemberNames());
        }

        ServerCalls?[] calls =
        [
            _library.RemoteCalls?.DegradingCalls,
            _library.ErrorResultCalls,
            _library.MajorityClients,
            _library.InitialLoad?.Calls,
            _library.Outbox?.Calls,
            _library.Acknowledgment?.Deliveries,
            _library.Acknowledgment?.Calls,
            _library.ConventionBus?.SendCalls,
            _library.ConventionBus?.InvokeCalls,
        ];
        UsageCondition[] conditions =
        [
            .. _library.Waits.Select(wait => wait.Condition),
            .. _library.Recoveries?.Select(recovery => recovery.Condition) ?? [],
        ];
        List<MemberGroup> groups =
        [
            .. calls.SelectMany(set => set?.Groups ?? []),
            .. conditions.SelectMany(condition => condition.When.Concat(condition.Unless)),
            .. _library.ConnectMethods,
            .. _library.MajorityAcknowledgments,
            .. _library
                .EntryPoints.Where(entry => entry.BaseType is not null)
                .Select(entry => new MemberGroup([entry.BaseType!], entry.Methods)),
        ];
        if (_library.Mediator is { } mediator)
        {
            groups.Add(
                new([.. mediator.Handlers, .. mediator.NotificationHandlers, .. mediator.Behaviors], mediator.HandlerMethods)
            );
        }

        groups.ForEach(group => RequireMembers(group));
    }

    private void CheckMembersWithoutType()
    {
        string[] names =
        [
            .. _library.LocalMembers,
            .. _library.BuilderMembers,
            .. _library.ConnectionStateProperties,
            .. _library.FireAndForgetFlags,
            .. _library.QueuingMethods,
            .. _library.PollingMethods,
            .. _library.Acknowledgment?.AutomaticUnless ?? [],
            .. _library.Acknowledgment?.OnReturnUnless ?? [],
            .. _library.LockFlags,
            .. _library.PrimaryFlags,
            .. _library.RetryMembers,
            .. _library.ConnectAtStartupMethods,
            .. _library.QueueDeclaringMethods,
            .. _library.HttpHandlerMethods,
            .. _library.Abstractions.SelectMany(model => model.Registrations.Concat(model.Adapters)),
            .. _library.Middleware.SelectMany(model => model.EnabledBy.Concat(model.RateLimiters)),
            .. _library.Middleware.Where(model => model.RateLimiters.Length == 0).SelectMany(model => model.Methods),
            .. _library.SharedConnections.SelectMany(shared => shared.Methods),
            .. _library.Vendor?.LocalMethods ?? [],
            .. _library.ImplicitHealthCheck?.Methods ?? [],
            .. _library.Outbox?.Methods ?? [],
            .. _library.Outbox?.ScopeMethods ?? [],
            .. _library.ConventionBus?.Registrations ?? [],
            .. _library.ConventionBus?.ListenMethods ?? [],
            .. _library.ConventionBus?.RouteMethods ?? [],
        ];
        Require("member", names, GetAllMemberNames());

        string[] stems = [.. _library.ReadMethods, .. _library.LockMethods, .. _library.Messages.Select(call => call.Method)];
        Require("member", stems, GetAllMemberNames().Select(name => RouteNames.RemoveSuffix(name, "Async")));
    }

    private IEnumerable<string> GetAllMemberNames()
    {
        var usable = _namedTypes.SelectMany(_types.GetMembers).Select(member => member.Name);
        var declaringTypes = _ownTypes.Concat(_ownTypes.SelectMany(PublicTypes.GetSupertypes));
        return usable.Concat(declaringTypes.SelectMany(type => type.MemberNames.Append(type.Name)));
    }

    /// <summary>Returns the members of a group. Each name has to exist on only one of its types.</summary>
    private List<ISymbol> RequireMembers(MemberGroup group)
    {
        var types = RequireTypes(group.Types);

        // A constructor has the name of its type.
        var members = types.SelectMany(_types.GetMembers).Concat(types).ToList();
        if (types.Count > 0)
        {
            Require("member", group.Names, members.Select(member => member.Name));
        }

        return members.FindAll(member => member is not ITypeSymbol && group.Names.Contains(member.Name));
    }

    /// <summary>Returns the types with the names. A type of the library hides other types with its name.</summary>
    private List<INamedTypeSymbol> RequireTypes(string[] names)
    {
        List<INamedTypeSymbol> found = [];
        foreach (var name in names)
        {
            var types = _types.Find(name).ToList();
            found.AddRange(types.Exists(IsOwnType) ? types.FindAll(IsOwnType) : types);
            if (types.Count == 0)
            {
                var isQualified = name.Contains('.');
                _unmatched.Add(
                    new("type", name, _types.All.Select(type => isQualified ? PublicTypes.GetFullName(type) : type.Name))
                );
            }
        }

        _namedTypes.AddRange(found);
        return found;
    }

    private void Require(string kind, IEnumerable<string> names, IEnumerable<string> existing)
    {
        // The existing names are loaded from metadata on demand, so the search ends as early as possible.
        var missing = names.ToHashSet();
        foreach (var name in existing.TakeWhile(_ => missing.Count > 0))
        {
            missing.Remove(name);
        }

        _unmatched.AddRange(names.Where(missing.Contains).Select(name => new UnmatchedName(kind, name, existing)));
    }
}

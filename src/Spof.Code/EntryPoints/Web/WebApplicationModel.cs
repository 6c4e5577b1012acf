using SpofAnalyzers.Code;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Represents the ASP.NET Core configuration from the startup code, shared by the route finders.</summary>
internal sealed class WebApplicationModel
{
    private readonly ILookup<EvaluatedCall, EvaluatedCall> _conventions;
    private readonly string _pathBase;
    private readonly bool _hasUnknownMappings;

    public WebApplicationModel(CallGraph graph)
    {
        Graph = graph;
        Authorization = new(graph);
        Pipeline = new(this);
        _pathBase =
            graph.Log.Find("UsePathBase") is [{ Condition: var condition } only] && condition.Assume(graph.HostCondition).IsTrue
                ? only[0].AsString ?? ""
                : "";
        _conventions = graph
            .Log.StartupCalls.Where(call => call.Kind == CallKind.Method && !IsMapping(call) && call.PreviousInChain is not null)
            .ToLookup(call => call.GetChain().FirstOrDefault(IsMapping) ?? call);
        _hasUnknownMappings =
            graph.Program.Compilations[0].Options.OutputKind == OutputKind.DynamicallyLinkedLibrary
            || graph.Log.StartupCalls.Any(IsUnmodeledSetupCall);
    }

    public CallGraph Graph { get; }

    public AuthorizationModel Authorization { get; }

    public RequestPipeline Pipeline { get; }

    /// <summary>
    /// Returns the route template that an argument supplies. Parts that are not constant appear as <c>{name}</c>.
    /// </summary>
    public static string GetTemplate(EvaluatedCall call, int position = 0)
    {
        var argument = call.Arguments.FirstOrDefault(candidate => candidate.Position == position);
        return TextIntrinsics.ToTemplate(argument?.Value ?? Value.Unknown)
            ?? TextIntrinsics.FormatPlaceholder(argument?.Operation?.Syntax);
    }

    /// <summary>Returns the path of the groups and pipeline branches on which a call is made.</summary>
    public static string GetPrefix(EvaluatedCall? mapping) =>
        (mapping?.GetChain().Skip(1) ?? [])
            .Where(link => link.Name == "MapGroup" || link is { Name: "Map", IsCallback: true })
            .Aggregate("", (inner, link) => RouteNames.Join(GetTemplate(link), inner));

    /// <summary>
    /// Returns the calls that map a kind of endpoint. If there are none but an unmodeled library configures the application,
    /// returns a single null element, because that library may map them.
    /// </summary>
    public IReadOnlyList<EvaluatedCall?> GetMappings(params string[] names)
    {
        IReadOnlyList<EvaluatedCall?> calls = Graph.Log.Find(names);
        return calls.Count == 0 && _hasUnknownMappings ? [null] : calls;
    }

    /// <summary>
    /// Returns the calls, such as <c>RequireAuthorization</c>, that apply to a mapping or to one of its groups.
    /// </summary>
    public List<EvaluatedCall> GetConventions(EvaluatedCall? mapping) =>
        [.. (mapping?.GetChain() ?? []).SelectMany(link => _conventions[link]).Distinct()];

    /// <summary>Creates an entry point for a route, with the endpoint filters and the authorization that apply to it.</summary>
    public ProgramEntryPoint CreateEndpoint(
        EntryKind category,
        string name,
        CallScope scope,
        EvaluatedCall? mapping,
        IEnumerable<AttributeData> attributes,
        IEnumerable<EvaluatedCall>? pageConventions = null
    )
    {
        var entry = new ProgramEntryPoint(category, name, scope)
        {
            MappingCall = mapping,
            Attributes = [.. attributes],
            Condition = mapping?.Condition ?? Condition.True,
        };
        List<EvaluatedCall> conventions = [.. GetConventions(mapping), .. pageConventions ?? []];
        foreach (var filter in conventions.Where(call => call.Name is "AddEndpointFilter" or "AddEndpointFilterFactory"))
        {
            Pipeline.AddEndpointFilter(filter, scope.WithCondition(filter.Condition.Assume(entry.Condition)));
        }

        Authorization.AddToEntryPoint(entry, conventions);
        return entry;
    }

    /// <summary>Adds the path base to the name of a route and redacts possible secrets.</summary>
    public ProgramEntryPoint NormalizeRouteName(ProgramEntryPoint entry)
    {
        if (entry.Category is not (EntryKind.Route or EntryKind.Health) || entry.Name.Split([' '], 2) is not [var verb, var path])
        {
            return entry;
        }

        var fullPath = _pathBase.Length == 0 ? path : RouteNames.Join(_pathBase, path);
        return entry with { Name = RouteNames.Redact($"{verb} {fullPath}") };
    }

    private static bool IsMapping(EvaluatedCall call) =>
        call.Name.StartsWith("Map", StringComparison.Ordinal) && !call.IsCallback && call.Name != "MapToApiVersion";

    private static bool IsUnmodeledSetupCall(EvaluatedCall call) =>
        call is { Kind: CallKind.Method, ReceiverType.Name: var receiver }
        && HostTypes.Pipelines.Contains(receiver)
        && call.DeclaringType?.Symbol.ContainingAssembly?.Name.StartsWith("Microsoft.", StringComparison.Ordinal) != true
        && call.DeclaringType is not { IsSystem: true };
}

using Microsoft.OpenApi;

namespace Spof.Proving.Requests;

/// <summary>Creates the variants of one default request, with different values for its parameters.</summary>
internal sealed class RequestCandidates
{
    private const int MaxCount = 12;

    private readonly PlannedRequest _request;
    private readonly OpenApiOperation? _operation;
    private readonly ParameterValues _values;
    private readonly List<(RouteParameter Parameter, ParameterLocation Location)> _parameters;
    private readonly HashSet<string> _returned = [];

    /// <param name="request">The request, whose target is the template of its route.</param>
    /// <param name="operation">The description of the route; null if there is none.</param>
    /// <param name="values">The source of values.</param>
    public RequestCandidates(PlannedRequest request, OpenApiOperation? operation, ParameterValues values)
    {
        (_request, _operation, _values) = (request, operation, values);
        Route = new(request.Definition.Method, request.Target);
        _parameters = Route.Parameters.ConvertAll(parameter => (parameter, ParameterLocation.Path));
        if (values.IsConfigured(ParameterValues.ApiVersionParameter))
        {
            Add(new(ParameterValues.ApiVersionParameter, "", Route.ShortestPath), ParameterLocation.Query);
        }

        foreach (var parameter in operation?.Parameters ?? [])
        {
            if (parameter is { Required: true, Name: { } name, In: ParameterLocation.Query or ParameterLocation.Header })
            {
                Add(new(name, "", Route.ShortestPath), parameter.In.Value);
            }
        }
    }

    public RoutePattern Route { get; }

    /// <summary>Adds the parameters that a response with status 400 names. They are sent where the description puts them.</summary>
    public void AddMissingParameters(string body)
    {
        foreach (var parameter in MissingParameters.Find(Route, body))
        {
            Add(
                parameter,
                FindDescription(parameter)?.In == ParameterLocation.Header ? ParameterLocation.Header : ParameterLocation.Query
            );
        }
    }

    /// <summary>Returns the most promising variant that was not returned before; null if there are no more.</summary>
    public PlannedRequest? GetNext()
    {
        var proposals = _parameters.Select(item => _values.Propose(item.Parameter, FindDescription(item.Parameter)));
        return Combine(proposals)
            .Where(values => _returned.Count < MaxCount && _returned.Add(string.Join('\n', values)))
            .Select(values => (Request: CreateRequest(values), Fits: FitsConstraints(values)))
            .FirstOrDefault(candidate => !LeadsToOtherRoute(candidate.Request, candidate.Fits))
            .Request;
    }

    /// <summary>Returns the combinations of values, first those with the earliest values.</summary>
    private static List<List<string>> Combine(IEnumerable<List<string>> valuesByParameter)
    {
        List<(List<string> Values, int Rank)> combinations = [([], 0)];
        foreach (var values in valuesByParameter)
        {
            var extended =
                from combination in combinations
                from value in values.Index()
                let rank = combination.Rank + value.Index
                orderby rank
                select (combination.Values.Append(value.Item).ToList(), rank);
            combinations = [.. extended.Take(MaxCount)];
        }

        return combinations.ConvertAll(combination => combination.Values);
    }

    /// <summary>Escapes the characters that would end a header or start a placeholder.</summary>
    private static string EscapeHeaderValue(string value) =>
        value.All(c => c is >= ' ' and < '{') ? value : Uri.EscapeDataString(value);

    private bool FitsConstraints(List<string> values) =>
        _parameters
            .Zip(values)
            .All(pair => pair.First.Location != ParameterLocation.Path || pair.First.Parameter.IsKnownToAccept(pair.Second));

    /// <summary>
    /// A value can turn the path into that of a more specific route. An excluded route must not even be a possible target: it is one
    /// if it is as specific, or if a constraint may reject the value.
    /// </summary>
    private bool LeadsToOtherRoute(PlannedRequest candidate, bool fitsConstraints)
    {
        var program = _request.Program;
        var rivals =
            from entry in program.Project.Entries
            where entry != _request.Entry
            let order = RoutePattern.GetPrecedence(entry.Name).CompareTo(RoutePattern.GetPrecedence(_request.RouteName))
            let hasMoreLiterals = order < 0 && entry.Name.Count('{') < _request.RouteName.Count('{')
            where hasMoreLiterals || (program.ExcludedRoutes.Contains(entry) && (order <= 0 || !fitsConstraints))
            select entry;
        return candidate.Probe == ProbeKind.None
            && RoutePattern.FindEntry(rivals, Route.Method, candidate.Target.Split('?')[0]) is not null;
    }

    private void Add(RouteParameter parameter, ParameterLocation location)
    {
        if (!_parameters.Exists(item => item.Parameter.Name.Equals(parameter.Name, StringComparison.OrdinalIgnoreCase)))
        {
            _parameters.Add((parameter, location));
        }
    }

    private IOpenApiParameter? FindDescription(RouteParameter parameter) =>
        _operation?.Parameters?.FirstOrDefault(other => parameter.Name.Equals(other.Name, StringComparison.OrdinalIgnoreCase));

    private PlannedRequest CreateRequest(List<string> values)
    {
        var arguments = _parameters
            .Zip(values)
            .ToLookup(pair => pair.First.Location, pair => (pair.First.Parameter.Name, Value: pair.Second));
        var path = Route.Format(name => arguments[ParameterLocation.Path].First(argument => argument.Name == name).Value);
        var query = string.Join(
            '&',
            arguments[ParameterLocation.Query].Select(a => $"{Uri.EscapeDataString(a.Name)}={Uri.EscapeDataString(a.Value)}")
        );
        var headers = arguments[ParameterLocation.Header].Select(argument => (argument.Name, EscapeHeaderValue(argument.Value)));
        return _request with
        {
            Target = query.Length == 0 ? path : $"{path}?{query}",
            Definition = _request.Definition with { Headers = [.. headers] },
        };
    }
}

using System.Text.RegularExpressions;
using Spof.Proving.Network;
using Spof.Proving.Planning;
using Spof.Shared;

namespace Spof.Proving.Requests;

/// <summary>A request with the program that receives it.</summary>
/// <param name="Definition">The request.</param>
/// <param name="Program">The program.</param>
/// <param name="Target">The path and query, with unresolved variables.</param>
internal sealed record PlannedRequest(RequestDefinition Definition, PlannedProgram Program, string Target)
{
    /// <summary>Gets the route that serves the request; null if the scan found none.</summary>
    public ProgramEntry? Entry { get; init; } =
        RoutePattern.FindEntry(Program.Project.Entries, Definition.Method, Target.Split('?')[0]);

    /// <summary>Gets a value indicating whether the user did not write it. Its parameters are then filled in during the run.</summary>
    public bool IsDefault => Definition.At is null;

    /// <summary>Gets the name in reports. It has no path values, because they may be secrets.</summary>
    public string RouteName =>
        Entry?.Name ?? $"{Definition.Method} {(IsDefault ? TextRedactor.Redact(Target) : "(unknown route)")}";

    /// <summary>Gets a value indicating whether its method is GET or HEAD.</summary>
    public bool IsRead => Definition.Method is "GET" or "HEAD";

    public ProbeKind Probe =>
        this switch
        {
            _ when Target.Equals(Program.LivenessPath, StringComparison.OrdinalIgnoreCase) => ProbeKind.Liveness,
            { Entry.Kind: EntryKind.Health } => ProbeKind.Health,
            _ => ProbeKind.None,
        };

    /// <summary>Gets the requests that prepare each repetition.</summary>
    public List<PlannedRequest> Before { get; } = [];
}

/// <summary>Assigns the user's requests to programs, and adds a request for each other GET route and each liveness probe.</summary>
internal static partial class RequestPlanner
{
    private const int MaxVariableDepth = 8;

    [GeneratedRegex(@"^\{\{\s*(?<name>[^{}\s]+)\s*\}\}(?<rest>.*)$")]
    private static partial Regex LeadingVariable { get; }

    [GeneratedRegex(@"^https?://(?<host>[^/:?]+|\[[^]]+\])(:(?<port>\d{1,5}))?(?<rest>[/?].*)?$")]
    private static partial Regex AbsoluteUrl { get; }

    /// <summary>Returns the requests in the order in which they are first sent.</summary>
    /// <exception cref="SettingsException">A request is not for a started program, or refers to a missing request.</exception>
    public static List<PlannedRequest> CreateRequests(ProofPlan plan, IReadOnlyList<RequestDefinition> definitions)
    {
        var programs = plan.Programs;
        var requests = new List<PlannedRequest>();
        foreach (var definition in definitions.Where(definition => !definition.IsSkipped))
        {
            var request = Assign(definition, programs) ?? throw CreateUnknownProgramError(definition, programs);
            request.Before.AddRange(definition.Before.Select(name => FindEarlierRequest(requests, name, definition.At!)));
            requests.Add(request);
        }

        var skipped = definitions.Where(definition => definition.IsSkipped).Select(definition => Assign(definition, programs));
        var written = requests.Concat(skipped.OfType<PlannedRequest>()).ToList();
        foreach (var program in programs)
        {
            var own = written.FindAll(request => request.Program == program);
            program.ExcludedRoutes.UnionWith(own.Where(other => other.Definition.IsSkipped).SelectMany(FindPossibleRoutes));
            if (!plan.Settings.AllowsWrites)
            {
                var entries = program.Project.Entries;
                program.ExcludedRoutes.UnionWith(entries.Where(entry => RouteWrites.Find(program, entry) is not null));
            }

            var defaults = CreateDefaultRequests(program)
                .Where(request =>
                    !own.Exists(other => request.Entry is null ? other.Target == request.Target : other.Entry == request.Entry)
                );
            requests.AddRange(defaults);
        }

        return requests;
    }

    /// <summary>Returns the route of a request, and those that only constraints tell from it.</summary>
    private static IEnumerable<ProgramEntry> FindPossibleRoutes(PlannedRequest request) =>
        RoutePattern
            .FindEntries(request.Program.Project.Entries, request.Definition.Method, request.Target.Split('?')[0])
            .Where(entry => entry.Name.Count('{') == request.Entry!.Name.Count('{'));

    private static List<PlannedRequest> CreateDefaultRequests(PlannedProgram program)
    {
        var requests = (
            from entry in program.Project.Entries
            let route = RoutePattern.FromEntry(entry)
            where route is { IsSafe: true } && !program.ExcludedRoutes.Contains(entry)
            select new PlannedRequest(new(route.RequestMethod, route.ShortestPath), program, route.ShortestPath) { Entry = entry }
        ).ToList();
        if (
            program.LivenessPath is ['/', ..] path
            && !path.Contains('{')
            && !requests.Exists(request => request.Probe == ProbeKind.Liveness)
        )
        {
            requests.Add(new(new("GET", path), program, path));
        }

        return requests;
    }

    private static PlannedRequest? Assign(RequestDefinition definition, ImmutableArray<PlannedProgram> programs)
    {
        var url = definition.Url;
        for (var depth = 0; depth < MaxVariableDepth && LeadingVariable.Match(url) is { Success: true } variable; depth++)
        {
            var (name, rest) = (variable.Groups["name"].Value, variable.Groups["rest"].Value);
            if (programs.FirstOrDefault(program => program.Name.Equals(name, StringComparison.OrdinalIgnoreCase)) is { } named)
            {
                return new(definition, named, "/" + rest.TrimStart('/'));
            }

            url = definition.Variables.GetValueOrDefault(name) + rest;
        }

        var match = AbsoluteUrl.Match(url);
        if (!Loopback.Contains(match.Groups["host"].Value) || !int.TryParse(match.Groups["port"].Value, out var port))
        {
            return null;
        }

        var launched = programs.FirstOrDefault(program => program.Configuration.LaunchPorts.Contains(port));
        return launched is null ? null : new(definition, launched, "/" + match.Groups["rest"].Value.TrimStart('/'));
    }

    private static SettingsException CreateUnknownProgramError(
        RequestDefinition definition,
        ImmutableArray<PlannedProgram> programs
    )
    {
        var names = programs.Where(program => program.IsWebServer).Select(program => "{{" + program.Name + "}}");
        return new(definition.At!, $"the URL must start with a program: {Phrases.FormatList(names, 20)}");
    }

    private static PlannedRequest FindEarlierRequest(List<PlannedRequest> requests, string name, SourcePosition at) =>
        requests.FindLast(request => request.Definition.Name == name)
        ?? throw new SettingsException(at, $"@before: no earlier request has the @name '{name}'");
}

using System.Text.RegularExpressions;
using Spof.Proving.Network;
using Spof.Proving.Planning;

namespace Spof.Proving.Requests;

/// <summary>A request with the program that receives it.</summary>
/// <param name="definition">The request.</param>
/// <param name="program">The program.</param>
/// <param name="target">The path and query, with unresolved variables.</param>
internal sealed class PlannedRequest(RequestDefinition definition, PlannedProgram program, string target)
{
    public RequestDefinition Definition => definition;

    public PlannedProgram Program => program;

    public string Target => target;

    /// <summary>Gets the route that serves the request; null if the scan found none.</summary>
    public ProgramEntry? Entry { get; } =
        RoutePattern.FindEntry(program.Project.Entries, definition.Method, target.Split('?')[0]);

    /// <summary>Gets the name in reports. It has no path values, because they may be secrets.</summary>
    public string RouteName => Entry?.Name ?? $"{definition.Method} (unknown route)";

    /// <summary>Gets the requests that prepare each repetition.</summary>
    public List<PlannedRequest> Before { get; } = [];
}

/// <summary>Assigns the user's requests to programs, and adds a request for each other GET route without parameters.</summary>
internal static partial class RequestPlanner
{
    private const int MaxVariableDepth = 8;

    [GeneratedRegex(@"^\{\{\s*(?<name>[^{}\s]+)\s*\}\}(?<rest>.*)$")]
    private static partial Regex LeadingVariable { get; }

    [GeneratedRegex(@"^https?://(?<host>[^/:?]+|\[[^]]+\])(:(?<port>\d{1,5}))?(?<rest>[/?].*)?$")]
    private static partial Regex AbsoluteUrl { get; }

    /// <summary>Returns the requests in the order in which they are first sent.</summary>
    /// <exception cref="SettingsException">A request is not for a started program, or refers to a missing request.</exception>
    public static List<PlannedRequest> CreateRequests(
        ImmutableArray<PlannedProgram> programs,
        IReadOnlyList<RequestDefinition> definitions
    )
    {
        var requests = new List<PlannedRequest>();
        foreach (var definition in definitions.Where(definition => !definition.IsSkipped))
        {
            var request = Assign(definition, programs) ?? throw CreateUnknownProgramError(definition, programs);
            request.Before.AddRange(definition.Before.Select(name => FindEarlierRequest(requests, name, definition.At!)));
            requests.Add(request);
        }

        var skipped = definitions.Where(definition => definition.IsSkipped).Select(definition => Assign(definition, programs));
        var covered = requests.Concat(skipped).Select(request => (request?.Program, request?.Entry)).ToHashSet();
        var defaults =
            from program in programs
            from entry in program.Project.Entries
            let pattern = RoutePattern.FromEntry(entry)
            where pattern?.IsSafeWithoutInput == true && !covered.Contains((program, entry))
            select new PlannedRequest(new(pattern.RequestMethod, pattern.ShortestPath), program, pattern.ShortestPath);
        return [.. requests, .. defaults];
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

using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Code.EntryPoints;
using Spof.Code.Projects;
using Spof.Libraries;
using Spof.Shared;
using SpofAnalyzers.Code;
using SpofAnalyzers.Facts;
using SpofAnalyzers.State;

namespace Spof.Code.Mapping;

/// <summary>Converts the facts of a compilation to the dependencies and state of a project, in a deterministic order.</summary>
internal static class FactMapper
{
    public static List<MappedDependency> MapDependencies(CompilationFacts facts, ProjectFile project)
    {
        var grpcBehavior = facts.OutageBehaviors.FirstOrDefault(behavior => behavior.Key.Server == Server.Grpc).Value;
        var clients =
            from client in facts.Clients
            from mapped in ClientMapper.ToDependencies(client, project.LogicalName)
            let behavior = client.IsGrpc ? grpcBehavior : null
            select mapped with
            {
                Dependency = OutageBehaviorMapper.AddBehavior(mapped.Dependency, behavior, options: []),
            };
        var connections =
            from connection in facts.Connections
            where !connection.IsDevelopmentOnly
            let behavior = connection.Library is { } library ? facts.OutageBehaviors.GetValueOrDefault(library) : null
            let options = EndpointParser.Parse(connection.Address.Text ?? "", connection.Server.ConnectionStringFormat).Options
            let dependency = ConnectionMapper.ToDependency(connection, project.LogicalName)
            select new MappedDependency(OutageBehaviorMapper.AddBehavior(dependency, behavior, options), [], id =>
                DeclaredDependencies.FromConnection(id, connection)
            );
        var sorted = clients
            .Concat(connections)
            .Select(d => ApplyDeadlines(d, facts))
            .Select(d => project.Kind == ProjectKind.Worker ? MoveToBackground(d) : d)
            .OrderBy(d => d.Dependency.Id, StringComparer.Ordinal)
            .ThenBy(d => d.Dependency.Evidence.Length > 0 ? d.Dependency.Evidence[0].At : null);
        return FallbackDependencyLinker.LinkFallbacks(MakeIdsUnique(sorted));
    }

    public static ImmutableArray<StateHolder> MapStateHolders(IEnumerable<StateFact> state, ProjectFile project) =>
        [
            .. state
                .Select(s => new StateHolder(
                    NodeId.FormatCode(project.LogicalName, s.Owner.Name),
                    s.Memory.Name,
                    s.Memory.Type.ToDisplayString(SymbolDisplayFormat.MinimallyQualifiedFormat),
                    s is { IsPendingWork: false, Evidence: { IsCertain: true, IsLive: false, Harm: not StateHarm.None } },
                    EvidenceMapper.ToEvidence(
                        s.Memory.Location,
                        s.Evidence.Write.GetNameLocation(),
                        s.Evidence.Read.GetNameLocation()
                    )
                )
                {
                    RegisteredBy = [.. s.RegisteringAssemblies],
                    IsAlternative = s.IsAlternative,
                    Writer = s.Writer,
                    Reader = s.Reader,
                    IsShortLived = s.Evidence.Harm < StateHarm.Barrier,
                })
                .OrderBy(s => s.Name, StringComparer.Ordinal)
                .ThenBy(s => s.Evidence.Length > 0 ? s.Evidence[0].At : null),
        ];

    /// <summary>Returns the application kind of a project. A library counts as a server if a server references it.</summary>
    public static ApplicationKind GetApplicationKind(ProjectKind kind, bool runsInServer) =>
        kind switch
        {
            ProjectKind.Library when runsInServer => ApplicationKind.Server,
            ProjectKind.Web or ProjectKind.Worker => ApplicationKind.Server,
            ProjectKind.Client => ApplicationKind.Client,
            ProjectKind.Library => ApplicationKind.Library,
            _ => ApplicationKind.Tool,
        };

    /// <summary>No caller waits for the work of a worker.</summary>
    private static MappedDependency MoveToBackground(MappedDependency mapped) =>
        mapped.Dependency.Phase == UsagePhases.Request
            ? mapped with
            {
                Dependency = mapped.Dependency with { Phase = UsagePhases.Background },
            }
            : mapped;

    private static MappedDependency ApplyDeadlines(MappedDependency mapped, CompilationFacts facts)
    {
        var hasDeadline =
            facts.FilesWithDeadlines.Any(file => MayLimit(file, mapped.Dependency, facts))
            || (facts.HasGrpcDeadlines && mapped.Dependency.Technology == TechnologyIds.Grpc);
        return hasDeadline ? mapped with { Dependency = ResilienceMapper.WithCallerDeadline(mapped.Dependency) } : mapped;
    }

    /// <summary>
    /// Returns true if a deadline in a file may apply to a dependency. A class that wraps one connection is assumed to limit
    /// only that connection.
    /// </summary>
    private static bool MayLimit(SyntaxTree file, CodeDependency dependency, CompilationFacts facts)
    {
        var wrapped = facts.Connections.Where(connection => connection.Location.SourceTree == file).ToList();
        var hasClients = facts.Clients.Any(client => client.Calls.Any(call => call.Location.SourceTree == file));
        var isWrapper = wrapped is [{ Server.IsRelational: false }] && !hasClients && !HasTopLevelStatements(file);
        return !isWrapper || wrapped[0].Name == dependency.Name;
    }

    private static bool HasTopLevelStatements(SyntaxTree file) =>
        file.GetRoot().ChildNodes().Any(node => node is GlobalStatementSyntax);

    /// <summary>
    /// Makes duplicate ids unique, because one type can hold several connections. Appends the configuration key or the
    /// technology, and then a number if necessary.
    /// </summary>
    private static List<MappedDependency> MakeIdsUnique(IEnumerable<MappedDependency> dependencies)
    {
        var usedIds = new HashSet<string>(StringComparer.Ordinal);
        var result = new List<MappedDependency>();
        foreach (var mapped in dependencies)
        {
            var dependency = mapped.Dependency;
            var id = dependency.Id;
            if (!usedIds.Add(id))
            {
                id +=
                    "@"
                    + (dependency.Address.Key ?? char.ToUpperInvariant(dependency.Technology[0]) + dependency.Technology[1..]);
                for (var (baseId, suffixNumber) = (id, 2); !usedIds.Add(id); suffixNumber++)
                {
                    id = baseId + "#" + suffixNumber.ToString(System.Globalization.CultureInfo.InvariantCulture);
                }
            }

            result.Add(id == dependency.Id ? mapped : mapped with { Dependency = dependency with { Id = id } });
        }

        return result;
    }
}

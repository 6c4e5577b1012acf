using Spof.Libraries;

namespace Spof.Analysis.Uses;

/// <summary>Represents one client in one program, with the settings of a deployment.</summary>
/// <param name="Program">The program, with the dependencies of its libraries.</param>
/// <param name="Dependencies">One dependency for each address of the client.</param>
/// <param name="Calls">The calls of all entry points.</param>
/// <param name="IsKnown">False if the call graph does not contain the client, so that its calls are unknown.</param>
internal sealed record ClientUse(CodeProject Program, List<CodeDependency> Dependencies, List<EntryCall> Calls, bool IsKnown)
{
    /// <summary>True if <c>spof.yml</c> removes one of its dependencies, or makes it soft.</summary>
    public bool IsDenied => Dependencies.Exists(dependency => Program.DeniedDependencies.Contains(dependency.Id));

    /// <summary>True if only startup code and health checks call it.</summary>
    public bool HasNoWork => Calls.TrueForAll(call => call.Entry.Kind is EntryKind.Startup or EntryKind.Health);

    /// <summary>The number of routes and jobs that may require it, and the number of all.</summary>
    public (int Requiring, int Total) EntryCount =>
        (
            Calls
                .Where(call => call.Need.Level > DependencyStrength.Soft && IsRouteOrJob(call.Entry))
                .DistinctBy(call => call.Entry.Name)
                .Count(),
            Program.Entries.Count(IsRouteOrJob)
        );

    /// <summary>Returns true if a failure ends a request, or work that nothing repeats.</summary>
    public static bool IsWork(EntryCall call) =>
        call.Entry is { IsRepeated: false, Kind: not (EntryKind.Startup or EntryKind.Health) };

    /// <summary>Returns what fails without each address. <c>spof routes</c> lists the same entry points for that address.</summary>
    public IEnumerable<FailingCalls> FindFailingCalls() =>
        from call in Calls
        where call.Need.When is null && IsRequired(call) && IsWork(call)
        join dependency in Dependencies on call.Need.Dependency equals dependency.Id
        group call by dependency.GetAddressName() into calls
        let example = calls.MinBy(call =>
            (call.Entry.Name.Contains(Shared.Redaction.Mask), call.Entry.Kind, call.Need.Chain.Length)
        )
        let path = new FailingCallPath(example.Entry.Name, calls.DistinctBy(call => call.Entry.Name).Count(), example.Need.Chain)
        select new FailingCalls(calls.Key, example.Need.Dependency, path);

    /// <summary>Returns why this is the main database of its program although no call is known to fail; null if it is not.</summary>
    public string? DescribeMainDatabase()
    {
        var databaseIds = Program
            .Dependencies.Where(client => Server.FindByName(client.Technology)?.Kind == ServerKind.Database)
            .Select(client => client.Id)
            .ToHashSet();
        var total = Program.Entries.Count(entry =>
            IsRouteOrJob(entry) && entry.Needs.Any(need => databaseIds.Contains(need.Dependency))
        );
        if (total == 0)
        {
            return Dependencies.Count > 0 && IsService()
                ? $"a library dispatches the database work of '{Program.AssemblyName}'"
                : null;
        }

        var own = Calls
            .Where(call => call.Need.Level > DependencyStrength.Soft && IsWork(call))
            .DistinctBy(call => call.Entry.Name)
            .Count();
        return own * 2 >= total ? $"at least half of the database work of '{Program.AssemblyName}' may require it" : null;
    }

    private static bool IsRouteOrJob(ProgramEntry entry) => entry.Kind is not (EntryKind.Startup or EntryKind.Health);

    private bool IsService() =>
        Program.Kind == ProjectKind.Web
        || (
            Program.Kind == ProjectKind.Worker
            && Program.Entries.Any(entry => IsRouteOrJob(entry) && entry.GetUnresolvedWork().Any())
        );

    /// <summary>An entry point also requires the client if only its address is undecided.</summary>
    private bool IsRequired(EntryCall call) =>
        call.Need.Level == DependencyStrength.Hard
        || (
            call.Need.IsUndecided
            && Dependencies.Count(own => call.Entry.Needs.Any(need => need.IsUndecided && need.Dependency == own.Id)) > 1
        );
}

/// <summary>Represents the entry points of a program that fail without one address of a client.</summary>
/// <param name="Address">The setting or host.</param>
/// <param name="DependencyId">The ID of the dependency that has the address.</param>
/// <param name="Path">One of the entry points, and their number.</param>
internal sealed record FailingCalls(string Address, string DependencyId, FailingCallPath Path);

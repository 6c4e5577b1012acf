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
        CountByAddress(Calls.Where(call => call.Need.When is null && IsRequired(call)));

    /// <summary>
    /// Returns what may fail without a database that at least half of the program's database work calls. A failure then reaches
    /// some of it, even if the outcome of each call is undecided.
    /// </summary>
    public IEnumerable<FailingCalls> FindCallsOfMainDatabase()
    {
        var databaseIds = GetDatabases().Select(database => database.Id).ToHashSet();
        var total = Program.Entries.Count(entry =>
            IsRouteOrJob(entry) && entry.Needs.Any(need => databaseIds.Contains(need.Dependency))
        );
        return CountByAddress(Calls.Where(call => call.Need.Level > DependencyStrength.Soft))
            .Where(calls => calls.Path.EntryCount * 2 >= total);
    }

    /// <summary>Returns true for the only database of a service whose work a library dispatches, so that no call is known.</summary>
    public bool IsOnlyDatabaseOfService() =>
        Program.Kind is ProjectKind.Web or ProjectKind.Worker
        && (
            Program.Kind == ProjectKind.Web
            || Program.Entries.Any(entry => entry.IsRepeated || entry.GetUnresolvedWork().Any() && IsRouteOrJob(entry))
        )
        && HasNoWork
        && Dependencies.Count > 0
        && !GetDatabases().Except(Dependencies).Any();

    private static bool IsRouteOrJob(ProgramEntry entry) => entry.Kind is not (EntryKind.Startup or EntryKind.Health);

    private IEnumerable<CodeDependency> GetDatabases() =>
        Program.Dependencies.Where(client => Server.FindByName(client.Technology)?.Kind == ServerKind.Database);

    private IEnumerable<FailingCalls> CountByAddress(IEnumerable<EntryCall> selected) =>
        from call in selected
        where IsWork(call)
        join dependency in Dependencies on call.Need.Dependency equals dependency.Id
        group call by dependency.GetAddressName() into calls
        let example = calls.MinBy(call =>
            (call.Entry.Name.Contains(Shared.Redaction.Mask), call.Entry.Kind, call.Need.Chain.Length)
        )
        let path = new FailingCallPath(example.Entry.Name, calls.DistinctBy(call => call.Entry.Name).Count(), example.Need.Chain)
        select new FailingCalls(calls.Key, example.Need.Dependency, path);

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

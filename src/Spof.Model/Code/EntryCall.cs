namespace Spof.Model;

/// <summary>Represents the use of a client by one route, consumer or job, or by startup code.</summary>
/// <param name="Entry">The caller.</param>
/// <param name="Need">The call, and the effect of its failure.</param>
public sealed record EntryCall(ProgramEntry Entry, ProgramEntryDependency Need)
{
    /// <summary>True if a running instance makes the call.</summary>
    public bool IsAfterStartup => Entry.Kind != EntryKind.Startup && Need.Level > DependencyStrength.Start;

    /// <summary>True if a new instance does not work while the call fails.</summary>
    public bool IsRequiredByNewInstance =>
        Need.Level == DependencyStrength.Start || (Entry.Kind == EntryKind.Startup && Need.Level == DependencyStrength.Hard);

    /// <summary>Returns the calls of some entries by <see cref="CodeDependency.Id"/>.</summary>
    public static ILookup<string, EntryCall> IndexByDependency(IEnumerable<ProgramEntry> entries) =>
        entries
            .SelectMany(entry => entry.Needs, (entry, need) => new EntryCall(entry, need))
            .ToLookup(call => call.Need.Dependency, StringComparer.Ordinal);
}

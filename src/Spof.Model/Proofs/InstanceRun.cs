namespace Spof.Model;

/// <summary>What <c>spof prove</c> tried with a second instance of a program, and after its restart.</summary>
/// <param name="Program">The name of the service.</param>
/// <param name="Project">The ID of the program's project.</param>
/// <param name="ComparedRoutes">The number of GET routes whose answers were compared in both phases.</param>
/// <param name="Writes">The number of other routes that got a successful request of the user.</param>
/// <param name="UntriedRoutes">The number of the remaining routes.</param>
public sealed record InstanceRun(string Program, string Project, int ComparedRoutes, int Writes, int UntriedRoutes)
{
    /// <summary>Returns what was tried, such as "3 GET routes and 1 write were tried; 2 routes were not".</summary>
    public string Describe()
    {
        var tried =
            $"{Phrases.FormatCount(ComparedRoutes, "GET route", "GET routes")} and {Phrases.FormatCount(Writes, "write", "writes")} were tried";
        return UntriedRoutes == 0 ? tried : $"{tried}; {Phrases.FormatCount(UntriedRoutes, "route was", "routes were")} not";
    }
}

/// <summary>Something that, according to the scan, each instance of a program keeps to itself.</summary>
/// <param name="Name">The display name, such as "CartStore._carts" or "the Data Protection keys".</param>
/// <param name="RuleId">The rule that reports it.</param>
/// <param name="Subject">The kind of state or work.</param>
/// <param name="At">The location in the code; null if it is unknown.</param>
/// <param name="Routes">Routes that write or read it; empty if they are unknown.</param>
public sealed record LocalState(
    string Name,
    string RuleId,
    RuleSubject Subject,
    SourcePosition? At,
    ImmutableArray<string> Routes
);

namespace Spof.Analysis.Uses;

/// <summary>Specifies how the programs use the client or the code of a finding.</summary>
internal enum CodeUsage
{
    /// <summary>A route, consumer or job requires the client, or the program runs the code.</summary>
    Required,

    /// <summary>Only startup code, health checks or work that is repeated require the client.</summary>
    Limited,

    /// <summary>No call of the client can fail its caller.</summary>
    Handled,

    /// <summary>No entry point calls the client or runs the code.</summary>
    Unreached,
}

/// <summary>Tells whether production makes the <see cref="RequiredUse"/> of a code finding, with the reason as a clause.</summary>
internal sealed record FindingUse(CodeUsage Usage, string Reason, PremiseBasis Basis = PremiseBasis.Read)
{
    /// <summary>What fails, for a finding about a failing call that the call graph confirms; otherwise null.</summary>
    public FailingCalls? Failing { get; init; }

    /// <summary>The client in each program that contains it; empty for a finding about other code.</summary>
    public List<ClientUse> Clients { get; init; } = [];

    /// <summary>True if the call graph does not show the use, so that the user can deny it.</summary>
    public bool IsPresumed { get; init; } = Basis != PremiseBasis.Read;

    public bool IsRefuted => Usage != CodeUsage.Required;

    /// <summary>Returns the value of the finding's <c>callGraph</c> property.</summary>
    public string Describe() =>
        this switch
        {
            { IsRefuted: true } => Usage.ToString().ToLowerInvariant(),
            { Basis: PremiseBasis.Read } => "confirmed",
            _ => "unconfirmed",
        };

    /// <summary>Decides a finding that matters only if a route or job fails with its client.</summary>
    /// <param name="finding">The finding.</param>
    /// <param name="clients">Its client in each program.</param>
    /// <param name="hasUnknownEntries">Returns true for a program whose entry points are not all known.</param>
    public static FindingUse FromCalls(CodeFinding finding, List<ClientUse> clients, Predicate<CodeProject> hasUnknownEntries)
    {
        var namedAddress = finding.Properties.ConfigurationKey ?? finding.Properties.Host;
        var failures = clients.SelectMany(client => client.FindFailingCalls());
        if (failures.MaxBy(calls => (calls.Address == namedAddress, calls.Path.EntryCount)) is { } failing)
        {
            return new(CodeUsage.Required, failing.Path.Describe()) { Failing = failing };
        }

        var calls = clients.SelectMany(client => client.Calls).ToList();
        var doubts = clients
            .Select(client => FindDoubt(finding, client, isCalled: calls.Count > 0, hasUnknownEntries(client.Program)))
            .DefaultIfEmpty("no analyzed program contains this code");
        if (doubts.OfType<string>().FirstOrDefault() is { } doubt)
        {
            var databases = finding.Properties.IsDatabase ? clients : [];
            return databases.Select(client => client.DescribeMainDatabase()).OfType<string>().FirstOrDefault() is { } reason
                ? new(CodeUsage.Required, reason) { IsPresumed = true }
                : new(CodeUsage.Required, doubt, PremiseBasis.Unknown);
        }

        if (calls.Exists(call => call.Need.Level != DependencyStrength.Soft))
        {
            return new(CodeUsage.Limited, "only startup code, health checks or work that runs again require it");
        }

        return calls is [var first, ..]
            ? new(CodeUsage.Handled, first.Need.Reason ?? "its failure is handled")
            : new(CodeUsage.Unreached, "no route, consumer or job calls it");
    }

    /// <summary>Returns why a program may require the client although no path shows it; null if it does not.</summary>
    private static string? FindDoubt(CodeFinding finding, ClientUse client, bool isCalled, bool hasUnknownEntries)
    {
        // A package can get a database from the container, or run the code of a client that the program registers but never calls.
        var mayPackageCallIt = finding.Properties.IsDatabase || (!isCalled && !finding.Properties.IsRegisteredByLibrary);
        var possible = client.Calls.Find(call => call.Need.Level > DependencyStrength.Soft && ClientUse.IsWork(call));
        return client switch
        {
            _ when possible is not null => possible.Need.Reason ?? "it depends on the settings of the deployment",
            _ when hasUnknownEntries => $"the entry points of '{client.Program.AssemblyName}' are not all known",
            { IsKnown: false } => "the call graph does not contain this client",
            { HasNoWork: true } when finding.Properties.IsDatabase => CodeDependency.UnreachedReason,
            _ => client
                .Program.Entries.SelectMany(entry => entry.GetUnresolvedWork())
                .FirstOrDefault(call => mayPackageCallIt || call.What != UnknownFact.PackageCallSubject)
                ?.Reason,
        };
    }
}

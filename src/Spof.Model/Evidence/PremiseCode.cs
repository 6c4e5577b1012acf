using System.Text.Json;

namespace Spof.Model;

/// <summary>Identifies a kind of premise that users answer under <c>premises</c> in <c>spof.yml</c>. The names are stored there.</summary>
public enum PremiseCode
{
    /// <summary>A route or job requires a client. The subjects are the client and its project.</summary>
    Required,

    /// <summary>Production runs some code. The subjects are its name and its project.</summary>
    Used,

    /// <summary>Something uses the Data Protection keys of a project.</summary>
    KeysUsed,

    /// <summary>A client does not retry. The subjects are the client, its file and, if it is known, its address.</summary>
    NoRetries,

    /// <summary>The missing packages add no retries. The subject is the first of them.</summary>
    NoRetriesFrom,

    /// <summary>State is not shared between instances. The subjects are its name and its file.</summary>
    Unshared,

    /// <summary>Only one instance may run some work, or use an ID. The subjects are its name and its file.</summary>
    Exclusive,

    /// <summary>Nothing unread changes how a workload listens.</summary>
    DefaultListener,

    /// <summary>No unread setting of a workload maps a path.</summary>
    Unmapped,

    /// <summary>No library of a workload answers a path.</summary>
    Unanswered,

    /// <summary>A migration of a workload can outlast its probe.</summary>
    SlowMigration,

    /// <summary>The cluster has the usual number of zones.</summary>
    FewZones,

    /// <summary>A workload is updated while it runs its fewest instances.</summary>
    UpdatedAtMinimum,

    /// <summary>A new pod of a workload can get another host.</summary>
    ChangesHost,

    /// <summary>Background work must run while there are no requests.</summary>
    RunsWhenIdle,

    /// <summary>A component fails a check. The subjects are the component and the concept of the check.</summary>
    FailedCheck,

    /// <summary>A caller stays connected during the failover of a server.</summary>
    StaysConnected,
}

/// <summary>Creates the IDs of premises.</summary>
public static class PremiseCodeExtensions
{
    /// <summary>Returns an ID such as <c>no-retries(Mail, src/Program.cs)</c>. Null subjects are left out.</summary>
    public static string FormatId(this PremiseCode code, params string?[] subjects) =>
        $"{JsonNamingPolicy.KebabCaseLower.ConvertName(code.ToString())}({string.Join(", ", subjects.OfType<string>())})";
}

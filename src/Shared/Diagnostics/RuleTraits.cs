// Spof.Model compiles this file too. Spof.Code sees both copies, so they are in different namespaces.
#if SPOF_MODEL
namespace Spof.Model;

#else
namespace SpofAnalyzers.Rules.Traits;

#endif

/// <summary>Specifies what the findings of a rule are about.</summary>
#if SPOF_MODEL
public
#else
internal
#endif
enum RuleSubject
{
    /// <summary>Code or a setting that is none of the following.</summary>
    Other,

    /// <summary>The way in which a program calls a server.</summary>
    Client,

    /// <summary>Data in a field or collection of the program.</summary>
    Memory,

    /// <summary>Data that a library keeps in the process or on its disk.</summary>
    State,

    /// <summary>Files on the local disk.</summary>
    Files,

    /// <summary>Periodic work that each instance repeats.</summary>
    Timer,

    /// <summary>A database setup that each instance runs at startup.</summary>
    Migration,

    /// <summary>The failure of a component or a failure domain.</summary>
    Failure,

    /// <summary>The replication of a store.</summary>
    Replication,

    /// <summary>The zones of a cloud resource.</summary>
    Zones,

    /// <summary>A difference from the baseline.</summary>
    Change,

    /// <summary>What one failed call leaves behind, whichever server it has called.</summary>
    Outcome,
}

/// <summary>Specifies how production must use the code of a finding for it to matter.</summary>
#if SPOF_MODEL
public
#else
internal
#endif
enum RequiredUse
{
    /// <summary>It matters in any case.</summary>
    None,

    /// <summary>A program runs the code.</summary>
    Execution,

    /// <summary>A program runs the code, and cannot start without the server.</summary>
    Startup,

    /// <summary>A program calls the client.</summary>
    Call,

    /// <summary>A route or job fails if the call does, and nothing retries it.</summary>
    FailingCall,

    /// <summary>A probe of the deployment calls the program.</summary>
    Probe,
}

/// <summary>Declares how a scan treats the findings of a rule. Later stages read this instead of the rule's ID.</summary>
/// <param name="Subject">What the findings are about.</param>
/// <param name="Use">How production must use their code.</param>
/// <param name="Cause">The problem in a few words, such as "no retries"; null if tables do not show it.</param>
/// <param name="Action">The fix in a few words; null to take it from the finding.</param>
#if SPOF_MODEL
public
#else
internal
#endif
sealed record RuleTraits(
    RuleSubject Subject = RuleSubject.Other,
    RequiredUse Use = RequiredUse.None,
    string? Cause = null,
    string? Action = null
)
{
    /// <summary>The traits of a rule that declares none.</summary>
    public static RuleTraits Default { get; } = new();

    /// <summary>What a second instance would not share, such as "the local files"; null if each finding names it.</summary>
    public string? Content { get; init; }

    /// <summary>The ID of the system rule whose finding about the same line this one is part of; null if there is none.</summary>
    public string? IncludedIn { get; init; }

    /// <summary>
    /// True if a warning means that requests fail or data is lost while nothing is down, or that a probe spreads a failure.
    /// </summary>
    public bool IsHarmful { get; init; }

    /// <summary>True for data that each instance has to itself.</summary>
    public bool IsAboutData => Subject is RuleSubject.Memory or RuleSubject.State or RuleSubject.Files;

    /// <summary>True for work that each instance repeats.</summary>
    public bool IsAboutWork => Subject is RuleSubject.Timer or RuleSubject.Migration;

    /// <summary>True if the findings keep a program from running a second instance.</summary>
    public bool IsAboutInstances => IsAboutData || IsAboutWork;
}

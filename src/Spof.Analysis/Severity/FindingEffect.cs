namespace Spof.Analysis.Severity;

/// <summary>Specifies what happens if a finding is not fixed.</summary>
internal enum FindingEffect
{
    /// <summary>One failure takes down an entry point.</summary>
    Outage,

    /// <summary>The data is inconsistent even if nothing fails.</summary>
    InconsistentData,

    /// <summary>The change causes an outage or removes redundancy.</summary>
    HarmfulChange,

    /// <summary>The change relies on a fallback, or has an unknown effect.</summary>
    RiskyChange,

    /// <summary>The system stops or misses its SLO in normal operation.</summary>
    Malfunction,

    /// <summary>A short or partial failure becomes a long or complete one.</summary>
    SpreadingFailure,

    /// <summary>Requests or data are lost in normal operation.</summary>
    LostWork,

    /// <summary>It blocks startup.</summary>
    BlockedStartup,

    /// <summary>One failure overloads the remaining instances.</summary>
    Overload,

    /// <summary>The failure of a host or zone takes down an entry point.</summary>
    DomainOutage,

    /// <summary>It makes outages longer or more frequent.</summary>
    ReducedAvailability,

    /// <summary>It takes the failure of a region.</summary>
    RegionOutage,

    /// <summary>It causes no outage by itself.</summary>
    Weakness,
}

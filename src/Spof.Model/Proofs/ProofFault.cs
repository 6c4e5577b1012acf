namespace Spof.Model;

/// <summary>Specifies how a service broke under <c>spof prove</c>, in the order of reports.</summary>
public enum FaultKind
{
    /// <summary>A process ended during an outage or after it.</summary>
    Crash,

    /// <summary>A program did not work again after an outage.</summary>
    NoRecovery,

    /// <summary>A loop or timer did not run again after an outage.</summary>
    EndedWork,

    /// <summary>A copy did not start beside another one, or after it.</summary>
    FailedStart,
    InstancesDiffer,
    DataLoss,

    /// <summary>A route failed during a short outage, which it was required to survive.</summary>
    ShortOutage,
}

/// <summary>A way in which a service broke, whether or not the scan predicted it.</summary>
/// <param name="Claim">The test that showed it.</param>
/// <param name="Kind">What broke.</param>
/// <param name="Acceptance">The valid acceptance of its risk; null if it fails the run.</param>
public sealed record ProofFault(Claim Claim, FaultKind Kind, Acceptance? Acceptance)
{
    /// <summary>Returns the fault as a clause, such as "instances of web differ".</summary>
    public string Describe() =>
        Kind switch
        {
            FaultKind.Crash => $"{Claim.Program} crashes without {Claim.Dependency}",
            FaultKind.NoRecovery => $"{Claim.Program} does not recover from an outage of {Claim.Dependency}",
            FaultKind.EndedWork => $"background work of {Claim.Program} ends without {Claim.Dependency}",
            FaultKind.FailedStart => $"an instance of {Claim.Program} does not start",
            FaultKind.InstancesDiffer => $"instances of {Claim.Program} differ",
            FaultKind.DataLoss => $"a restart of {Claim.Program} loses data",
            _ => $"{Claim.Program} does not survive a {Claim.Phase.Describe()} of {Claim.Dependency}",
        };
}

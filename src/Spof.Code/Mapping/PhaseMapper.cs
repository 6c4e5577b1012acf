using SpofAnalyzers.Code;

namespace Spof.Code.Mapping;

/// <summary>Converts the phase in which code uses a dependency to the phase in the code model.</summary>
internal static class PhaseMapper
{
    /// <summary>Returns the phase. In a worker, request work counts as background work, because no caller waits for it.</summary>
    public static UsagePhases ToPhase(UsePhase use, ProjectKind kind)
    {
        UsagePhases phase = 0;
        if (use.HasFlag(UsePhase.Startup))
        {
            phase |= UsagePhases.Startup;
        }

        if (use.HasFlag(UsePhase.Request))
        {
            phase |= kind == ProjectKind.Worker ? UsagePhases.Background : UsagePhases.Request;
        }

        if (use.HasFlag(UsePhase.Background))
        {
            phase |= UsagePhases.Background;
        }

        return phase;
    }
}

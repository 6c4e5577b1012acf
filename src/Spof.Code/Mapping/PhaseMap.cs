using SpofAnalyzers.Code;

namespace Spof.Code.Mapping;

/// <summary>Converts the phase in which code uses a dependency to the phase in the code model.</summary>
internal static class PhaseMap
{
    /// <summary>Returns the phase. In a worker, request work counts as background work, because no caller waits for it.</summary>
    public static Phase ToPhase(UsePhase use, ProjectKind kind)
    {
        Phase phase = 0;
        if (use.HasFlag(UsePhase.Startup))
        {
            phase |= Phase.Startup;
        }

        if (use.HasFlag(UsePhase.Request))
        {
            phase |= kind == ProjectKind.Worker ? Phase.Background : Phase.Request;
        }

        if (use.HasFlag(UsePhase.Background))
        {
            phase |= Phase.Background;
        }

        return phase;
    }
}

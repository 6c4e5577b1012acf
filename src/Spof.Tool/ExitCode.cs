using Spof.Analysis;

namespace Spof.Tool;

/// <summary>
/// The exit codes of the tool. If several apply, the precedence is <see cref="Failure"/>, <see cref="Cancelled"/>,
/// <see cref="NothingToAnalyze"/>, <see cref="Incomplete"/>, <see cref="GateFailed"/>, <see cref="Passed"/>.
/// </summary>
internal enum ExitCode
{
    /// <summary>The command completed and the quality gate passed. There may still be findings.</summary>
    Passed = 0,

    /// <summary>The command completed, and at least one finding has a severity that fails the quality gate.</summary>
    GateFailed = 1,

    /// <summary>An option or setting is invalid, the target does not exist, or nothing could be loaded.</summary>
    Failure = 2,

    /// <summary>There are no projects and no manifests, or no analyzed target has an entry point.</summary>
    NothingToAnalyze = 3,

    /// <summary>
    /// The command completed, but coverage is below the required minimum, or --strict found an unreadable input.
    /// </summary>
    Incomplete = 4,

    Cancelled = 130,
}

internal static class GateResultExtensions
{
    extension(GateResult gate)
    {
        /// <summary>The exit code for the decision.</summary>
        public ExitCode Code =>
            gate.Outcome switch
            {
                GateOutcome.Passed => ExitCode.Passed,
                GateOutcome.Failed => ExitCode.GateFailed,
                GateOutcome.NothingToAnalyze => ExitCode.NothingToAnalyze,
                _ => ExitCode.Incomplete,
            };
    }
}

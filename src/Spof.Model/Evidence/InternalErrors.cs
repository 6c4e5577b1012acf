using System.Diagnostics;

namespace Spof.Model;

/// <summary>
/// Handles exceptions that are bugs in this tool. Inside one unit of input, such as a file, chart or project, the exception
/// becomes a gap. Outside of a unit, it ends the command. Descriptions omit the exception message, because it can quote a secret
/// from a scanned file.
/// </summary>
public static class InternalErrors
{
    private const string PhaseKey = "spof.phase";

    /// <summary>Runs the work for one unit of input and reports an exception as a gap. Cancellation is not caught.</summary>
    /// <param name="at">The file that defines the unit.</param>
    /// <param name="phase">
    /// A phrase that follows "while", such as "reading a Compose project". It must not quote scanned text.
    /// </param>
    /// <param name="reportGap">Receives the gap if the work throws.</param>
    /// <param name="work">The work to run.</param>
    public static void RunIsolated(SourcePosition at, string phase, Action<Gap> reportGap, Action work)
    {
        try
        {
            work();
        }
        catch (Exception exception) when (!IsCancellation(exception))
        {
            reportGap(ToGap(exception, at, phase));
        }
    }

    /// <summary>Creates the gap for a unit whose reader threw. The parameters are those of <see cref="RunIsolated"/>.</summary>
    public static Gap ToGap(Exception exception, SourcePosition at, string phase) =>
        new(at, $"Internal error while {phase} ({DescribeCause(exception)}). Please report it.", GapKind.Error)
        {
            IsInternalError = true,
        };

    /// <summary>
    /// Runs work that does not belong to a single input. An exception is rethrown, tagged with the innermost phase for
    /// <see cref="Describe"/>.
    /// </summary>
    /// <param name="phase">A phrase that follows "while", such as "linking the target 'k8s'".</param>
    /// <param name="work">The work to run.</param>
    public static T RunPhase<T>(string phase, Func<T> work)
    {
        try
        {
            return work();
        }
        catch (Exception exception) when (!exception.Data.Contains(PhaseKey))
        {
            exception.Data[PhaseKey] = phase;
            throw;
        }
    }

    /// <inheritdoc cref="RunPhase{T}"/>
    public static void RunPhase(string phase, Action work) => RunPhase(phase, () =>
        {
            work();
            return true;
        });

    /// <summary>
    /// Describes an exception that ended a command: "internal error while linking (FormatException in Linker.Link)".
    /// </summary>
    public static string Describe(Exception exception) =>
        exception.Data[PhaseKey] is string phase
            ? $"internal error while {phase} ({DescribeCause(exception)})"
            : $"internal error ({DescribeCause(exception)})";

    /// <summary>Returns whether the exception is a cancellation, even if a parallel loop has wrapped it.</summary>
    public static bool IsCancellation(Exception exception) =>
        exception is OperationCanceledException
        || (exception is AggregateException aggregate && aggregate.InnerExceptions.Any(IsCancellation));

    /// <summary>Returns the exception type and this tool's innermost method. The Native AOT build has no method names.</summary>
    private static string DescribeCause(Exception exception)
    {
        var cause = exception is AggregateException ? exception.GetBaseException() : exception;
        foreach (var frame in new StackTrace(cause).GetFrames())
        {
            if (DiagnosticMethodInfo.Create(frame) is { DeclaringTypeName: ['S', 'p', 'o', 'f', ..] type } method)
            {
                // A lambda is a method of a generated nested type, and its own name contains that of the enclosing method.
                var outerType = type.Split('+')[0].Split('.')[^1];
                return $"{cause.GetType().Name} in {outerType}.{method.Name}";
            }
        }

        return cause.GetType().Name;
    }
}

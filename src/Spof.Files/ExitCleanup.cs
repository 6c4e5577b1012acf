using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Spof.Files;

/// <summary>
/// An action that runs once: when it is disposed, or else when the process exits. A <c>finally</c> block does not run after
/// <see cref="Environment.Exit"/>, or after a signal that the command does not answer in time.
/// </summary>
internal sealed class ExitCleanup : IDisposable
{
    /// <summary>The exit code for SIGHUP and SIGQUIT, the same as for a canceled command.</summary>
    private const int Canceled = 130;

    private static readonly TimeSpan ChildExitTimeout = TimeSpan.FromSeconds(5);
    private static readonly Lock Gate = new();
    private static readonly List<ExitCleanup> Pending = [];
    private static PosixSignalRegistration[]? s_signals;

    private readonly Action _action;

    /// <summary>Registers the action. At exit, later actions run first.</summary>
    /// <param name="action">It must not wait for another thread that uses this class.</param>
    public ExitCleanup(Action action)
    {
        _action = action;
        lock (Gate)
        {
            s_signals ??= Subscribe();
            Pending.Add(this);
        }
    }

    /// <summary>Registers the end of a child process and its descendants, which must not write to a folder that is being deleted.</summary>
    public static ExitCleanup CreateForChild(Process child) =>
        new(() =>
        {
            child.Kill(entireProcessTree: true);
            child.WaitForExit(ChildExitTimeout);
        });

    /// <summary>Runs a short step that the cleanup at exit must not overlap. Once the process is exiting, the call never returns.</summary>
    public static T RunBeforeExit<T>(Func<T> step)
    {
        lock (Gate)
        {
            return step();
        }
    }

    /// <summary>Runs the action unless it has already run. File system errors are ignored, so they do not hide the command's result.</summary>
    public void Dispose()
    {
        lock (Gate)
        {
            try
            {
                if (Pending.Remove(this))
                {
                    _action();
                }
            }
            catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
            {
                // The other actions must still run.
            }
        }
    }

    /// <summary>The command line handles SIGINT and SIGTERM, and then exits normally.</summary>
    private static PosixSignalRegistration[] Subscribe()
    {
        AppDomain.CurrentDomain.ProcessExit += (_, _) => RunAll();
        return Array.ConvertAll([PosixSignal.SIGHUP, PosixSignal.SIGQUIT], signal =>
            PosixSignalRegistration.Create(signal, _ => Environment.Exit(Canceled))
        );
    }

    /// <summary>The lock is never released: other threads still run, and must not create files or report on deleted ones.</summary>
    private static void RunAll()
    {
        Gate.Enter();
        while (Pending is [.., var last])
        {
            last.Dispose();
        }
    }
}

using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Spof.Files;

/// <summary>
/// Runs an action once, on disposal or at process exit. A <c>finally</c> block is not enough, because it does not run after
/// <see cref="Environment.Exit"/> or after a signal that the command does not handle in time.
/// </summary>
internal sealed class ExitCleanup : IDisposable
{
    /// <summary>The exit code for SIGHUP and SIGQUIT, the same as for a canceled command.</summary>
    private const int CanceledExitCode = 130;

    private static readonly TimeSpan ChildExitTimeout = TimeSpan.FromSeconds(5);
    private static readonly Lock Gate = new();
    private static readonly List<ExitCleanup> PendingCleanups = [];
    private static PosixSignalRegistration[]? s_signalRegistrations;

    private readonly Action _action;

    /// <summary>Registers the action. At exit, later actions run first.</summary>
    /// <param name="action">The cleanup action. It must not wait for another thread that uses this class.</param>
    public ExitCleanup(Action action)
    {
        _action = action;
        lock (Gate)
        {
            s_signalRegistrations ??= SubscribeToProcessExit();
            PendingCleanups.Add(this);
        }
    }

    /// <summary>
    /// Registers a cleanup that kills a process tree, so that it cannot write to a folder that is being deleted.
    /// </summary>
    public static ExitCleanup CreateForChild(Process child) =>
        new(() =>
        {
            child.Kill(entireProcessTree: true);
            child.WaitForExit(ChildExitTimeout);
        });

    /// <summary>
    /// Runs a short step under the cleanup lock, so that exit cleanup cannot start between creating a resource and registering
    /// its cleanup. If the process is already exiting, the call blocks forever.
    /// </summary>
    public static T RunUnlessExiting<T>(Func<T> step)
    {
        lock (Gate)
        {
            return step();
        }
    }

    /// <summary>
    /// Runs the action if it has not run yet. I/O errors are ignored so that they do not hide the command result.
    /// </summary>
    public void Dispose()
    {
        lock (Gate)
        {
            try
            {
                if (PendingCleanups.Remove(this))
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

    /// <summary>Subscribes to process exit, SIGHUP and SIGQUIT. The command line already handles SIGINT and SIGTERM.</summary>
    private static PosixSignalRegistration[] SubscribeToProcessExit()
    {
        AppDomain.CurrentDomain.ProcessExit += (_, _) => RunAll();
        return Array.ConvertAll([PosixSignal.SIGHUP, PosixSignal.SIGQUIT], signal =>
            PosixSignalRegistration.Create(signal, _ => Environment.Exit(CanceledExitCode))
        );
    }

    /// <summary>
    /// Runs all pending actions. The lock is never released, so that other threads cannot create files or report deleted ones.
    /// </summary>
    private static void RunAll()
    {
        Gate.Enter();
        while (PendingCleanups is [.., var last])
        {
            last.Dispose();
        }
    }
}

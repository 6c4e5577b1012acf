using System.Diagnostics;
using System.Diagnostics.Tracing;
using System.Globalization;
using Spof.Proving.Guard;
using Spof.Proving.Programs;

/// <summary>The entry point that the runtime calls for <c>DOTNET_STARTUP_HOOKS</c>. It must not have a namespace.</summary>
internal static class StartupHook
{
    private static readonly TimeSpan ParentCheckInterval = TimeSpan.FromMilliseconds(500);

    /// <summary>Keeps the listeners alive.</summary>
    internal static EventListener[]? Listeners { get; private set; }

    public static void Initialize()
    {
        Listeners = [new ConnectionGuard(), new SocketReporter(), new ExceptionReporter()];
        new Thread(ExitWithParent) { IsBackground = true }.Start();
    }

    /// <summary>Ends the program if the tool is killed and cannot stop it.</summary>
    private static void ExitWithParent()
    {
        try
        {
            var id = int.Parse(Environment.GetEnvironmentVariable(GuardProtocol.ParentVariable), CultureInfo.InvariantCulture);
            using var parent = Process.GetProcessById(id);
            while (!parent.HasExited)
            {
                Thread.Sleep(ParentCheckInterval);
            }
        }
        catch (ArgumentException)
        {
            // The tool has already ended.
        }

        Process.GetCurrentProcess().Kill();
    }
}

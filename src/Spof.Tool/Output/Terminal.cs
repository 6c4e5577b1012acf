using System.Runtime.InteropServices;

namespace Spof.Tool.Output;

/// <summary>Detects the width and color support of the terminal.</summary>
internal static class Terminal
{
    private const int NarrowestScreen = 60;
    private const int WidestScreen = 160;

    /// <summary>Returns the width and color support of an output.</summary>
    /// <param name="output">Standard output, standard error, or a writer that a test supplies.</param>
    /// <param name="colour">"always", "never", or "auto" to decide from the terminal and the environment variables.</param>
    public static Screen Behind(TextWriter output, string colour)
    {
        var isTerminal =
            (ReferenceEquals(output, Console.Out) && !Console.IsOutputRedirected)
            || (ReferenceEquals(output, Console.Error) && !Console.IsErrorRedirected);
        return new Screen(
            isTerminal ? Width() : Screen.None.Width,
            colour == "always" || (colour == "auto" && WantsColour(isTerminal))
        );
    }

    // Per https://no-color.org and https://force-color.org, any non-empty value enables the variable.
    private static bool WantsColour(bool isTerminal) =>
        !IsSet("NO_COLOR")
        && (IsSet("FORCE_COLOR") || (isTerminal && Environment.GetEnvironmentVariable("TERM") != "dumb" && UnderstandsCodes()));

    private static bool IsSet(string variable) => Environment.GetEnvironmentVariable(variable) is { Length: > 0 };

    private static int Width()
    {
        try
        {
            return Console.WindowWidth is > 0 and var width
                ? Math.Clamp(width, NarrowestScreen, WidestScreen)
                : Screen.None.Width;
        }
        catch (IOException)
        {
            return Screen.None.Width;
        }
    }

    /// <summary>Enables ANSI escape codes, which a Windows console processes only on request.</summary>
    private static bool UnderstandsCodes()
    {
        const int StandardOutput = -11;
        const uint ProcessesCodes = 4;
        return !OperatingSystem.IsWindows()
            || (
                GetStdHandle(StandardOutput) is var console
                && GetConsoleMode(console, out var mode)
                && SetConsoleMode(console, mode | ProcessesCodes)
            );
    }

    [DllImport("kernel32.dll")]
    private static extern nint GetStdHandle(int device);

    [DllImport("kernel32.dll")]
    [return: MarshalAs(UnmanagedType.Bool)]
    private static extern bool GetConsoleMode(nint console, out uint mode);

    [DllImport("kernel32.dll")]
    [return: MarshalAs(UnmanagedType.Bool)]
    private static extern bool SetConsoleMode(nint console, uint mode);
}

using System.Runtime.InteropServices;

namespace Spof.Tool.Output;

/// <summary>What the terminal behind an output can show.</summary>
internal static class Terminal
{
    private const int NarrowestScreen = 60;
    private const int WidestScreen = 160;

    /// <param name="output">Standard output or error, or what a test put in its place.</param>
    /// <param name="colour">"always", "never", or "auto": where a terminal shows it and the environment does not object.</param>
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

    // https://no-color.org and https://force-color.org: any text that is not empty counts.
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

    /// <summary>A console of Windows takes escape codes only after it was asked to.</summary>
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

using System.Runtime.InteropServices;

namespace Spof.Tool.Output;

/// <summary>Detects the width and color support of the terminal.</summary>
internal static class Terminal
{
    private const int MinScreenWidth = 60;
    private const int MaxScreenWidth = 160;

    /// <summary>Returns the width and color support of an output.</summary>
    /// <param name="output">Standard output, standard error, or a writer that a test supplies.</param>
    /// <param name="colorMode">"always", "never", or "auto" to decide from the terminal and the environment variables.</param>
    public static TerminalStyle DetectStyle(TextWriter output, string colorMode)
    {
        var isTerminal =
            (ReferenceEquals(output, Console.Out) && !Console.IsOutputRedirected)
            || (ReferenceEquals(output, Console.Error) && !Console.IsErrorRedirected);
        var width = isTerminal ? GetConsoleWidth() : TerminalStyle.Plain.Width;
        var useColor = colorMode == "always" || (colorMode == "auto" && ShouldUseColor(isTerminal));
        return new TerminalStyle(width, useColor);
    }

    // Per https://no-color.org and https://force-color.org, any non-empty value enables the variable.
    private static bool ShouldUseColor(bool isTerminal) =>
        !IsEnvironmentVariableSet("NO_COLOR")
        && (
            IsEnvironmentVariableSet("FORCE_COLOR")
            || (isTerminal && Environment.GetEnvironmentVariable("TERM") != "dumb" && TryEnableAnsiEscapeCodes())
        );

    public static bool IsEnvironmentVariableSet(string variable) =>
        Environment.GetEnvironmentVariable(variable) is { Length: > 0 };

    private static int GetConsoleWidth()
    {
        try
        {
            return Console.WindowWidth is > 0 and var width
                ? Math.Clamp(width, MinScreenWidth, MaxScreenWidth)
                : TerminalStyle.Plain.Width;
        }
        catch (IOException)
        {
            return TerminalStyle.Plain.Width;
        }
    }

    /// <summary>Enables ANSI escape codes, which a Windows console processes only on request.</summary>
    private static bool TryEnableAnsiEscapeCodes()
    {
        const int StandardOutput = -11;
        const uint EnableVirtualTerminalProcessing = 4;
        if (!OperatingSystem.IsWindows())
        {
            return true;
        }

        var console = GetStdHandle(StandardOutput);
        return GetConsoleMode(console, out var mode) && SetConsoleMode(console, mode | EnableVirtualTerminalProcessing);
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

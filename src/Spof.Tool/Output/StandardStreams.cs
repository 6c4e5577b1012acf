using System.Text;

namespace Spof.Tool.Output;

/// <summary>Sets the encoding of standard output and standard error.</summary>
/// <remarks>
/// By default, .NET uses the code page of the console or the locale, and writes a missing character as <c>?</c>. That would turn
/// the mark of an error into that of an open question.
/// </remarks>
internal static class StandardStreams
{
    /// <summary>Makes pipes and files UTF-8, and uses ASCII marks on a terminal that may lack the others.</summary>
    public static void Configure()
    {
        if (OperatingSystem.IsWindows())
        {
            // Unlike UTF-8, this does not change the code page, which the shell would keep afterward.
            Console.OutputEncoding = Encoding.Unicode;
        }

        Console.SetOut(
            Console.IsOutputRedirected ? CreateUtf8Writer(Console.OpenStandardOutput()) : AdaptToTerminal(Console.Out)
        );
        Console.SetError(
            Console.IsErrorRedirected ? CreateUtf8Writer(Console.OpenStandardError()) : AdaptToTerminal(Console.Error)
        );
    }

    private static StreamWriter CreateUtf8Writer(Stream stream) =>
        new(stream, new UTF8Encoding(encoderShouldEmitUTF8Identifier: false)) { AutoFlush = true };

    private static TextWriter AdaptToTerminal(TextWriter terminal) =>
        HasUnicodeMarks() ? terminal : new AsciiMarkWriter(terminal);

    /// <summary>Windows Terminal and editors identify themselves. The classic Windows console has no fallback for its font.</summary>
    private static bool HasUnicodeMarks() =>
        OperatingSystem.IsWindows()
            ? Terminal.IsEnvironmentVariableSet("WT_SESSION") || Terminal.IsEnvironmentVariableSet("TERM_PROGRAM")
            : Console.OutputEncoding.CodePage == Encoding.UTF8.CodePage;
}

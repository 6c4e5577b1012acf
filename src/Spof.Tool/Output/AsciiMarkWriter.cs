using System.Text;

namespace Spof.Tool.Output;

/// <summary>Replaces each mark of a report with one ASCII character, so that columns stay aligned.</summary>
internal sealed class AsciiMarkWriter(TextWriter terminal) : TextWriter
{
    public override Encoding Encoding => terminal.Encoding;

    public override void Write(char value) => terminal.Write(Replace(value));

    public override void Write(string? value) => terminal.Write(value?.Select(Replace).ToArray());

    public override void Write(char[] buffer, int index, int count) => Write(new string(buffer, index, count));

    public override void Flush() => terminal.Flush();

    private static char Replace(char character) =>
        character switch
        {
            '✖' => 'X',
            '✓' => '+',
            '·' or '•' or '−' or '─' => '-',
            '═' => '=',
            '…' => '~',
            '→' => '>',
            '×' => 'x',
            '÷' => '/',
            '¦' => '|',
            _ => character,
        };
}

using System.Text;
using Spof.Manifests.Values;

namespace Spof.Manifests.Templates;

/// <summary>
/// Builds the output of a template and tracks the origin of each line: the first template location that wrote non-whitespace
/// text to the line, and the last value written to it.
/// </summary>
internal sealed class RenderedTextBuilder
{
    private readonly StringBuilder _text = new();
    private readonly List<LineOrigin> _lines = [default];
    private SourcePosition? _lastValuePosition;
    private UnknownValueInfo? _firstUnknownReason;

    /// <summary>Appends text and records the origin of its lines.</summary>
    /// <param name="text">The text to append.</param>
    /// <param name="getLineOrigin">Returns the origin of a line of the text, given its zero-based index.</param>
    public void Write(string text, Func<int, LineOrigin> getLineOrigin)
    {
        _text.Append(text);
        var lineIndex = 0;
        foreach (var line in text.AsSpan().Split('\n'))
        {
            if (lineIndex > 0)
            {
                _lines.Add(default);
            }

            if (text.Length == 0 || !text.AsSpan(line).IsWhiteSpace())
            {
                var (existing, added) = (_lines[^1], getLineOrigin(lineIndex));
                _lines[^1] = new(
                    existing.TemplatePosition ?? added.TemplatePosition,
                    added.ValuePosition ?? existing.ValuePosition,
                    existing.Unknown ?? added.Unknown
                );
                _lastValuePosition = added.ValuePosition ?? _lastValuePosition;
                _firstUnknownReason ??= added.Unknown;
            }

            lineIndex++;
        }
    }

    /// <summary>Appends the text of a value. The position and the unknown reason apply to lines that lack their own.</summary>
    public void Write(
        string text,
        Value value,
        SourcePosition? templatePosition = null,
        UnknownValueInfo? enclosingUnknown = null
    ) => Write(text, lineIndex =>
        {
            if (value.LineOrigins is not { } lines)
            {
                return new(templatePosition, value.At?.ValuePosition ?? value.At, value.Unknown ?? enclosingUnknown);
            }

            var origin = lines[Math.Min(lineIndex, lines.Count - 1)];
            return new(origin.TemplatePosition ?? templatePosition, origin.ValuePosition, origin.Unknown ?? enclosingUnknown);
        });

    public Value ToValue() => new(_text.ToString(), _lastValuePosition) { LineOrigins = _lines, Unknown = _firstUnknownReason };
}

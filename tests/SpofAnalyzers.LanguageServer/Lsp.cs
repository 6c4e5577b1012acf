using System.Globalization;
using System.Text.Json.Nodes;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Text;

namespace SpofAnalyzers.LanguageServer;

/// <summary>Converts to and from Language Server Protocol objects. Lines and characters are zero-based.</summary>
internal static class Lsp
{
    public static JsonObject CreateDiagnostic(Diagnostic diagnostic, SourceText text) =>
        new()
        {
            ["range"] = CreateRange(diagnostic.Location.SourceSpan, text),
            ["severity"] = diagnostic.Severity switch
            {
                DiagnosticSeverity.Error => 1,
                DiagnosticSeverity.Warning => 2,
                _ => 3,
            },
            ["code"] = diagnostic.Id,
            ["codeDescription"] = new JsonObject { ["href"] = diagnostic.Descriptor.HelpLinkUri },
            ["source"] = "SpofAnalyzers",
            ["message"] = diagnostic.GetMessage(CultureInfo.InvariantCulture),
        };

    public static JsonObject CreateEdit(TextChange change, SourceText text) =>
        new() { ["range"] = CreateRange(change.Span, text), ["newText"] = change.NewText };

    public static TextSpan ParseSpan(JsonNode range, SourceText text) =>
        text.Lines.GetTextSpan(new LinePositionSpan(ConvertPosition(range["start"]!), ConvertPosition(range["end"]!)));

    private static LinePosition ConvertPosition(JsonNode position) => new((int)position["line"]!, (int)position["character"]!);

    private static JsonObject CreateRange(TextSpan span, SourceText text)
    {
        var lines = text.Lines.GetLinePositionSpan(span);
        return new JsonObject { ["start"] = ConvertPosition(lines.Start), ["end"] = ConvertPosition(lines.End) };
    }

    private static JsonObject ConvertPosition(LinePosition position) =>
        new() { ["line"] = position.Line, ["character"] = position.Character };
}

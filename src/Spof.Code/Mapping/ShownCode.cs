using System.Buffers;
using System.Text;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Text;
using Spof.Text;

namespace Spof.Code.Mapping;

/// <summary>
/// A line of code as it may be shown: its structure and its names. A text in it is shown only where its place says that it is a name or an
/// address; what else stands in quotes may be a secret, whatever it looks like. Comments are left out.
/// </summary>
internal static class ShownCode
{
    /// <summary>Digits of a number that is shown whatever they are.</summary>
    private const int LongestNumber = 5;

    private static readonly SearchValues<char> NameSigns = SearchValues.Create("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_ .,;()[]<>=!?&|+-");

    /// <summary>Calls whose first text is a name: of a client, a setting, a route, a queue.</summary>
    private static readonly string[] NamingCalls =
    [
        "Map", "Get", "Add", "Use", "CreateClient", "CreateSender", "CreateReceiver", "CreateProcessor", "CreateLogger", "BasicPublish", "BasicConsume", "BasicGet",
        "ReceiveEndpoint", "Subscribe", "Publish", "Host", "ToTable", "Entity", "Bind", "Configure", "WithName", "RequireRateLimiting", "Find", "Queue", "Exchange",
    ];

    /// <summary>Calls of a broker whose texts are all names.</summary>
    private static readonly string[] NamesOnly = ["Queue", "Exchange"];

    /// <summary>Last words of properties and parameters that hold names.</summary>
    private static readonly HashSet<string> NamingWords = new(StringComparer.Ordinal)
    {
        "host", "hostname", "server", "servers", "queue", "topic", "exchange", "address", "url", "uri", "endpoint", "path", "route", "routing", "schema", "database", "table", "container",
        "region", "zone", "name", "bucket", "subscription", "group", "pattern", "template", "section", "scheme", "type", "environment",
    };

    /// <param name="tree">The tree.</param>
    /// <param name="line">The line, or as much of it as is wanted.</param>
    public static string LineOf(SyntaxTree tree, TextSpan line)
    {
        var first = tree.GetRoot().FindToken(line.Start);
        if (OfNamesAlone(tree.GetText(), first, line) is { } plain)
        {
            return plain;
        }

        var shown = new StringBuilder(Math.Min(line.Length, 200));
        var end = -1;
        var around = first.Parent!;
        while (!around.FullSpan.Contains(line))
        {
            around = around.Parent!;
        }

        foreach (var token in around.DescendantTokens(line))
        {
            if (!token.Span.OverlapsWith(line))
            {
                continue;
            }

            if (end >= 0 && token.SpanStart > end)
            {
                shown.Append(' ');
            }

            shown.Append(Shown(token));
            end = token.Span.End;
        }

        // A text over several lines is one token.
        return shown.ToString().ReplaceLineEndings(" ");
    }

    /// <summary>
    /// A line that begins in code and has no sign that could open a text, a comment or a long number is shown as it stands, at a fraction of the cost; else null.
    /// </summary>
    private static string? OfNamesAlone(SourceText text, SyntaxToken first, TextSpan line) =>
        line.Contains(first.Span) && !first.IsKind(SyntaxKind.InterpolatedStringTextToken) && text.ToString(TextSpan.FromBounds(first.SpanStart, line.End)) is var rest
        && !rest.AsSpan().ContainsAnyExcept(NameSigns) && !rest.Contains("  ", StringComparison.Ordinal) && rest.Count(char.IsAsciiDigit) <= LongestNumber
            ? rest.TrimEnd() : null;

    private static string Shown(SyntaxToken token) => token.Kind() switch
    {
        SyntaxKind.StringLiteralToken or SyntaxKind.SingleLineRawStringLiteralToken or SyntaxKind.MultiLineRawStringLiteralToken
            or SyntaxKind.Utf8StringLiteralToken or SyntaxKind.Utf8SingleLineRawStringLiteralToken or SyntaxKind.Utf8MultiLineRawStringLiteralToken =>
            "\"" + ShownText.TextToShow(token.ValueText, IsName(token.Parent!, token.ValueText)) + "\"",
        SyntaxKind.InterpolatedStringTextToken => Part(token),
        SyntaxKind.NumericLiteralToken when token.Text.Count(char.IsAsciiDigit) > LongestNumber && !token.Text.EndsWith("000", StringComparison.Ordinal) => Redaction.Mask,
        _ => token.Text,
    };

    /// <summary>A piece of an interpolated text: an address at its beginning is shown, and the names of a path.</summary>
    private static string Part(SyntaxToken token)
    {
        if (token.Parent?.Parent is not InterpolatedStringExpressionSyntax whole)
        {
            return Redaction.Mask;
        }

        var isFirst = whole.Contents[0] == token.Parent;
        var text = token.ValueText;
        return isFirst ? ShownText.Beginning(text, whole.Contents.Count == 1, IsName(whole, text))
            : text.StartsWith('/') && whole.Contents[0] is InterpolationSyntax or InterpolatedStringTextSyntax { TextToken.ValueText: ['/', ..] } ? PathText.PathOfUrl(text)
            : text.All(c => !char.IsLetterOrDigit(c)) ? text
            : Redaction.Mask;
    }

    /// <summary>True where the place of a text says that it is a name.</summary>
    private static bool IsName(SyntaxNode literal, string text)
    {
        var place = literal.Parent;
        while (place is ParenthesizedExpressionSyntax or PostfixUnaryExpressionSyntax or BinaryExpressionSyntax { RawKind: (int)SyntaxKind.CoalesceExpression })
        {
            place = place.Parent;
        }

        return place switch
        {
            ArgumentSyntax { NameColon.Name.Identifier.ValueText: var name } => NamesSomething(name),
            ArgumentSyntax { Parent: BracketedArgumentListSyntax } => true,
            ArgumentSyntax { Parent: ArgumentListSyntax { Parent: InvocationExpressionSyntax call } list } argument =>
                NameOf(call) is var method && !SpeaksOfSecret(method) && NamingCalls.Any(n => method.StartsWith(n, StringComparison.Ordinal) && method != "Add")
                && (IsFirstText(list, argument) || NamesOnly.Any(n => method.StartsWith(n, StringComparison.Ordinal))),
            ArgumentSyntax { Parent: ArgumentListSyntax { Parent: ObjectCreationExpressionSyntax { Type: var type } } } => text.StartsWith('/') && type.ToString() is "Uri" or "HttpRequestMessage" or "RestRequest" or "PathString",
            AttributeArgumentSyntax { Parent.Parent: AttributeSyntax attribute } => !SpeaksOfSecret(attribute.Name.ToString()),
            AssignmentExpressionSyntax { Left: var left } => NamesSomething(left is MemberAccessExpressionSyntax member ? member.Name.Identifier.ValueText : (left as IdentifierNameSyntax)?.Identifier.ValueText ?? ""),
            _ => false,
        };
    }

    private static bool IsFirstText(ArgumentListSyntax list, ArgumentSyntax argument) =>
        list.Arguments.First(a => a.Expression is LiteralExpressionSyntax { RawKind: (int)SyntaxKind.StringLiteralExpression } or InterpolatedStringExpressionSyntax || a == argument) == argument;

    private static string NameOf(InvocationExpressionSyntax call) => call.Expression switch
    {
        MemberAccessExpressionSyntax member => member.Name.Identifier.ValueText,
        MemberBindingExpressionSyntax member => member.Name.Identifier.ValueText,
        SimpleNameSyntax name => name.Identifier.ValueText,
        _ => "",
    };

    private static bool NamesSomething(string name) => !SpeaksOfSecret(name) && KeyWords.SplitIntoWords(name) is [.., var last] && NamingWords.Contains(last);

    private static bool SpeaksOfSecret(string name) => Redaction.IsSecretKey(name) || Redaction.IsUserKey(name) || CodeSecrets.TakesCredentials(name);
}

using System.Buffers;
using System.Collections.Concurrent;
using System.Text;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Text;
using Spof.Text;
using SpofAnalyzers.Code;

namespace Spof.Code.Mapping;

/// <summary>
/// Redacts a line of code for display. Syntax and identifiers are kept and comments are removed. A string literal is kept
/// only if its position shows that it is a name or an address, because any other literal may be a secret.
/// </summary>
internal static class ShownCode
{
    /// <summary>The maximum number of digits in a numeric literal that is never masked.</summary>
    private const int LongestNumber = 5;

    /// <summary>The longest word of an exception message that is shown. A longer one may be a generated key.</summary>
    private const int LongestWord = 24;

    /// <summary>The longest interpolated string, in characters, that is checked as a whole for each of its pieces.</summary>
    private const int LongestInterpolation = 500;

    private static readonly SearchValues<char> SentenceSigns = SearchValues.Create(
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ .,'"
    );

    private static readonly SearchValues<char> NameSigns = SearchValues.Create(
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_ .,;()[]{}<>=!?:&|+-*%^~"
    );

    private static readonly SearchValues<char> PathSigns = SearchValues.Create(
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789/{}:*-"
    );

    /// <summary>Prefixes of methods whose first string argument names a client, a setting, a route or a queue.</summary>
    private static readonly string[] NamingCalls =
    [
        "Map",
        "Get",
        "Add",
        "Use",
        "CreateClient",
        "CreateSender",
        "CreateReceiver",
        "CreateProcessor",
        "CreateLogger",
        "BasicPublish",
        "BasicConsume",
        "BasicGet",
        "ReceiveEndpoint",
        "Subscribe",
        "Publish",
        "Host",
        "ToTable",
        "Entity",
        "Bind",
        "Configure",
        "WithName",
        "Redirect",
        "RequireRateLimiting",
        "Find",
        "Queue",
        "Exchange",
    ];

    /// <summary>Caches <see cref="IsNamingCall"/> by method name, because a few methods are called on many lines.</summary>
    private static readonly ConcurrentDictionary<string, bool> TakesName = new(StringComparer.Ordinal);

    /// <summary>Prefixes of methods whose string arguments are all names or paths.</summary>
    private static readonly string[] NamesOnly = ["Queue", "Exchange", "MapForwarder"];

    /// <summary>Words that, at the end of a property or parameter name, indicate that the value is a name.</summary>
    private static readonly HashSet<string> NamingWords = new(StringComparer.Ordinal)
    {
        "host",
        "hostname",
        "server",
        "servers",
        "queue",
        "topic",
        "exchange",
        "address",
        "url",
        "uri",
        "endpoint",
        "path",
        "route",
        "routing",
        "schema",
        "database",
        "table",
        "container",
        "region",
        "zone",
        "name",
        "bucket",
        "subscription",
        "group",
        "pattern",
        "template",
        "section",
        "scheme",
        "type",
        "environment",
    };

    /// <summary>Returns the text of a line without comments and with possible secrets masked.</summary>
    /// <param name="tree">The syntax tree that contains the line.</param>
    /// <param name="line">The span of the line, or of the part to show.</param>
    /// <param name="inLine">A node that starts on the line, if available. It saves a search from the root.</param>
    public static string LineOf(SyntaxTree tree, TextSpan line, SyntaxNode? inLine = null)
    {
        var (near, at) =
            inLine is null && tree.GetRoot().FindToken(line.Start) is var first
                ? (first.Parent!, first.SpanStart)
                : (inLine!, inLine!.SpanStart);
        var redacted = line.Contains(at) && IsPlainCode(near) ? OfPlainCode(near, tree.GetText(), line) : null;
        return redacted ?? RedactLine(OfTokens(tree, line));
    }

    /// <summary>
    /// Applies the text-based redaction as a second check. That check treats every "token" as a secret and masks the line's
    /// strings, so cancellation tokens are hidden from it.
    /// </summary>
    private static string RedactLine(string line)
    {
        const string Name = "ancellationToken";
        const string Alias = "ancellationT0ken";
        return Redaction
            .CodeLine(line.Replace(Name, Alias, StringComparison.Ordinal))
            .Replace(Alias, Name, StringComparison.Ordinal);
    }

    /// <summary>
    /// Returns false inside an interpolated string and in a file with syntax errors, where text that looks like identifiers
    /// may be arbitrary data.
    /// </summary>
    private static bool IsPlainCode(SyntaxNode node)
    {
        while (node is not InterpolatedStringExpressionSyntax && node.Parent is { } parent)
        {
            node = parent;
        }

        return node is CompilationUnitSyntax { ContainsDiagnostics: false };
    }

    /// <summary>
    /// Redacts a line on a fast path that copies identifiers and punctuation and queries the tree only for literals.
    /// Returns null if the line contains anything else, such as the end of a multiline comment or string.
    /// </summary>
    private static string? OfPlainCode(SyntaxNode near, SourceText text, TextSpan line)
    {
        var start = line.Start;
        while (char.IsWhiteSpace(text[start]))
        {
            start++;
        }

        var code = text.ToString(TextSpan.FromBounds(start, line.End)).TrimEnd();
        var (shown, copied, hasValues) = ("", 0, false);
        for (var at = EndOfNames(code, 0); at < code.Length; at = EndOfNames(code, copied))
        {
            while (!near.FullSpan.Contains(start + at))
            {
                near = near.Parent!;
            }

            var token = near.FindToken(start + at);
            if (
                token.Kind() is not (SyntaxKind.StringLiteralToken or SyntaxKind.NumericLiteralToken)
                || token.SpanStart != start + at
                || at + token.Span.Length > code.Length
            )
            {
                return null;
            }

            // Identifiers are not secrets, and a route path is already shown as the name of the route.
            hasValues |= !IsRoutePath(token);
            (shown, copied) = (string.Concat(shown, code.AsSpan(copied, at - copied), Shown(token)), at + token.Span.Length);
        }

        shown = copied == 0 ? code : string.Concat(shown, code.AsSpan(copied));
        return hasValues ? RedactLine(shown) : shown;
    }

    private static bool IsRoutePath(SyntaxToken literal) =>
        literal.Parent!.Parent is ArgumentSyntax { Parent.Parent: InvocationExpressionSyntax call }
        && NameOf(call) is "MapGet" or "MapPost" or "MapPut" or "MapPatch" or "MapDelete"
        && literal.ValueText is ['/', ..] path
        && !path.AsSpan().ContainsAnyExcept(PathSigns)
        && !path.Contains("//", StringComparison.Ordinal);

    /// <summary>Returns the index of the next number, repeated space, or character that may start a string or comment.</summary>
    private static int EndOfNames(string code, int at)
    {
        while (
            at < code.Length
            && NameSigns.Contains(code[at])
            && !(code[at] == ' ' && code[at - 1] == ' ')
            && !(char.IsAsciiDigit(code[at]) && (at == 0 || !(char.IsAsciiLetterOrDigit(code[at - 1]) || code[at - 1] == '_')))
        )
        {
            at++;
        }

        return at;
    }

    private static string OfTokens(SyntaxTree tree, TextSpan line)
    {
        var shown = new StringBuilder(Math.Min(line.Length, 200));
        var end = -1;
        var around = tree.GetRoot().FindToken(line.Start).Parent!;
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

        // A multiline string is a single token.
        return shown.ToString().ReplaceLineEndings(" ");
    }

    private static string Shown(SyntaxToken token) =>
        token.Kind() switch
        {
            SyntaxKind.StringLiteralToken
            or SyntaxKind.SingleLineRawStringLiteralToken
            or SyntaxKind.MultiLineRawStringLiteralToken
            or SyntaxKind.Utf8StringLiteralToken
            or SyntaxKind.Utf8SingleLineRawStringLiteralToken
            or SyntaxKind.Utf8MultiLineRawStringLiteralToken => "\"" + RedactLiteral(token.Parent!, token.ValueText) + "\"",
            SyntaxKind.InterpolatedStringTextToken => Part(token),
            SyntaxKind.NumericLiteralToken
                when token.Text.Count(char.IsAsciiDigit) > LongestNumber
                    && !token.Text.EndsWith("000", StringComparison.Ordinal) => Redaction.Mask,
            _ => token.Text,
        };

    private static string RedactLiteral(SyntaxNode literal, string text)
    {
        var isShown =
            IsSeparator(text)
            || IsPlainExceptionMessage(literal, text)
            || (IsPathPosition(literal) && PathText.IsNumberedName(text));
        return isShown ? text : ShownText.TextToShow(text, IsName(literal, text));
    }

    /// <summary>
    /// Returns true for the URI of a request and the template of a route attribute, which are paths even without a slash.
    /// </summary>
    private static bool IsPathPosition(SyntaxNode literal) =>
        literal.Parent switch
        {
            ArgumentSyntax argument => IsRequestUri(argument),
            AttributeArgumentSyntax { Parent.Parent: AttributeSyntax attribute } => attribute.Name.ToString()
                is "Route"
                    or "HttpGet"
                    or "HttpPost"
                    or "HttpPut"
                    or "HttpPatch"
                    or "HttpDelete",
            _ => false,
        };

    private static bool IsSeparator(string text) => text is "/" or "," or ";" or ":" or "." or " ";

    /// <summary>
    /// Returns true for the message of an exception that consists of plain words and does not mention credentials.
    /// </summary>
    private static bool IsPlainExceptionMessage(SyntaxNode literal, string text) =>
        literal.Parent is ArgumentSyntax { Parent.Parent: ObjectCreationExpressionSyntax creation }
        && creation.Type.GetLastToken().ValueText.EndsWith("Exception", StringComparison.Ordinal)
        && text.Contains(' ', StringComparison.Ordinal)
        && !text.AsSpan().ContainsAnyExcept(SentenceSigns)
        && text.Split(' ').All(word => word.Length <= LongestWord && !SpeaksOfSecret(word));

    /// <summary>Returns true if an interpolated string would be shown unchanged with a plain word in each of its holes.</summary>
    private static bool IsSafeAsWhole(InterpolatedStringExpressionSyntax whole)
    {
        if (whole.Span.Length > LongestInterpolation)
        {
            return false;
        }

        var text = string.Concat(
            whole.Contents.Select(part => (part as InterpolatedStringTextSyntax)?.TextToken.ValueText ?? "x")
        );

        // A colon after the scheme may start a password whose '@' is in a hole.
        var mayHaveUserInfo = !text.StartsWith('/') && text.IndexOf(':', UriText.SchemeLength(text, 0)) >= 0;
        return IsPlainExceptionMessage(whole, text) || (!mayHaveUserInfo && RedactLiteral(whole, text) == text);
    }

    /// <summary>Redacts a text segment of an interpolated string, keeping a leading address and path segment names.</summary>
    private static string Part(SyntaxToken token)
    {
        if (token.Parent?.Parent is not InterpolatedStringExpressionSyntax whole)
        {
            return Redaction.Mask;
        }

        if (IsSafeAsWhole(whole))
        {
            return token.ValueText;
        }

        var isFirst = whole.Contents[0] == token.Parent;
        var text = token.ValueText;
        if (isFirst)
        {
            return ShownText.Beginning(text, whole.Contents.Count == 1, IsName(whole, text));
        }

        var continuesPath =
            text.StartsWith('/')
            && whole.Contents[0] is InterpolationSyntax or InterpolatedStringTextSyntax { TextToken.ValueText: ['/', ..] };
        if (continuesPath)
        {
            return PathText.PathOfUrl(text);
        }

        return text.All(c => !char.IsLetterOrDigit(c)) ? text : Redaction.Mask;
    }

    /// <summary>Returns true if the syntactic position of a string literal indicates that it is a name.</summary>
    private static bool IsName(SyntaxNode literal, string text)
    {
        var place = literal.Parent;
        while (
            place
                is ParenthesizedExpressionSyntax
                    or PostfixUnaryExpressionSyntax
                    or BinaryExpressionSyntax { RawKind: (int)SyntaxKind.CoalesceExpression }
        )
        {
            place = place.Parent;
        }

        if (text.StartsWith('/') && place is BinaryExpressionSyntax { RawKind: (int)SyntaxKind.AddExpression } sum)
        {
            return IsPathAfterVariable(sum, literal) && IsName(sum, text);
        }

        return place switch
        {
            ArgumentSyntax argument when IsRequestUri(argument) => true,
            EqualsValueClauseSyntax { Parent: VariableDeclaratorSyntax variable } => DeclaresName(variable.Identifier.ValueText),
            EqualsValueClauseSyntax { Parent: PropertyDeclarationSyntax property } => DeclaresName(property.Identifier.ValueText),
            ArgumentSyntax { NameColon.Name.Identifier.ValueText: var name } => NamesSomething(name),
            ArgumentSyntax { Parent: BracketedArgumentListSyntax } => true,
            ArgumentSyntax { Parent: ArgumentListSyntax { Parent: InvocationExpressionSyntax call } list } argument =>
                IsNameArgument(NameOf(call), list, argument),
            ArgumentSyntax { Parent: ArgumentListSyntax { Parent: ObjectCreationExpressionSyntax { Type: var type } } } =>
                text.StartsWith('/') && type.ToString() is "Uri" or "HttpRequestMessage" or "RestRequest" or "PathString",
            AttributeArgumentSyntax { Parent.Parent: AttributeSyntax attribute } => !SpeaksOfSecret(attribute.Name.ToString()),
            AssignmentExpressionSyntax { Left: var left } => NamesSomething(
                left is MemberAccessExpressionSyntax member
                    ? member.Name.Identifier.ValueText
                    : (left as IdentifierNameSyntax)?.Identifier.ValueText ?? ""
            ),
            _ => false,
        };
    }

    private static bool IsNameArgument(string method, ArgumentListSyntax list, ArgumentSyntax argument) =>
        TakesName.GetOrAdd(method, IsNamingCall) && (IsFirstText(list, argument) || BeginsWith(method, NamesOnly));

    /// <summary>Returns true for the argument that holds the URI of an HTTP request, which is often relative.</summary>
    private static bool IsRequestUri(ArgumentSyntax argument)
    {
        if (argument is not { NameColon: null, Parent: ArgumentListSyntax list })
        {
            return false;
        }

        var position = list.Arguments.IndexOf(argument);
        return list.Parent switch
        {
            InvocationExpressionSyntax call => position == 0
                && HttpMethods.Sends(NameOf(call))
                && NameOf(call) is not ("Send" or "SendAsync"),
            ObjectCreationExpressionSyntax creation => (creation.Type.GetLastToken().ValueText, position) switch
            {
                ("HttpRequestMessage", 1) or ("RestRequest", 0) => true,
                ("Uri", 0) => list.Arguments
                    is [_, { Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Relative" } }],
                _ => false,
            },
            _ => false,
        };
    }

    /// <summary>
    /// Returns true for <c>baseUrl + "/orders"</c>. After another string or a webhook's URL, the path may be a key.
    /// </summary>
    private static bool IsPathAfterVariable(BinaryExpressionSyntax sum, SyntaxNode literal) =>
        sum.Right == literal
        && sum.Left is IdentifierNameSyntax or MemberAccessExpressionSyntax
        && !MentionsKeyWord(sum.Left.ToString());

    private static bool DeclaresName(string identifier) => NamesSomething(identifier) && !MentionsKeyWord(identifier);

    private static bool MentionsKeyWord(string code) => KeyWords.SplitIntoWords(code).Exists(PathText.PrecedesKey);

    private static bool IsNamingCall(string method) =>
        method is not ("Add" or "GetBytes") && BeginsWith(method, NamingCalls) && !SpeaksOfSecret(method);

    private static bool BeginsWith(string method, string[] starts) =>
        Array.Exists(starts, start => method.StartsWith(start, StringComparison.Ordinal));

    private static bool IsFirstText(ArgumentListSyntax list, ArgumentSyntax argument)
    {
        var firstStringIndex = list.Arguments.IndexOf(static a =>
            a.Expression
                is LiteralExpressionSyntax { RawKind: (int)SyntaxKind.StringLiteralExpression }
                    or InterpolatedStringExpressionSyntax
        );
        return firstStringIndex < 0 || firstStringIndex >= list.Arguments.IndexOf(argument);
    }

    private static string NameOf(InvocationExpressionSyntax call) =>
        call.Expression switch
        {
            MemberAccessExpressionSyntax member => member.Name.Identifier.ValueText,
            MemberBindingExpressionSyntax member => member.Name.Identifier.ValueText,
            SimpleNameSyntax name => name.Identifier.ValueText,
            _ => "",
        };

    private static bool NamesSomething(string name) =>
        !SpeaksOfSecret(name) && KeyWords.SplitIntoWords(name) is [.., var last] && NamingWords.Contains(last);

    private static bool SpeaksOfSecret(string name) =>
        Redaction.IsSecretKey(name) || Redaction.IsUserKey(name) || CodeSecrets.TakesCredentials(name);
}

using System.Buffers;
using System.Collections.Concurrent;
using System.Text;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Text;
using Spof.Shared;
using SpofAnalyzers.Code;

namespace Spof.Code.Mapping;

/// <summary>
/// Redacts a line of code for display. Syntax and identifiers are kept and comments are removed. A string literal is kept
/// only if its position shows that it is a name or an address, because any other literal may be a secret.
/// </summary>
internal static class CodeLineRedactor
{
    /// <summary>The maximum number of digits in a numeric literal that is never masked.</summary>
    private const int MaxUnmaskedDigits = 5;

    /// <summary>The longest word of an exception message that is shown. A longer one may be a generated key.</summary>
    private const int MaxMessageWordLength = 24;

    /// <summary>
    /// The maximum length of an interpolated string that <see cref="IsSafeAsWhole"/> checks. The check is repeated for each
    /// text segment of the string, so a longer string would be slow.
    /// </summary>
    private const int MaxInterpolatedStringLength = 500;

    private static readonly SearchValues<char> SentenceCharacters = SearchValues.Create(
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ .,'"
    );

    private static readonly SearchValues<char> PlainCodeCharacters = SearchValues.Create(
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_ .,;()[]{}<>=!?:&|+-*%^~"
    );

    private static readonly SearchValues<char> RoutePathCharacters = SearchValues.Create(
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789/{}:*-"
    );

    /// <summary>Prefixes of methods whose first string argument names a client, a setting, a route or a queue.</summary>
    private static readonly string[] NameTakingMethodPrefixes =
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
        "RenderComponent",
        "RequireRateLimiting",
        "Find",
        "Queue",
        "Exchange",
    ];

    /// <summary>Caches <see cref="IsNameTakingMethod"/> by method name, because a few methods are called on many lines.</summary>
    private static readonly ConcurrentDictionary<string, bool> NameTakingMethodCache = new(StringComparer.Ordinal);

    /// <summary>Prefixes of methods whose string arguments are all names or paths.</summary>
    private static readonly string[] NamesOnlyMethodPrefixes = ["Queue", "Exchange", "MapForwarder"];

    /// <summary>Words that, at the end of a property or parameter name, indicate that the value is a name.</summary>
    private static readonly HashSet<string> NameSuffixWords = new(StringComparer.Ordinal)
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
    /// <param name="nodeInLine">A node that starts on the line, if available. It saves a search from the root.</param>
    public static string GetRedactedLine(SyntaxTree tree, TextSpan line, SyntaxNode? nodeInLine = null)
    {
        var (nearbyNode, position) =
            nodeInLine is null && tree.GetRoot().FindToken(line.Start) is var first
                ? (first.Parent!, first.SpanStart)
                : (nodeInLine!, nodeInLine!.SpanStart);
        var redacted =
            line.Contains(position) && CanUsePlainCodeFastPath(nearbyNode)
                ? TryRedactPlainCode(nearbyNode, tree.GetText(), line)
                : null;
        return redacted ?? RedactLine(RedactTokens(tree, line));
    }

    /// <summary>
    /// Applies the general text redaction as a second check. It masks all strings on a line that contains the word "token",
    /// so "CancellationToken" is temporarily respelled to keep it from triggering that rule.
    /// </summary>
    private static string RedactLine(string line)
    {
        const string Name = "ancellationToken";
        const string Alias = "ancellationT0ken";
        return Redaction
            .RedactCodeLine(line.Replace(Name, Alias, StringComparison.Ordinal))
            .Replace(Alias, Name, StringComparison.Ordinal);
    }

    /// <summary>
    /// Returns false inside an interpolated string and in a file with syntax errors, where text that looks like identifiers
    /// may be arbitrary data.
    /// </summary>
    private static bool CanUsePlainCodeFastPath(SyntaxNode node)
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
    private static string? TryRedactPlainCode(SyntaxNode nearbyNode, SourceText text, TextSpan line)
    {
        var start = line.Start;
        while (char.IsWhiteSpace(text[start]))
        {
            start++;
        }

        var code = text.ToString(TextSpan.FromBounds(start, line.End)).TrimEnd();
        var (redacted, copiedLength, needsSecondCheck) = ("", 0, false);
        for (var index = FindEndOfPlainCode(code, 0); index < code.Length; index = FindEndOfPlainCode(code, copiedLength))
        {
            while (!nearbyNode.FullSpan.Contains(start + index))
            {
                nearbyNode = nearbyNode.Parent!;
            }

            var token = nearbyNode.FindToken(start + index);
            if (
                token.Kind() is not (SyntaxKind.StringLiteralToken or SyntaxKind.NumericLiteralToken)
                || token.SpanStart != start + index
                || index + token.Span.Length > code.Length
            )
            {
                return null;
            }

            // Identifiers are not secrets, and a route path is already shown as the name of the route.
            needsSecondCheck |= !IsRoutePath(token);
            redacted = string.Concat(redacted, code.AsSpan(copiedLength, index - copiedLength), RedactToken(token));
            copiedLength = index + token.Span.Length;
        }

        redacted = copiedLength == 0 ? code : string.Concat(redacted, code.AsSpan(copiedLength));
        return needsSecondCheck ? RedactLine(redacted) : redacted;
    }

    private static bool IsRoutePath(SyntaxToken literal)
    {
        if (literal.Parent!.Parent is not ArgumentSyntax { Parent.Parent: InvocationExpressionSyntax call })
        {
            return false;
        }

        if (GetMethodName(call) is not ("MapGet" or "MapPost" or "MapPut" or "MapPatch" or "MapDelete"))
        {
            return false;
        }

        var path = literal.ValueText;
        return path.StartsWith('/')
            && !path.AsSpan().ContainsAnyExcept(RoutePathCharacters)
            && !path.Contains("//", StringComparison.Ordinal);
    }

    /// <summary>Returns the index of the next number, repeated space, or character that may start a string or comment.</summary>
    private static int FindEndOfPlainCode(string code, int index)
    {
        while (
            index < code.Length
            && PlainCodeCharacters.Contains(code[index])
            && !IsRepeatedSpace(code, index)
            && !IsStartOfNumber(code, index)
        )
        {
            index++;
        }

        return index;
    }

    private static bool IsRepeatedSpace(string code, int index) => code[index] == ' ' && code[index - 1] == ' ';

    /// <summary>Returns true for a digit that does not continue an identifier, as the one in <c>utf8</c> does.</summary>
    private static bool IsStartOfNumber(string code, int index) =>
        char.IsAsciiDigit(code[index]) && (index == 0 || !(char.IsAsciiLetterOrDigit(code[index - 1]) || code[index - 1] == '_'));

    private static string RedactTokens(SyntaxTree tree, TextSpan line)
    {
        var shown = new StringBuilder(Math.Min(line.Length, 200));
        var previousTokenEnd = -1;
        var enclosingNode = tree.GetRoot().FindToken(line.Start).Parent!;
        while (!enclosingNode.FullSpan.Contains(line))
        {
            enclosingNode = enclosingNode.Parent!;
        }

        foreach (var token in enclosingNode.DescendantTokens(line))
        {
            if (!token.Span.OverlapsWith(line))
            {
                continue;
            }

            if (previousTokenEnd >= 0 && token.SpanStart > previousTokenEnd)
            {
                shown.Append(' ');
            }

            shown.Append(RedactToken(token));
            previousTokenEnd = token.Span.End;
        }

        // A multiline string is a single token.
        return shown.ToString().ReplaceLineEndings(" ");
    }

    private static string RedactToken(SyntaxToken token) =>
        token.Kind() switch
        {
            SyntaxKind.StringLiteralToken
            or SyntaxKind.SingleLineRawStringLiteralToken
            or SyntaxKind.MultiLineRawStringLiteralToken
            or SyntaxKind.Utf8StringLiteralToken
            or SyntaxKind.Utf8SingleLineRawStringLiteralToken
            or SyntaxKind.Utf8MultiLineRawStringLiteralToken => "\"" + RedactLiteral(token.Parent!, token.ValueText) + "\"",
            SyntaxKind.InterpolatedStringTextToken => RedactInterpolatedText(token),
            SyntaxKind.NumericLiteralToken
                when token.Text.Count(char.IsAsciiDigit) > MaxUnmaskedDigits
                    && !token.Text.EndsWith("000", StringComparison.Ordinal) => Redaction.Mask,
            _ => token.Text,
        };

    private static string RedactLiteral(SyntaxNode literal, string text)
    {
        var isShown =
            IsSeparator(text)
            || IsPlainExceptionMessage(literal, text)
            || (IsPathPosition(literal) && UrlPathRedactor.IsNumberedName(text));
        return isShown ? text : LiteralRedactor.RedactLiteral(text, IsNamePosition(literal, text));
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
    private static bool IsPlainExceptionMessage(SyntaxNode literal, string text)
    {
        if (literal.Parent is not ArgumentSyntax { Parent.Parent: ObjectCreationExpressionSyntax creation })
        {
            return false;
        }

        if (!creation.Type.GetLastToken().ValueText.EndsWith("Exception", StringComparison.Ordinal))
        {
            return false;
        }

        var isSentence = text.Contains(' ', StringComparison.Ordinal) && !text.AsSpan().ContainsAnyExcept(SentenceCharacters);
        return isSentence && text.Split(' ').All(word => word.Length <= MaxMessageWordLength && !IsCredentialRelatedName(word));
    }

    /// <summary>
    /// Returns true if an interpolated string needs no masking. To test this, each <c>{expression}</c> in it is replaced with
    /// "x", and the result is checked like an ordinary string literal.
    /// </summary>
    private static bool IsSafeAsWhole(InterpolatedStringExpressionSyntax whole)
    {
        if (whole.Span.Length > MaxInterpolatedStringLength)
        {
            return false;
        }

        var text = string.Concat(
            whole.Contents.Select(part => (part as InterpolatedStringTextSyntax)?.TextToken.ValueText ?? "x")
        );

        // A colon after the scheme may start a password, as in "https://user:secret{rest}", where {rest} supplies the '@'.
        var mayHaveUserInfo = !text.StartsWith('/') && text.IndexOf(':', UriEndpointParser.GetSchemePrefixLength(text, 0)) >= 0;
        return IsPlainExceptionMessage(whole, text) || (!mayHaveUserInfo && RedactLiteral(whole, text) == text);
    }

    /// <summary>Redacts a text segment of an interpolated string, keeping a leading address and path segment names.</summary>
    private static string RedactInterpolatedText(SyntaxToken token)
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
            return LiteralRedactor.RedactLeadingText(text, whole.Contents.Count == 1, IsNamePosition(whole, text));
        }

        var continuesPath =
            text.StartsWith('/')
            && whole.Contents[0] is InterpolationSyntax or InterpolatedStringTextSyntax { TextToken.ValueText: ['/', ..] };
        if (continuesPath)
        {
            return UrlPathRedactor.RedactPath(text);
        }

        return text.All(c => !char.IsLetterOrDigit(c)) ? text : Redaction.Mask;
    }

    /// <summary>Returns true if the syntactic position of a string literal indicates that it is a name.</summary>
    private static bool IsNamePosition(SyntaxNode literal, string text)
    {
        var context = literal.Parent;
        while (
            context
                is ParenthesizedExpressionSyntax
                    or PostfixUnaryExpressionSyntax
                    or BinaryExpressionSyntax { RawKind: (int)SyntaxKind.CoalesceExpression }
        )
        {
            context = context.Parent;
        }

        if (text.StartsWith('/') && context is BinaryExpressionSyntax { RawKind: (int)SyntaxKind.AddExpression } sum)
        {
            return IsPathAfterVariable(sum, literal) && IsNamePosition(sum, text);
        }

        return context switch
        {
            ArgumentSyntax argument when IsRequestUri(argument) => true,
            EqualsValueClauseSyntax { Parent: VariableDeclaratorSyntax variable } => IsNameDeclaration(
                variable.Identifier.ValueText
            ),
            EqualsValueClauseSyntax { Parent: PropertyDeclarationSyntax property } => IsNameDeclaration(
                property.Identifier.ValueText
            ),
            ArgumentSyntax { NameColon.Name.Identifier.ValueText: var name } => HasNameSuffix(name),
            ArgumentSyntax { Parent: BracketedArgumentListSyntax } => true,
            ArgumentSyntax { Parent: ArgumentListSyntax { Parent: InvocationExpressionSyntax call } list } argument =>
                IsNameArgument(GetMethodName(call), list, argument),
            ArgumentSyntax { Parent: ArgumentListSyntax { Parent: ObjectCreationExpressionSyntax { Type: var type } } } =>
                text.StartsWith('/') && type.ToString() is "Uri" or "HttpRequestMessage" or "RestRequest" or "PathString",
            AttributeArgumentSyntax { Parent.Parent: AttributeSyntax attribute } => !IsCredentialRelatedName(
                attribute.Name.ToString()
            ),
            AssignmentExpressionSyntax { Left: var left } => HasNameSuffix(
                left is MemberAccessExpressionSyntax member
                    ? member.Name.Identifier.ValueText
                    : (left as IdentifierNameSyntax)?.Identifier.ValueText ?? ""
            ),
            _ => false,
        };
    }

    private static bool IsNameArgument(string method, ArgumentListSyntax list, ArgumentSyntax argument) =>
        NameTakingMethodCache.GetOrAdd(method, IsNameTakingMethod)
        && (HasNoEarlierStringArgument(list, argument) || HasAnyPrefix(method, NamesOnlyMethodPrefixes));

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
                && HttpClientMethods.IsRequestMethodName(GetMethodName(call))
                && GetMethodName(call) is not ("Send" or "SendAsync"),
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
    /// Returns true for a path that is appended to a variable, as in <c>baseUrl + "/orders"</c>. Returns false if it is
    /// appended to another string or to a variable such as <c>webhookUrl</c>, because that path may contain a secret key.
    /// </summary>
    private static bool IsPathAfterVariable(BinaryExpressionSyntax sum, SyntaxNode literal) =>
        sum.Right == literal
        && sum.Left is IdentifierNameSyntax or MemberAccessExpressionSyntax
        && !SuggestsUrlWithSecretKey(sum.Left.ToString());

    private static bool IsNameDeclaration(string identifier) =>
        HasNameSuffix(identifier) && !SuggestsUrlWithSecretKey(identifier);

    private static bool SuggestsUrlWithSecretKey(string code) =>
        NameTokenizer.SplitIntoWords(code).Exists(UrlPathRedactor.IsSegmentPrecedingKey);

    private static bool IsNameTakingMethod(string method) =>
        method is not ("Add" or "GetBytes") && HasAnyPrefix(method, NameTakingMethodPrefixes) && !IsCredentialRelatedName(method);

    private static bool HasAnyPrefix(string method, string[] prefixes) =>
        Array.Exists(prefixes, start => method.StartsWith(start, StringComparison.Ordinal));

    private static bool HasNoEarlierStringArgument(ArgumentListSyntax list, ArgumentSyntax argument)
    {
        var firstStringIndex = list.Arguments.IndexOf(static a =>
            a.Expression
                is LiteralExpressionSyntax { RawKind: (int)SyntaxKind.StringLiteralExpression }
                    or InterpolatedStringExpressionSyntax
        );
        return firstStringIndex < 0 || firstStringIndex >= list.Arguments.IndexOf(argument);
    }

    private static string GetMethodName(InvocationExpressionSyntax call) => SyntaxNameIndex.GetSimpleName(call) ?? "";

    private static bool HasNameSuffix(string name) =>
        !IsCredentialRelatedName(name) && NameTokenizer.SplitIntoWords(name) is [.., var last] && NameSuffixWords.Contains(last);

    private static bool IsCredentialRelatedName(string name) =>
        Redaction.IsSecretKey(name) || Redaction.IsUserKey(name) || CodeSecretScanner.IsCredentialName(name);
}

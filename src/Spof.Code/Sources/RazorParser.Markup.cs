using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Spof.Code.Sources;

/// <content>Reads HTML, component tags and tag helpers.</content>
internal sealed partial class RazorParser
{
    /// <summary>Reads an element inside C#. The code continues after its end tag.</summary>
    private void ReadElement()
    {
        if (ReadMarkupItem() is not { IsStart: true } element)
        {
            return;
        }

        var openElementCount = 1;
        while (openElementCount > 0 && !IsAtEnd)
        {
            if (ReadMarkupItem() is { } tag && tag.Name.Equals(element.Name, StringComparison.OrdinalIgnoreCase))
            {
                openElementCount += tag.IsStart ? 1 : -1;
            }
        }

        _isComplete &= openElementCount == 0;
    }

    /// <summary>
    /// Reads a tag, a comment, a construct that starts with <c>@</c>, or one character. Returns the tag if it opens or closes
    /// an element.
    /// </summary>
    private MarkupTag? ReadMarkupItem()
    {
        if (Current == '<' && Peek(1) == '/')
        {
            _position += 2;
            var name = ReadName();
            _position = SkipWhiteSpace(_position);
            _position += Current == '>' ? 1 : 0;
            return new MarkupTag(name, IsStart: false);
        }

        if (Current == '<' && (char.IsLetter(Peek(1)) || Peek(1) is '_' || (Peek(1) == '!' && char.IsLetter(Peek(2)))))
        {
            return ReadStartTag();
        }

        if (!StartsWith("<!--"))
        {
            ReadTextItem();
        }
        else if (_isComponent)
        {
            SkipPast("-->", lengthOfOpening: 2);
        }
        else
        {
            // A view evaluates the expressions in an HTML comment.
            ReadText("-->");
            _position = Math.Min(_position + "-->".Length, _text.Length);
        }

        return null;
    }

    private void ReadTextItem()
    {
        if (Current == '@')
        {
            ReadTransition();
        }
        else
        {
            _position++;
        }
    }

    /// <summary>Reads text that can contain <c>@</c> constructs but no tags, up to the terminator.</summary>
    private void ReadText(string terminator)
    {
        while (!IsAtEnd && !StartsWith(terminator))
        {
            ReadTextItem();
        }
    }

    private string ReadName()
    {
        var start = _position;
        _position += Current == '@' && _isComponent ? 1 : 0;
        while (!IsAtEnd && !char.IsWhiteSpace(Current) && Current is not ('<' or '>' or '/' or '=' or '@' or '"' or '\''))
        {
            _position++;
        }

        return _text[start.._position];
    }

    private MarkupTag? ReadStartTag()
    {
        _position++;
        var name = ReadName();
        if (_isComponent && RazorNameClassifier.IsComponent(name))
        {
            WriteGeneratedCode($"RenderComponent(\"{name}\");");
        }
        else if (!_isComponent && RazorNameClassifier.GetViewComponent(name) is { } viewComponent)
        {
            WriteGeneratedCode($"Component.InvokeAsync({SymbolDisplay.FormatLiteral(viewComponent, quote: true)});");
        }

        while (!IsAtEnd && Current is not ('>' or '<') && !StartsWith("/>"))
        {
            ReadAttribute(name);
        }

        var isEmpty = Current == '/' || RazorNameClassifier.IsVoidElement(name, _isComponent);
        _position += Current switch
        {
            '/' => 2,
            '>' => 1,
            _ => 0,
        };
        if (!isEmpty && name is "script" or "style")
        {
            ReadText("</" + name);
        }

        return isEmpty ? null : new MarkupTag(name, IsStart: true);
    }

    private void ReadAttribute(string tag)
    {
        var isDirective = _isComponent && Current == '@' && char.IsLetter(Peek(1));
        var name = isDirective || Current != '@' ? ReadName() : "";
        if (name.Length == 0)
        {
            ReadTextItem();
            return;
        }

        _position = SkipWhiteSpace(_position);
        if (Current != '=')
        {
            return;
        }

        _position = SkipWhiteSpace(_position + 1);
        var role = RazorNameClassifier.GetRole(tag, name, _isComponent);
        if (Current is '"' or '\'')
        {
            var quote = Current;
            _position++;
            ReadValue(role, FindEndOfValue(role, quote));
            ReadText(quote.ToString());
            Expect(quote);
            return;
        }

        ReadValue(role, FindEndOfUnquotedValue());
        while (!IsAtEnd && !char.IsWhiteSpace(Current) && Current != '>' && !StartsWith("/>"))
        {
            ReadTextItem();
        }
    }

    /// <summary>Returns the end of a quoted value, provided that the value is a single expression or plain text.</summary>
    private int FindEndOfValue(RazorAttributeRole role, char quote)
    {
        // Quotes in brackets belong to the expression. Any other value is text that ends at the next quote.
        var isCode = Current == '@' || role is RazorAttributeRole.Handler or RazorAttributeRole.Expression;
        if (isCode && role != RazorAttributeRole.Text)
        {
            return FindEndOfCode(_position, quote);
        }

        var index = _text.IndexOf(quote, _position);
        return index < 0 ? _text.Length : index;
    }

    private int FindEndOfUnquotedValue()
    {
        var end = _position;
        while (end < _text.Length && !char.IsWhiteSpace(_text[end]) && _text[end] is not ('>' or '/'))
        {
            end = _text[end] == '(' ? FindEndOfCode(end + 1, ')') : end + 1;
        }

        return end;
    }

    /// <summary>Translates a value that is one C# expression or one name. Any other value is left to be read as text.</summary>
    private void ReadValue(RazorAttributeRole role, int end)
    {
        // Malformed values can make every lookahead long, which would take quadratic time.
        _totalLookahead += end - _position;
        if (_totalLookahead > MaxLookaheadFactor * (long)_text.Length)
        {
            Abort();
        }

        if (role == RazorAttributeRole.Text || end <= _position)
        {
            return;
        }

        var hasTransition = Current == '@';
        var start = _position + (hasTransition ? 1 : 0);
        var value = _text[start..end];
        if (role == RazorAttributeRole.PartialName && !hasTransition)
        {
            // A name that mixes text and expressions is unknown.
            var name = value.Contains('@', StringComparison.Ordinal)
                ? "default(string)"
                : SymbolDisplay.FormatLiteral(value, quote: true);
            WriteGeneratedCode($"RenderPartial({name});");
            return;
        }

        if (role == RazorAttributeRole.StringParameter && !hasTransition)
        {
            return;
        }

        if (ParseValue(value) is not { } expression)
        {
            _isComplete &= hasTransition || role is not (RazorAttributeRole.Handler or RazorAttributeRole.Expression);
            return;
        }

        if (
            expression is TypeOfExpressionSyntax typeOf
            && role is RazorAttributeRole.DefaultLayout or RazorAttributeRole.ComponentType
        )
        {
            var method = role == RazorAttributeRole.DefaultLayout ? "UseDefaultLayout" : "RenderComponent";
            WriteGeneratedCode($"{method}<{typeOf.Type.NormalizeWhitespace()}>();");
        }
        else if (role == RazorAttributeRole.PartialName)
        {
            CopyValue("RenderPartial(", start, end, ");");
        }
        else if (role == RazorAttributeRole.Handler || IsDelegate(expression))
        {
            CopyValue("HandleEvent(", start, end, ");");
        }
        else if (expression is not LiteralExpressionSyntax)
        {
            CopyValue("_ = ", start, end, ";");
        }

        _position = end;
    }

    private bool IsDelegate(ExpressionSyntax expression) =>
        expression is AnonymousFunctionExpressionSyntax
        || (expression is IdentifierNameSyntax name && _names.IsMethod(name.Identifier.ValueText));

    private void CopyValue(string prefixCode, int start, int end, string suffixCode)
    {
        _position = start;
        WriteGeneratedCode(prefixCode);
        CopySourceUpTo(end);
        WriteGeneratedCode(suffixCode);
    }

    /// <summary>Returns the expression without outer parentheses; null if the text is not exactly one expression.</summary>
    private static ExpressionSyntax? ParseValue(string value)
    {
        var expression = SyntaxFactory.ParseExpression(value);
        if (expression.ContainsDiagnostics || expression.GetTrailingTrivia().Any(SyntaxKind.SingleLineCommentTrivia))
        {
            return null;
        }

        while (expression is ParenthesizedExpressionSyntax parenthesized)
        {
            expression = parenthesized.Expression;
        }

        return expression;
    }

    private readonly record struct MarkupTag(string Name, bool IsStart);
}

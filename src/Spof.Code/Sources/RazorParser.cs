using Microsoft.CodeAnalysis.CSharp;

namespace Spof.Code.Sources;

/// <summary>
/// Translates the markup and code of a Razor file into fragments of C# in one pass. This part reads C# and transitions, which is
/// Razor's term for the <c>@</c> that switches from markup to code. Microsoft's Razor compiler is not used, because its current
/// version ships only inside the SDK, and its last public package predates .NET 7.
/// </summary>
internal sealed partial class RazorParser
{
    /// <summary>The limit for nested blocks and brackets. It bounds the recursion of the parser.</summary>
    private const int MaxDepth = 200;

    /// <summary>The limit for the total lookahead, as a multiple of the file's length.</summary>
    private const int MaxLookaheadFactor = 20;

    private static readonly string[] CommonDirectives = ["page", "using", "inject", "namespace", "inherits", "implements"];
    private static readonly string[] ComponentDirectives = ["layout", "typeparam", "rendermode", "preservewhitespace"];
    private static readonly string[] ViewDirectives = ["model", "addTagHelper", "removeTagHelper", "tagHelperPrefix"];
    private static readonly string[] BlockKeywords = ["if", "for", "foreach", "while", "do", "switch", "try", "lock", "using"];

    private readonly string _text;
    private readonly bool _isComponent;
    private readonly RazorNameClassifier _names;
    private readonly List<RazorCodeFragment> _fragments = [];
    private RazorCodeFragmentKind _currentFragmentKind = RazorCodeFragmentKind.Statement;
    private int _position;
    private int _depth;
    private long _totalLookahead;
    private bool _isComplete = true;

    private RazorParser(string text, bool isComponent, RazorNameClassifier names)
    {
        _text = text;
        _isComponent = isComponent;
        _names = names;
    }

    private bool IsAtEnd => _position >= _text.Length;

    private char Current => Peek(0);

    /// <summary>Parses a file. Malformed input raises no exception; see <see cref="RazorDocument.IsComplete"/>.</summary>
    /// <param name="path">The full path. Its extension selects the syntax of components or of views.</param>
    /// <param name="text">The content.</param>
    /// <param name="names">Recognizes the names of the project's components and of this file's methods.</param>
    public static RazorDocument Parse(string path, string text, RazorNameClassifier names)
    {
        var parser = new RazorParser(text, RazorDocument.IsComponent(path), names);
        while (!parser.IsAtEnd)
        {
            parser.ReadMarkupItem();
        }

        return new RazorDocument(path, text, parser._fragments, parser._isComplete);
    }

    /// <summary>Reads the construct that starts with the <c>@</c> at the current position.</summary>
    private void ReadTransition()
    {
        var isEmailAddress = char.IsLetterOrDigit(Peek(-1)) && char.IsLetterOrDigit(Peek(1));
        if (isEmailAddress || Peek(1) == '@')
        {
            _position += 2;
            return;
        }

        if (Peek(1) == '*')
        {
            SkipPast("*@", lengthOfOpening: 2);
            return;
        }

        _position++;
        var word = GetWord(_position);
        if (Current == '{')
        {
            // The variables of a code block stay in scope after the block.
            ReadBlockContent();
        }
        else if (TryReadDirective(word))
        {
            return;
        }
        else if (IsAtBlockStatement(_position))
        {
            ReadBlockStatement();
        }
        else if (Current == '(' || word.Length > 0)
        {
            WriteGeneratedCode("_ = ");
            ReadExpression();
            WriteGeneratedCode(";");
        }
    }

    private bool TryReadDirective(string name)
    {
        var afterName = _position + name.Length;
        var isFollowedBySpace = afterName == _text.Length || char.IsWhiteSpace(_text[afterName]) || _text[afterName] == '{';
        if (_depth > 0 || !isFollowedBySpace)
        {
            return false;
        }

        var next = SkipWhiteSpace(afterName);
        if (name is "code" or "functions" && GetChar(next) == '{')
        {
            _position = next;
            _currentFragmentKind = RazorCodeFragmentKind.Member;
            ReadBlockContent();
            _currentFragmentKind = RazorCodeFragmentKind.Statement;
            return true;
        }

        if (name == "attribute" && GetChar(next) == '[')
        {
            _position = FindEndOfCode(next + 1, ']');
            AddDirective(name, next, _text[next.._position] + "]");
            Expect(']');
            return true;
        }

        if (name == "section" && !_isComponent)
        {
            // The content of a section is ordinary markup.
            _position = afterName;
            return true;
        }

        var isSupportedDirective =
            CommonDirectives.Contains(name) || (_isComponent ? ComponentDirectives : ViewDirectives).Contains(name);
        if (!isSupportedDirective || (name == "using" && GetChar(next) == '('))
        {
            return false;
        }

        ReadLineDirective(name, afterName);
        return true;
    }

    private void ReadLineDirective(string name, int start)
    {
        _position = start;
        while (!IsAtEnd && !SyntaxFacts.IsNewLine(Current) && Current != ';' && !StartsWith("@*") && !StartsWith("//"))
        {
            _position = Current == '"' ? FindEndOfLiteral(_position) : _position + 1;
        }

        var value = _text[start.._position].Trim();
        if (value.Length == 0 && name != "page")
        {
            _isComplete = false;
            return;
        }

        AddDirective(name, start, value);
    }

    private void AddDirective(string name, int start, string value) =>
        _fragments.Add(new RazorCodeFragment(RazorCodeFragmentKind.Directive, start, _position, value, name));

    private bool IsAtBlockStatement(int offset)
    {
        var word = GetWord(offset);
        return word == "await"
            ? GetWord(SkipWhiteSpace(offset + word.Length)) is "foreach" or "using"
            : BlockKeywords.Contains(word);
    }

    /// <summary>Reads a statement such as <c>if</c> or <c>try</c> with all of its clauses.</summary>
    private void ReadBlockStatement()
    {
        var keyword = GetWord(_position);
        while (!IsAtEnd)
        {
            ReadCode('{', isBlock: false);
            ReadBrackets();
            var next = SkipTrivia(_position);
            switch (keyword, GetWord(next))
            {
                case ("if", "else") or ("try", "catch" or "finally"):
                    _position = next;
                    break;
                case ("do", "while"):
                    _position = SkipWhiteSpace(next + "while".Length);
                    WriteGeneratedCode("while ");
                    ReadBrackets();
                    WriteGeneratedCode(";");
                    return;
                default:
                    return;
            }
        }
    }

    /// <summary>Reads an explicit expression in parentheses, or an implicit one such as <c>await a.b(c)[d]?.e</c>.</summary>
    private void ReadExpression()
    {
        if (Current == '(')
        {
            ReadBrackets();
            return;
        }

        if (GetWord(_position) == "await")
        {
            CopySourceUpTo(SkipWhiteSpace(_position + "await".Length));
        }

        CopySourceUpTo(_position + GetWord(_position).Length);
        while (true)
        {
            var next = _position;
            next += GetChar(next) == '!' ? 1 : 0;
            next += GetChar(next) == '?' && GetChar(next + 1) is '.' or '[' ? 1 : 0;
            if (GetChar(next) is '(' or '[')
            {
                CopySourceUpTo(next);
                ReadBrackets();
            }
            else if (GetChar(next) == '.' && GetWord(next + 1) is { Length: > 0 } member)
            {
                CopySourceUpTo(next + 1 + member.Length);
            }
            else
            {
                return;
            }
        }
    }

    /// <summary>Reads a block without copying its braces.</summary>
    private void ReadBlockContent()
    {
        _position++;
        ReadCode('}', isBlock: true);
        Expect('}');
    }

    /// <summary>Copies the opening bracket at the current position, the code after it, and the closing bracket.</summary>
    private void ReadBrackets()
    {
        var index = "([{".IndexOf(Current, StringComparison.Ordinal);
        if (index < 0)
        {
            Abort();
            return;
        }

        var closing = ")]}"[index];
        var isBlock = Current == '{' && !IsAtInitializer();
        CopySourceUpTo(_position + 1);
        ReadCode(closing, isBlock);
        WriteGeneratedCode(closing.ToString());
        Expect(closing);
    }

    /// <summary>
    /// Returns true if the current brace opens an initializer, pattern or switch expression instead of a block.
    /// </summary>
    private bool IsAtInitializer()
    {
        var before = _text.AsSpan(0, _position).TrimEnd();
        return before is [.., ']' or '='] || before.EndsWith("new") || before.EndsWith(" switch") || before.EndsWith(" is");
    }

    /// <summary>Copies C# up to <paramref name="terminator"/> and translates the markup inside it.</summary>
    /// <param name="terminator">The character that ends the code. It is not consumed.</param>
    /// <param name="isBlock">True if the code is a list of statements, where markup can take the place of a statement.</param>
    private void ReadCode(char terminator, bool isBlock)
    {
        if (++_depth > MaxDepth)
        {
            Abort();
        }

        var isAtStatement = isBlock;
        var isLabel = false;
        var start = _position;
        while (!IsAtEnd && Current != terminator)
        {
            var current = Current;
            if (FindEndOfComment(_position) is { } endOfComment)
            {
                _position = endOfComment;
            }
            else if (IsAtLiteral(_position))
            {
                _position = FindEndOfLiteral(_position);
                isAtStatement = false;
            }
            else if (current is '(' or '[' or '{' or '@' || (isAtStatement && current == '<' && !char.IsWhiteSpace(Peek(1))))
            {
                CopySourceFrom(start);
                isAtStatement = ReadNestedInCode(isAtStatement) && isBlock;
                start = _position;
            }
            else if (char.IsWhiteSpace(current))
            {
                _position++;
            }
            else
            {
                isLabel = isAtStatement ? GetWord(_position) is "case" or "default" : isLabel;
                isAtStatement = isBlock && (current == ';' || (current == ':' && isLabel));
                _position++;
            }
        }

        CopySourceFrom(start);
        _depth--;
    }

    /// <summary>Reads brackets, markup or a transition inside C#. Returns true if a statement can follow.</summary>
    private bool ReadNestedInCode(bool isAtStatement)
    {
        switch (Current, Peek(1))
        {
            case ('<', _):
                ReadElement();
                return true;
            case ('@', '*'):
                SkipPast("*@", lengthOfOpening: 2);
                return isAtStatement;
            case ('@', ':'):
                _position += 2;
                while (!IsAtEnd && !SyntaxFacts.IsNewLine(Current))
                {
                    ReadMarkupItem();
                }

                return true;
            case ('@', '<'):
                ReadTemplate();
                return false;
            case ('@', _) when IsAtBlockStatement(_position + 1) && (isAtStatement || IsAfterElse()):
            case ('@', '(') when !isAtStatement:
                _position++;
                return false;
            case ('@', _) when isAtStatement && (_currentFragmentKind == RazorCodeFragmentKind.Statement || _depth > 1):
                ReadTransition();
                return true;
            case ('@', _):
                // A verbatim identifier.
                CopySourceUpTo(_position + 1);
                return false;
            default:
                var isBlock = Current == '{';
                ReadBrackets();
                return isBlock;
        }
    }

    private bool IsAfterElse() => _text.AsSpan(0, _position).TrimEnd().EndsWith("else");

    /// <summary>Reads markup that is used as a value, and generates the same kind of delegate as the Razor compiler.</summary>
    private void ReadTemplate()
    {
        _position++;
        WriteGeneratedCode(
            _isComponent
                ? "(global::Microsoft.AspNetCore.Components.RenderFragment)(__builder => {"
                : "item => new global::Microsoft.AspNetCore.Mvc.Razor.HelperResult(async __writer => {"
        );
        ReadElement();
        WriteGeneratedCode("})");
    }

    /// <summary>Returns the offset of the first terminator outside brackets and literals, or the end of the text.</summary>
    private int FindEndOfCode(int offset, char terminator)
    {
        var depth = 0;
        while (offset < _text.Length && (depth > 0 || _text[offset] != terminator))
        {
            depth += _text[offset] switch
            {
                '(' or '[' or '{' => 1,
                ')' or ']' or '}' => -1,
                _ => 0,
            };
            offset = IsAtLiteral(offset) ? FindEndOfLiteral(offset) : offset + 1;
        }

        return offset;
    }

    private bool IsAtLiteral(int offset)
    {
        var prefix = _text.AsSpan(offset, Math.Min(8, _text.Length - offset));
        return prefix is ['\'', ..] || prefix.TrimStart("$@") is ['"', ..];
    }

    private int FindEndOfLiteral(int offset) => offset + Math.Max(1, SyntaxFactory.ParseToken(_text, offset).Span.End);

    /// <summary>Returns the end of the C# comment or preprocessor directive at the offset; null if there is none.</summary>
    private int? FindEndOfComment(int offset) =>
        (GetChar(offset), GetChar(offset + 1)) switch
        {
            ('/', '*') => FindEndOfText("*/", offset + 2),
            ('/', '/') or ('#', _) => FindEndOfLine(offset),
            _ => null,
        };

    private int FindEndOfLine(int offset)
    {
        var length = _text.AsSpan(offset).IndexOfAny('\r', '\n');
        return length < 0 ? _text.Length : offset + length;
    }

    private int FindEndOfText(string value, int offset)
    {
        var index = _text.IndexOf(value, offset, StringComparison.Ordinal);
        return index < 0 ? _text.Length : index + value.Length;
    }

    private int SkipTrivia(int offset)
    {
        while (true)
        {
            offset = SkipWhiteSpace(offset);
            var end = _text.AsSpan(offset).StartsWith("@*") ? FindEndOfText("*@", offset + 2) : FindEndOfComment(offset);
            if (end is null)
            {
                return offset;
            }

            offset = end.Value;
        }
    }

    private int SkipWhiteSpace(int offset)
    {
        while (char.IsWhiteSpace(GetChar(offset)))
        {
            offset++;
        }

        return offset;
    }

    private void SkipPast(string terminator, int lengthOfOpening)
    {
        var index = _text.IndexOf(terminator, _position + lengthOfOpening, StringComparison.Ordinal);
        if (index < 0)
        {
            Abort();
            return;
        }

        _position = index + terminator.Length;
    }

    private void Expect(char expected)
    {
        if (Current == expected)
        {
            _position++;
            return;
        }

        Abort();
    }

    /// <summary>Skips the rest of the file, because the end of the current construct is unknown.</summary>
    private void Abort()
    {
        _isComplete = false;
        _position = _text.Length;
    }

    private string GetWord(int offset)
    {
        var end = offset;
        if (SyntaxFacts.IsIdentifierStartCharacter(GetChar(offset)))
        {
            while (end < _text.Length && SyntaxFacts.IsIdentifierPartCharacter(_text[end]))
            {
                end++;
            }
        }

        return end == offset ? "" : _text[offset..end];
    }

    private bool StartsWith(string value) => _text.AsSpan(_position).StartsWith(value, StringComparison.OrdinalIgnoreCase);

    private char Peek(int distance) => GetChar(_position + distance);

    private char GetChar(int offset) => (uint)offset < _text.Length ? _text[offset] : '\0';

    private void WriteGeneratedCode(string generated) =>
        _fragments.Add(new RazorCodeFragment(_currentFragmentKind, _position, _position, generated));

    private void CopySourceUpTo(int end)
    {
        var start = _position;
        _position = end;
        CopySourceFrom(start);
    }

    private void CopySourceFrom(int start)
    {
        if (start < _position)
        {
            _fragments.Add(new RazorCodeFragment(_currentFragmentKind, start, _position, _text[start.._position]));
        }
    }
}

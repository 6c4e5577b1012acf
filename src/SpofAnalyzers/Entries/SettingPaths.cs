namespace SpofAnalyzers.Entries;

/// <summary>Tells which part of the configuration an expression holds: all of it, a section, an object that a section is bound to, or one value.</summary>
internal sealed class SettingPaths(ProgramCode code)
{
    /// <summary>Expressions that are followed into each other; more than people write.</summary>
    private const int MaxHops = 12;

    /// <summary>Settings objects inside of settings objects.</summary>
    private const int MaxNesting = 4;

    /// <summary>Calls without arguments that hand on the same value in another form.</summary>
    private static readonly HashSet<string> Forms = new(StringComparer.Ordinal)
    {
        "ToString",
        "ToLower",
        "ToLowerInvariant",
        "ToUpper",
        "ToUpperInvariant",
        "Trim",
        "Get",
    };

    private Dictionary<DeclaredType, string?>? _bound;

    /// <summary>Configuration key with ':' separators, empty for the whole configuration; null for what is none of it.</summary>
    public string? PathOf(ExpressionSyntax expression, Frame frame) => PathOf(expression, frame, MaxHops);

    private string? PathOf(ExpressionSyntax? expression, Frame frame, int hops)
    {
        if (hops == 0 || expression is null)
        {
            return null;
        }

        switch (expression)
        {
            case ParenthesizedExpressionSyntax { Expression: var inner }:
                return PathOf(inner, frame, hops - 1);
            case CastExpressionSyntax { Expression: var inner }:
                return PathOf(inner, frame, hops - 1);
            case AwaitExpressionSyntax { Expression: var inner }:
                return PathOf(inner, frame, hops - 1);
            case PostfixUnaryExpressionSyntax { Operand: var inner }:
                return PathOf(inner, frame, hops - 1);
            case BinaryExpressionSyntax { RawKind: (int)SyntaxKind.CoalesceExpression, Left: var inner }:
                return PathOf(inner, frame, hops - 1);
            case ConditionalAccessExpressionSyntax
            {
                Expression: var inner,
                WhenNotNull: InvocationExpressionSyntax
                {
                    ArgumentList.Arguments.Count: 0,
                    Expression: MemberBindingExpressionSyntax { Name.Identifier.ValueText: var form }
                }
            } when Forms.Contains(form):
                return PathOf(inner, frame, hops - 1);
            case ElementAccessExpressionSyntax { ArgumentList.Arguments: [{ Expression: var key }] } element:
                return Below(element.Expression, key, frame, hops);
            case InvocationExpressionSyntax call:
                return OfCall(call, frame, hops);
            case IdentifierNameSyntax { Identifier.ValueText: var name } when code.Locals.ValueOf(name, expression) is { } value:
                return
                    (PathOf(value, frame, hops - 1) ?? OfType(expression, frame)) is { } path
                    && !IsChanged(name, Declarations.MemberAround(expression))
                    ? path
                    : null;
            case IdentifierNameSyntax { Identifier.ValueText: var name }
                when code.Locals.Find(name, expression) is null && frame.Owner is { Declared: { } owner }:
                return (SectionOf(owner) is { } own && IsSetting(owner, name) ? ConfigurationReads.Join(own, name) : null)
                    ?? OfType(expression, frame)
                    ?? PathOf(KeptAs(owner, name), frame, hops - 1);
            case MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Configuration" }:
                return "";
            case MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Value" or "CurrentValue", Expression: var inner }
                when OfType(expression, frame) is null:
                return PathOf(inner, frame, hops - 1);
            case MemberAccessExpressionSyntax { Name.Identifier.ValueText: var name, Expression: var inner }
                when code.Expressions.TypeOf(inner, frame)?.Declared is { } type
                    && IsSetting(type, name)
                    && PathOf(inner, frame, hops - 1) is { } around:
                return ConfigurationReads.Join(around, name);
            default:
                return OfType(expression, frame);
        }
    }

    private string? OfCall(InvocationExpressionSyntax call, Frame frame, int hops)
    {
        var arguments = call.ArgumentList.Arguments;
        var receiver = (call.Expression as MemberAccessExpressionSyntax)?.Expression;
        return TreeNames.NameOf(call) switch
        {
            "GetSection" or "GetRequiredSection" or "GetValue" when receiver is not null && arguments.Count > 0 => Below(
                receiver,
                arguments[0].Expression,
                frame,
                hops
            ),
            "GetConnectionString" when arguments is [{ Expression: var name }] && Text(name, frame) is { } text =>
                ConfigurationReads.Join("ConnectionStrings", text),
            "GetEnvironmentVariable" when arguments.Count > 0 && Text(arguments[0].Expression, frame) is { } text =>
                ConfigurationKey.Normalize(text),
            "Parse" or "ToBoolean" when arguments is [{ Expression: var text }] => PathOf(text, frame, hops - 1),
            { } form when arguments.Count == 0 && Forms.Contains(form) => PathOf(receiver, frame, hops - 1)
                ?? OfType(call, frame),
            _ => OfType(call, frame),
        };
    }

    private string? Below(ExpressionSyntax around, ExpressionSyntax key, Frame frame, int hops) =>
        PathOf(around, frame, hops - 1) is { } path && Text(key, frame) is { } text ? ConfigurationReads.Join(path, text) : null;

    private string? Text(ExpressionSyntax key, Frame frame) => RouteText.TextOf(key, frame, code);

    private string? OfType(ExpressionSyntax expression, Frame frame) =>
        code.Expressions.TypeOf(expression, frame) switch
        {
            { Declared: { } declared } => SectionOf(declared),
            { Name: var name } when name == "ConfigurationManager" || ConfigurationReads.Roots.Contains(name) => "",
            _ => null,
        };

    /// <summary>The only value that a field or property of a class ever gets, where it is made or in a constructor; null for one that changes.</summary>
    private ExpressionSyntax? KeptAs(DeclaredType type, string name) =>
        type.Parts.SelectMany(p => Assignments(name, p)).Take(2).ToArray() switch
        {
            [{ Right: var value } only] => only.Ancestors().Any(n => n is ConstructorDeclarationSyntax) ? value : null,
            [] => type.MembersNamed(name)
                .Select(m =>
                    m switch
                    {
                        FieldDeclarationSyntax field => field
                            .Declaration.Variables.First(v => v.Identifier.ValueText == name)
                            .Initializer?.Value,
                        PropertyDeclarationSyntax property => property.Initializer?.Value,
                        _ => null,
                    }
                )
                .FirstOrDefault(),
            _ => null,
        };

    private static bool IsChanged(string variable, SyntaxNode member) =>
        member
            .DescendantNodes()
            .Any(n =>
                n is AssignmentExpressionSyntax { Left: IdentifierNameSyntax { Identifier.ValueText: var name } }
                && name == variable
            );

    private IEnumerable<AssignmentExpressionSyntax> Assignments(string name, SyntaxNode within) =>
        TreeNames
            .NamesInFile(within.SyntaxTree, code.CancellationToken)
            .Assignments(name)
            .Where(a => within.Span.Contains(a.Span));

    private static bool IsSetting(DeclaredType type, string name) =>
        type.MembersNamed(name) is [PropertyDeclarationSyntax property, ..] && !ProgramTypes.IsComputed(property);

    /// <summary>The section that objects of a class hold; null for a class that none or several are bound to.</summary>
    private string? SectionOf(DeclaredType type)
    {
        if (_bound is null)
        {
            _bound = []; // What asks for itself while it is looked up gets nothing.
            var bound = new Dictionary<DeclaredType, string?>();
            foreach (var (found, path) in Bindings())
            {
                Bind(found, path, bound, MaxNesting);
            }

            _bound = bound;
        }

        return _bound.TryGetValue(type, out var section) ? section : null;
    }

    private void Bind(DeclaredType type, string path, Dictionary<DeclaredType, string?> bound, int nesting)
    {
        bound[type] = bound.TryGetValue(type, out var other) && other != path ? null : path;
        foreach (
            var property in type
                .Parts.SelectMany(p => p.Members)
                .OfType<PropertyDeclarationSyntax>()
                .Where(p => nesting > 0 && !ProgramTypes.IsComputed(p))
        )
        {
            if (
                code.Types.Read(property.Type, ImmutableDictionary<string, CodeType>.Empty)?.Declared is
                { IsInterface: false } inner
            )
            {
                Bind(inner, ConfigurationReads.Join(path, property.Identifier.ValueText), bound, nesting - 1);
            }
        }
    }

    /// <summary>Calls such as <c>Configure&lt;Search&gt;(section)</c>, <c>AddOptions&lt;Search&gt;().BindConfiguration("Search")</c> and <c>section.Get&lt;Search&gt;()</c>.</summary>
    private IEnumerable<(DeclaredType Type, string Path)> Bindings()
    {
        foreach (var call in new[] { "Configure", "Bind", "BindConfiguration", "Get" }.SelectMany(code.Declared.CallsNamed))
        {
            var frame = Frame.OfStatic(call);
            var receiver = (call.Expression as MemberAccessExpressionSyntax)?.Expression;
            var arguments = call.ArgumentList.Arguments.Select(a => a.Expression).ToArray();
            var written = RegistrationReader.TypeArgumentsOf(call)
                ?? receiver
                    ?.DescendantNodesAndSelf()
                    .OfType<InvocationExpressionSyntax>()
                    .Where(c => TreeNames.NameOf(c) == "AddOptions")
                    .Select(RegistrationReader.TypeArgumentsOf)
                    .FirstOrDefault();
            var type =
                written is { Arguments: [var only] } ? code.Types.Read(only, frame.Arguments)
                : TreeNames.NameOf(call) == "Bind" && arguments.Length > 0
                    ? code.Expressions.TypeOf(arguments[arguments.Length - 1], frame)
                : null;
            if (type?.Declared is not { IsInterface: false } bound)
            {
                continue;
            }

            var path = TreeNames.NameOf(call) switch
            {
                "BindConfiguration" => arguments.Select(a => Text(a, frame)).FirstOrDefault(),
                "Get" when receiver is not null => PathOf(receiver, frame),
                "Bind" when arguments.Length == 2 && receiver is not null => Below(receiver, arguments[0], frame, MaxHops),
                _ => arguments.Select(a => PathOf(a, frame)).FirstOrDefault(p => p is not null)
                    ?? (receiver is null ? null : PathOf(receiver, frame)),
            };
            if (path is not null)
            {
                yield return (bound, path);
            }
        }
    }
}

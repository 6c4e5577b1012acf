namespace SpofAnalyzers.Entries;

/// <summary>Tells which settings decide whether code runs: <c>if (configuration.GetValue&lt;bool&gt;("Mail:Send"))</c>.</summary>
internal sealed class SettingChoices(ProgramCode code)
{
    /// <summary>Conditions that are told by each other; more than people write.</summary>
    private const int MaxDepth = 8;

    private readonly SettingPaths _paths = new(code);
    private readonly Dictionary<(Frame, ExpressionSyntax), SettingChoice?> _known = [];
    private int _depth;

    /// <summary>What a setting has to be for a node to be reached inside of its frame; null where no setting has a say.</summary>
    public SettingChoice? Around(SyntaxNode node, Frame frame)
    {
        SettingChoice? all = null;
        for (
            SyntaxNode below = node, at = node.Parent!;
            below != frame.Code && at is not null and not TypeDeclarationSyntax;
            below = at, at = at.Parent!
        )
        {
            var choices = at switch
            {
                IfStatementSyntax choice when below == choice.Statement && !Throws(choice.Else?.Statement) => Needed(
                    choice.Condition,
                    true,
                    frame
                ),
                ElseClauseSyntax { Parent: IfStatementSyntax choice } when !Throws(choice.Statement) => Needed(
                    choice.Condition,
                    false,
                    frame
                ),
                ConditionalExpressionSyntax choice
                    when below != choice.Condition
                        && choice is not ({ WhenTrue: ThrowExpressionSyntax } or { WhenFalse: ThrowExpressionSyntax }) => Needed(
                    choice.Condition,
                    below == choice.WhenTrue,
                    frame
                ),
                BinaryExpressionSyntax { RawKind: (int)SyntaxKind.LogicalAndExpression } both when below == both.Right => Needed(
                    both.Left,
                    true,
                    frame
                ),
                SwitchSectionSyntax { Parent: SwitchStatementSyntax choice } section => InSection(choice, section, frame),
                SwitchExpressionArmSyntax { Parent: SwitchExpressionSyntax choice } arm when below == arm.Expression => InArm(
                    choice,
                    arm,
                    frame
                ),
                BlockSyntax block when block.Statements.Any(SyntaxKind.IfStatement) => BehindGuards(block, below, frame),
                _ => null,
            };
            all = choices is null ? all : choices.Aggregate(all, static (a, b) => a?.And(b) ?? b);
        }

        return all;
    }

    private IEnumerable<SettingChoice> BehindGuards(BlockSyntax block, SyntaxNode statement, Frame frame) =>
        block
            .Statements.TakeWhile(s => s != statement)
            .OfType<IfStatementSyntax>()
            .Where(s => s.Else is null && Reachability.EndsWell(s.Statement))
            .SelectMany(s => Needed(s.Condition, false, frame));

    /// <summary>True where the other way is an error: a setting that has to be there chooses nothing.</summary>
    private static bool Throws(StatementSyntax? other) =>
        other is ThrowStatementSyntax or BlockSyntax { Statements: [.., ThrowStatementSyntax] };

    /// <summary>What a setting has to be for the client of a dependency to be made; null where no setting has a say.</summary>
    public SettingChoice? OfClient(string dependency) =>
        code.Clients.Find(dependency)!.MadeAt is { SourceTree: { } tree, SourceSpan: var span }
            ? OfSetup(tree.GetRoot(code.CancellationToken).FindNode(span))
            : null;

    /// <summary>What a setting has to be for a line that sets the program up to run; null where no setting has a say.</summary>
    public SettingChoice? OfSetup(SyntaxNode line)
    {
        var work = new EntryWork(code);
        var own = Around(line, work.FrameOf(line));
        return
            Declarations.MemberAround(line) is MethodDeclarationSyntax { Identifier.ValueText: var setup }
            && code.Declared.CallsNamed(setup) is [var call]
            && Around(call, work.FrameOf(call)) is { } outer
            ? outer.And(own)
            : own;
    }

    /// <summary>What settings have to be for a condition to hold, or not to hold; nothing where it may do so whatever they are.</summary>
    private IEnumerable<SettingChoice> Needed(ExpressionSyntax condition, bool holds, Frame frame) =>
        condition switch
        {
            ParenthesizedExpressionSyntax { Expression: var inner } => Needed(inner, holds, frame),
            PrefixUnaryExpressionSyntax { RawKind: (int)SyntaxKind.LogicalNotExpression, Operand: var inner } => Needed(
                inner,
                !holds,
                frame
            ),
            BinaryExpressionSyntax { RawKind: (int)SyntaxKind.LogicalAndExpression } and => holds
                ? Needed(and.Left, true, frame).Concat(Needed(and.Right, true, frame))
                : [],
            BinaryExpressionSyntax { RawKind: (int)SyntaxKind.LogicalOrExpression } or => !holds
                ? Needed(or.Left, false, frame).Concat(Needed(or.Right, false, frame))
                : [],
            _ => Test(condition, frame) is { } test ? [holds ? test : test.Otherwise] : [],
        };

    private SettingChoice? Test(ExpressionSyntax condition, Frame frame)
    {
        if (_known.TryGetValue((frame, condition), out var known))
        {
            return known;
        }

        if (_depth == MaxDepth)
        {
            return null;
        }

        _depth++;
        var found = Read(condition, frame);
        _depth--;
        return _known[(frame, condition)] = found;
    }

    private SettingChoice? Read(ExpressionSyntax condition, Frame frame)
    {
        switch (condition)
        {
            case BinaryExpressionSyntax { RawKind: (int)SyntaxKind.EqualsExpression } same:
                return Test(same.Left, same.Right, frame);
            case BinaryExpressionSyntax { RawKind: (int)SyntaxKind.NotEqualsExpression } other:
                return Test(other.Left, other.Right, frame)?.Otherwise;
            case IsPatternExpressionSyntax { Pattern: var pattern } test:
                return _paths.PathOf(test.Expression, frame) is { Length: > 0 } key ? Fits(key, pattern, frame) : null;
            case InvocationExpressionSyntax call
                when TreeNames.NameOf(call) is "IsNullOrEmpty" or "IsNullOrWhiteSpace"
                    && call.ArgumentList.Arguments is [{ Expression: var value }]:
                return _paths.PathOf(value, frame) is { Length: > 0 } tested ? SettingChoice.OneOf(tested, [""]) : null;
            case InvocationExpressionSyntax call when TreeNames.NameOf(call) == "Equals":
                var compared = call.ArgumentList.Arguments.Select(a => a.Expression).ToList();
                if (
                    call.Expression is MemberAccessExpressionSyntax { Expression: var left }
                    && code.Expressions.Named(left, frame) is null
                )
                {
                    compared.Insert(0, left);
                }

                return compared.Count > 1 ? Test(compared[0], compared[1], frame) : null;
            case InvocationExpressionSyntax call
                when code.Calls.Find(call, frame).Bodies
                    is [{ Body: { Code: MethodDeclarationSyntax { ExpressionBody.Expression: var inside } } body }]:
                return Test(inside, body);
            case MemberAccessExpressionSyntax { Name.Identifier.ValueText: var name, Expression: var target }
                when ComputedBy(code.Expressions.TypeOf(target, frame), name) is { } body:
                return Test(((PropertyDeclarationSyntax)body.Code).ExpressionBody!.Expression, body);
            default:
                return _paths.PathOf(condition, frame) is { Length: > 0 } flag ? SettingChoice.OneOf(flag, ["true"]) : null;
        }
    }

    private SettingChoice? Test(ExpressionSyntax left, ExpressionSyntax right, Frame frame) =>
        ValueOf(right, frame) is { } wanted
            ? _paths.PathOf(left, frame) is { Length: > 0 } key
                ? SettingChoice.OneOf(key, [wanted])
                : null
            : ValueOf(left, frame) is { } first && _paths.PathOf(right, frame) is { Length: > 0 } tested
                ? SettingChoice.OneOf(tested, [first])
                : null;

    /// <summary>A text, number, truth value or member of an enumeration that is written down; empty for none.</summary>
    private string? ValueOf(ExpressionSyntax value, Frame frame) =>
        value switch
        {
            LiteralExpressionSyntax
            {
                RawKind: (int)SyntaxKind.NullLiteralExpression or (int)SyntaxKind.DefaultLiteralExpression
            } => "",
            LiteralExpressionSyntax literal => literal.Token.ValueText,
            MemberAccessExpressionSyntax { Expression: SimpleNameSyntax, Name.Identifier.ValueText: var name } member
                when RouteText.TextOf(value, frame, code) is null => char.IsUpper(member.Expression.ToString()[0])
            && code.Expressions.TypeOf(member.Expression, frame) is null
                ? name
                : null,
            _ => RouteText.TextOf(value, frame, code),
        };

    /// <param name="key">The setting.</param>
    /// <param name="pattern">What it is compared with: a pattern, or the value of a <c>case</c>.</param>
    /// <param name="frame">The code that it stands in.</param>
    private SettingChoice? Fits(string key, SyntaxNode pattern, Frame frame) =>
        pattern switch
        {
            ExpressionSyntax value => ValueOf(value, frame) is { } text ? SettingChoice.OneOf(key, [text]) : null,
            ConstantPatternSyntax { Expression: var value } => Fits(key, value, frame),
            UnaryPatternSyntax { Pattern: var inner } => Fits(key, inner, frame)?.Otherwise,
            ParenthesizedPatternSyntax { Pattern: var inner } => Fits(key, inner, frame),
            RecursivePatternSyntax { PropertyPatternClause.Subpatterns.Count: 0 } => SettingChoice.OneOf(key, [""]).Otherwise,
            BinaryPatternSyntax { RawKind: (int)SyntaxKind.OrPattern } either => Fits(key, either.Left, frame)
                is { IsOneOf: true } left
            && Fits(key, either.Right, frame) is { IsOneOf: true } right
                ? SettingChoice.OneOf(key, left.Values.Concat(right.Values))
                : null,
            _ => null,
        };

    private IEnumerable<SettingChoice> InSection(SwitchStatementSyntax choice, SwitchSectionSyntax section, Frame frame) =>
        Among(choice.Expression, choice.Sections.Select(s => (s == section, PatternsOf(s))), frame);

    private IEnumerable<SettingChoice> InArm(SwitchExpressionSyntax choice, SwitchExpressionArmSyntax arm, Frame frame) =>
        Among(
            choice.GoverningExpression,
            choice.Arms.Select(a =>
                (a == arm, (IReadOnlyList<SyntaxNode?>)[a.Pattern is DiscardPatternSyntax ? null : a.Pattern])
            ),
            frame
        );

    /// <summary>One case of several: what it names, and for the last resort none of what the others name.</summary>
    private IEnumerable<SettingChoice> Among(
        ExpressionSyntax chosen,
        IEnumerable<(bool IsMeant, IReadOnlyList<SyntaxNode?> Patterns)> cases,
        Frame frame
    )
    {
        if (_paths.PathOf(chosen, frame) is not { Length: > 0 } key)
        {
            return [];
        }

        var all = cases.ToArray();
        var meant = all.First(c => c.IsMeant).Patterns;
        var named = (meant.Contains(null) ? all.Where(c => !c.IsMeant).SelectMany(c => c.Patterns) : meant)
            .Select(p => p is null ? null : Fits(key, p, frame))
            .ToArray();
        return named.Length == 0 || named.Any(n => n is not { IsOneOf: true })
            ? []
            : [SettingChoice.OneOf(key, named.SelectMany(n => n!.Values)) with { IsOneOf = !meant.Contains(null) }];
    }

    private static IReadOnlyList<SyntaxNode?> PatternsOf(SwitchSectionSyntax section) =>
        [
            .. section.Labels.Select(l =>
                l switch
                {
                    CaseSwitchLabelSyntax { Value: var value } => value,
                    CasePatternSwitchLabelSyntax { Pattern: var pattern } => pattern,
                    _ => default(SyntaxNode),
                }
            ),
        ];

    private Frame? ComputedBy(CodeType? type, string name) =>
        type?.Declared is null
            ? null
            : code
                .Hierarchy.Members(type, name)
                .Where(m => m.Member is PropertyDeclarationSyntax { ExpressionBody: not null })
                .Select(m => Frame.OfMember(m.Member, m.Owner, type))
                .FirstOrDefault();
}

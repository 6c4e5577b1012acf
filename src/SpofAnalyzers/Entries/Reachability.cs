namespace SpofAnalyzers.Entries;

/// <summary>
/// Tells code that cannot run for what a frame works on: behind <c>if (request is not IExclusive) return</c> for a request that is none, and what
/// only runs in development.
/// </summary>
internal sealed class Reachability(ProgramCode code, Frame frame)
{
    private static readonly HashSet<string> Development = new(
        FactOptions.DevelopmentEnvironments,
        StringComparer.OrdinalIgnoreCase
    );

    private bool? _standsBefore;

    private bool StandsBefore =>
        _standsBefore ??=
            frame.Owner is { } owner
            && (
                Array.Exists(code.Hierarchy.Supertypes(owner), t => PassingCalls.Around.Contains(t.Name))
                || (owner.Declared!.PrimaryParameters ?? owner.Declared.Constructor?.ParameterList)?.Parameters.Any(p =>
                    p.Type is { } type && TreeNames.NameOf(type) == "RequestDelegate"
                ) == true
            );

    public bool MayRun(SyntaxNode node)
    {
        for (SyntaxNode below = node, at = node.Parent!; below != frame.Code && at is not null; below = at, at = at.Parent!)
        {
            var isCut = at switch
            {
                IfStatementSyntax choice when below == choice.Statement => Holds(choice.Condition) == false,
                ElseClauseSyntax { Parent: IfStatementSyntax choice } => Holds(choice.Condition) == true,
                ConditionalExpressionSyntax choice when below == choice.WhenTrue => Holds(choice.Condition) == false,
                ConditionalExpressionSyntax choice when below == choice.WhenFalse => Holds(choice.Condition) == true,
                BlockSyntax block => LeavesBefore(below, block),
                _ => false,
            };
            if (isCut)
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>
    /// True for what a behaviour or a middleware only does under a condition: they run around every request, and do that for some. What the condition
    /// says is not known.
    /// </summary>
    public bool IsForSome(SyntaxNode node) => StandsBefore && IsUnderCondition(node);

    private bool IsUnderCondition(SyntaxNode node) =>
        node.Ancestors()
            .TakeWhile(a => a != frame.Code)
            .Any(a =>
                (a is IfStatementSyntax choice && !choice.Condition.Span.Contains(node.Span) && Holds(choice.Condition) is null)
                || a is SwitchSectionSyntax
                || (
                    a is BlockSyntax block
                    && block
                        .Statements.TakeWhile(s => !s.Span.Contains(node.Span))
                        .Any(s =>
                            s is IfStatementSyntax { Else: null } guard
                            && EndsWell(guard.Statement)
                            && Holds(guard.Condition) is null
                        )
                )
            );

    /// <summary>What a condition says for certain; null where that is open.</summary>
    private bool? Holds(ExpressionSyntax condition) => Condition.Holds(condition, PartHolds);

    private bool? PartHolds(ExpressionSyntax part) =>
        part switch
        {
            BinaryExpressionSyntax { RawKind: (int)SyntaxKind.IsExpression, Right: TypeSyntax type } test => Is(test.Left, type),
            IsPatternExpressionSyntax test => Fits(test.Expression, test.Pattern),
            InvocationExpressionSyntax call => IsDevelopmentOnly(call) ? false : null,
            _ => null,
        };

    private bool? Fits(ExpressionSyntax value, PatternSyntax pattern) =>
        pattern switch
        {
            UnaryPatternSyntax not => !Fits(value, not.Pattern),
            ConstantPatternSyntax { Expression: TypeSyntax type } => Is(value, type),
            TypePatternSyntax { Type: var type } => Is(value, type),
            DeclarationPatternSyntax { Type: var type } => Is(value, type),
            _ => null,
        };

    /// <summary>Only known for a class of ours, and for a type of ours that it is or is not.</summary>
    private bool? Is(ExpressionSyntax value, TypeSyntax type) =>
        code.Expressions.TypeOf(value, frame) is { IsConcrete: true } known
        && code.Types.Read(type, frame.Arguments) is { Declared: not null } wanted
            ? code.Hierarchy.Is(known, wanted)
                ? true
                : code.Hierarchy.Is(wanted, known) || code.Hierarchy.Implementers(wanted).Any(t => code.Hierarchy.Is(t, known))
                    ? null
                    : false
            : null;

    private static bool IsDevelopmentOnly(InvocationExpressionSyntax call) =>
        TreeNames.NameOf(call) switch
        {
            "IsDevelopment" => true,
            "IsEnvironment" => call.ArgumentList.Arguments.Any(a =>
                a.Expression is LiteralExpressionSyntax { Token.ValueText: var name } && Development.Contains(name)
            ),
            _ => false,
        };

    private bool LeavesBefore(SyntaxNode statement, BlockSyntax block)
    {
        foreach (var earlier in block.Statements)
        {
            if (earlier == statement || LeavesAlways(earlier))
            {
                return earlier != statement;
            }
        }

        return false;
    }

    private bool LeavesAlways(StatementSyntax statement) =>
        statement switch
        {
            IfStatementSyntax { Else: null } choice => Leaves(choice.Statement) && Holds(choice.Condition) == true,
            _ => statement is ReturnStatementSyntax or ThrowStatementSyntax,
        };

    /// <summary>Leaves with an answer, not with an error.</summary>
    public static bool EndsWell(StatementSyntax statement) =>
        Leaves(statement) && statement is not ThrowStatementSyntax and not BlockSyntax { Statements: [.., ThrowStatementSyntax] };

    private static bool Leaves(StatementSyntax statement) =>
        statement switch
        {
            BlockSyntax { Statements: [.., var last] } => Leaves(last),
            _ => statement is ReturnStatementSyntax or ThrowStatementSyntax or ContinueStatementSyntax or BreakStatementSyntax,
        };
}

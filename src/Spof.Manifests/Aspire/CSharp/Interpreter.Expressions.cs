using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Aspire.CSharp;

internal sealed partial class Interpreter
{
    /// <summary>The name of the hidden variable that holds the receiver of <c>?.</c>.</summary>
    private const string Tested = "<tested>";

    /// <summary>Converts a value to a Boolean, or to an unknown if it cannot be determined.</summary>
    public Value Truth(Value value) =>
        library.Settle(value) is var settled && settled is { Unknown: null, Data: bool or null }
            ? settled.Or(false)
            : UnknownOf(value);

    /// <summary>Creates the unknown result of a computation on a value that cannot be evaluated.</summary>
    public Value UnknownOf(Value value) =>
        Unknown(
            value.Unknown?.Reason
                ?? (value.Data is StaticName name ? $"'{name.Last}' is not in the scanned files" : "it is computed by a library")
        );

    /// <summary>Converts a value to a string in which each unknown part is a placeholder character.</summary>
    public Value TextOf(Value value) =>
        evaluation.Nested(() =>
            value.Data switch
            {
                null => "",
                OneOf either => Branches.Merge(either.Condition, TextOf(either.One), TextOf(either.Other)),
                Instance instance when instance.Invoke(new(nameof(ToString), null)) is { } text => TextOf(text),
                _ => value.Text is { } text ? value with { Data = text } : UnknownOf(value),
            }
        );

    public Value Join(string separator, params IEnumerable<Value> parts) =>
        evaluation.Symbols.ByMarks(evaluation.Join(separator, [.. parts.Select(TextOf)]));

    public Value AreEqual(Value one, Value other) =>
        (library.Settle(one), library.Settle(other)) switch
        {
            ({ Data: Instance { IsBlank: true } }, _)
            or ({ Data: Instance { Class.Parts: [RecordDeclarationSyntax, ..] } }, { Data: Instance }) => UnknownOf(one),
            var (a, b) when (a.Data is StaticName) != (b.Data is StaticName) => UnknownOf(a.Data is StaticName ? a : b),
            var (a, b) => (a.Unknown ?? b.Unknown) is { } doubt ? Unknown(doubt.Reason) : Equals(a.Data, b.Data),
        };

    public Value IsA(Value value, string type) =>
        library.Settle(value) switch
        {
            { Unknown: not null } or { Data: StaticName } => UnknownOf(value),
            { Data: Instance instance } => instance.IsA(type) is { } known ? known : UnknownOf(value),
            { Data: string } => type == "string",
            { Data: long } => type is "int" or "long",
            { Data: bool } => type == "bool",
            { Data: List<Value> } => type != "string",
            _ => false,
        };

    private Value Truth(ExpressionSyntax condition, Scope scope) => Truth(Evaluate(condition, scope));

    private Value Evaluate(ExpressionSyntax? expression, Scope scope) =>
        expression is null ? Value.Null : evaluation.Nested(() => Compute(expression, scope));

    private Value Compute(ExpressionSyntax expression, Scope scope) =>
        expression switch
        {
            LiteralExpressionSyntax literal => new(DataOf(literal), ProgramSource.At(literal)),
            InterpolatedStringExpressionSyntax text => Join(
                "",
                text.Contents.Select(part => EvaluateInterpolatedPart(part, scope))
            ),
            SimpleNameSyntax name => Lookup(name.Identifier.ValueText, scope) ?? new(TypeOf(name, scope)),
            TypeSyntax type => new(TypeOf(type, scope)),
            TypeOfExpressionSyntax type => Instance.With(("Name", TypeOf(type.Type, scope).Last)),
            InstanceExpressionSyntax => new(scope.This),
            MemberAccessExpressionSyntax access => Member(Evaluate(access.Expression, scope), access.Name.Identifier.ValueText),
            MemberBindingExpressionSyntax binding => Member(
                Lookup(Tested, scope) ?? Value.Null,
                binding.Name.Identifier.ValueText
            ),
            ConditionalAccessExpressionSyntax access => EvaluateConditionalAccess(access, scope),
            ElementAccessExpressionSyntax access => Dispatch(
                Evaluate(access.Expression, scope),
                CallOf(MethodCall.Indexer, access, access.ArgumentList, scope)
            ),
            InvocationExpressionSyntax call => Invoke(call, scope),
            AnonymousFunctionExpressionSyntax => new(new Function(expression, scope)),
            AssignmentExpressionSyntax assignment => Assign(assignment, scope),
            BinaryExpressionSyntax { OperatorToken.Text: "as" } cast => Evaluate(cast.Left, scope),
            BinaryExpressionSyntax { OperatorToken.Text: "is" } test => IsConstantOrType(
                Evaluate(test.Left, scope),
                test.Right,
                scope
            ),
            BinaryExpressionSyntax binary => Operate(binary.OperatorToken.Text, Evaluate(binary.Left, scope), () =>
                Evaluate(binary.Right, scope)
            ),
            PrefixUnaryExpressionSyntax { OperatorToken.Text: "!" } negation => evaluation.Not(Truth(negation.Operand, scope)),
            PrefixUnaryExpressionSyntax { OperatorToken.Text: "++" or "--" } step => Count(
                step.Operand,
                step.OperatorToken,
                scope
            ).After,
            PrefixUnaryExpressionSyntax sign => Operate(sign.OperatorToken.Text.Replace('^', '-'), 0, () =>
                Evaluate(sign.Operand, scope)
            ),
            PostfixUnaryExpressionSyntax { OperatorToken.Text: "++" or "--" } step => Count(
                step.Operand,
                step.OperatorToken,
                scope
            ).Before,
            PostfixUnaryExpressionSyntax
            or ParenthesizedExpressionSyntax
            or AwaitExpressionSyntax
            or CastExpressionSyntax
            or CheckedExpressionSyntax => Evaluate(expression.ChildNodes().OfType<ExpressionSyntax>().Last(), scope),
            ConditionalExpressionSyntax choice => Branches.Choose(
                Truth(choice.Condition, scope),
                () => Evaluate(choice.WhenTrue, scope),
                () => Evaluate(choice.WhenFalse, scope)
            ),
            IsPatternExpressionSyntax test => Matches(Evaluate(test.Expression, scope), test.Pattern, scope),
            SwitchExpressionSyntax choice => Switch(Evaluate(choice.GoverningExpression, scope), [.. choice.Arms], scope),
            DefaultExpressionSyntax => Value.Null,
            ThrowExpressionSyntax => Unknown("it must be supplied externally"),
            _ => Create(expression, scope),
        };

    private Value EvaluateInterpolatedPart(InterpolatedStringContentSyntax part, Scope scope)
    {
        if (part is InterpolationSyntax interpolation)
        {
            return Evaluate(interpolation.Expression, scope);
        }

        var text = ((InterpolatedStringTextSyntax)part).TextToken.ValueText;
        return text.Replace("{{", "{", StringComparison.Ordinal).Replace("}}", "}", StringComparison.Ordinal);
    }

    private Value EvaluateConditionalAccess(ConditionalAccessExpressionSyntax access, Scope scope)
    {
        var receiver = library.Settle(Evaluate(access.Expression, scope));
        return receiver.IsNull ? Value.Null : Evaluate(access.WhenNotNull, new(scope) { Members = { [Tested] = receiver } });
    }

    private static object? DataOf(LiteralExpressionSyntax literal) =>
        literal.Token.Value switch
        {
            _ when literal.IsKind(SyntaxKind.DefaultLiteralExpression) => null,
            int number => (long)number,
            char letter => $"{letter}",
            var other => other,
        };

    private StaticName TypeOf(SyntaxNode? type, Scope scope)
    {
        var name = source.Unaliased(ProgramSource.NameOf(type));
        return scope.Holding(name)?[name].Data as StaticName ?? new(name, source.TypeNamed(name, scope.Owner));
    }

    private Value Operate(string sign, Value left, Func<Value> right) =>
        sign switch
        {
            "&&" => Branches.Choose(Truth(left), () => Truth(right()), () => false),
            "||" => Branches.Choose(Truth(left), () => true, () => Truth(right())),
            "??" => library.Settle(left).Data is null or Instance { IsBlank: true } ? right() : left,
            "==" => AreEqual(left, right()),
            "!=" => evaluation.Not(AreEqual(left, right())),
            _ => (left, right()) switch
            {
                ({ Unknown: null, Data: long a }, { Unknown: null, Data: long b }) when Arithmetic(sign, a, b) is { } result =>
                    result,
                (var a, { Data: Function } b) => Instance.Answering(call =>
                    new[] { a, b }.Select(function => Dispatch(function, call)).ToList()[^1]
                ),
                var (a, b) when sign == "+" && (a.Data is string || b.Data is string) => Join("", a, b),
                var (a, b) => UnknownOf(a.Unknown is null ? b : a),
            },
        };

    private static Value? Arithmetic(string sign, long a, long b) =>
        sign switch
        {
            "+" => a + b,
            "-" => a - b,
            "*" => a * b,
            "/" when b > 0 => a / b,
            "%" when b > 0 => a % b,
            "<" => a < b,
            "<=" => a <= b,
            ">" => a > b,
            ">=" => a >= b,
            _ => (Value?)null,
        };

    private (Value Before, Value After) Count(ExpressionSyntax counter, SyntaxToken step, Scope scope)
    {
        var before = Evaluate(counter, scope).Or(0);
        return (before, Assign(counter, Operate(step.Text[..1], before, () => 1), scope));
    }

    private Value Assign(AssignmentExpressionSyntax assignment, Scope scope) =>
        Assign(
            assignment.Left,
            assignment.OperatorToken.Text is [_, _, ..] sign
                ? Operate(sign[..^1], Evaluate(assignment.Left, scope), () => Evaluate(assignment.Right, scope))
                : Evaluate(assignment.Right, scope),
            scope
        );

    /// <summary>Assigns a value to a variable, a member, an indexer or the elements of a tuple.</summary>
    private Value Assign(SyntaxNode? target, Value value, Scope scope)
    {
        switch (target)
        {
            case IdentifierNameSyntax { Identifier.ValueText: var name }:
                return Branches.Set(
                    scope.Holding(name) ?? scope.This ?? (scope.Owner is { } owner ? StaticsOf(owner) : scope),
                    name,
                    value
                );
            case MemberAccessExpressionSyntax access:
                return Store(Evaluate(access.Expression, scope), access.Name.Identifier.ValueText, value, target);
            case MemberBindingExpressionSyntax binding:
                return Store(Lookup(Tested, scope) ?? Value.Null, binding.Name.Identifier.ValueText, value, target);
            case ElementAccessExpressionSyntax { ArgumentList.Arguments: [var key] } access:
                return Store(Evaluate(access.Expression, scope), TextOf(Evaluate(key.Expression, scope)).String, value, target);
            case DeclarationExpressionSyntax declaration:
                return Assign(declaration.Designation, value, scope);
            case SingleVariableDesignationSyntax variable:
                return scope.Members[variable.Identifier.ValueText] = value;
            case TupleExpressionSyntax or ParenthesizedVariableDesignationSyntax:
                foreach (var (index, part) in target.ChildNodes().Index())
                {
                    Assign((part as ArgumentSyntax)?.Expression ?? part, PartOf(value, index), scope);
                }

                return value;
            default:
                return value;
        }
    }

    private Value PartOf(Value tuple, int index) =>
        OnEach(tuple, one => (one.Data as Instance)?.Arguments.ElementAtOrDefault(index) ?? UnknownOf(one));

    private Value Store(Value target, string member, Value value, SyntaxNode at) => OnEach(target, one => one.Data switch
            {
                Instance { Methods: { } answer }
                    when at is ElementAccessExpressionSyntax
                        && answer(new(MethodCall.IndexerSetter, null, (null, member), (null, value))) is { } stored => stored,
                Instance instance => Branches.Set(instance, member, value.PlacedAt(ProgramSource.At(at))),
                StaticName { Declared: { } type } => Branches.Set(StaticsOf(type), member, value),
                List<Value> items when ushort.TryParse(member, out var index) && index < items.Count => items[index] = value,
                _ => Miss(one, new(member, ProgramSource.At(at), (null, value))),
            });

    private Value Switch(Value value, SwitchExpressionArmSyntax[] arms, Scope scope) =>
        arms is not [var first, .. var rest]
            ? UnknownOf(value)
            : Branches.Choose(
                Matches(value, first.Pattern, first.WhenClause, scope),
                () => Evaluate(first.Expression, scope),
                () => evaluation.Nested(() => Switch(value, rest, scope))
            );

    private Value Matches(Value value, PatternSyntax pattern, WhenClauseSyntax? when, Scope scope) =>
        Operate("&&", Matches(value, pattern, scope), () => when is null ? true : Evaluate(when.Condition, scope));

    private Value Matches(Value value, PatternSyntax pattern, Scope scope) =>
        evaluation.Nested(() =>
        {
            Assign(pattern.ChildNodes().OfType<VariableDesignationSyntax>().FirstOrDefault(), value, scope);
            return pattern switch
            {
                DiscardPatternSyntax or VarPatternSyntax => true,
                ConstantPatternSyntax constant => IsConstantOrType(value, constant.Expression, scope),
                DeclarationPatternSyntax or TypePatternSyntax => IsA(value, TypeOf(pattern.ChildNodes().First(), scope).Last),
                RelationalPatternSyntax relation => Operate(relation.OperatorToken.Text, value, () =>
                    Evaluate(relation.Expression, scope)
                ),
                UnaryPatternSyntax negation => evaluation.Not(Matches(value, negation.Pattern, scope)),
                ParenthesizedPatternSyntax inner => Matches(value, inner.Pattern, scope),
                BinaryPatternSyntax both => Operate(
                    both.IsKind(SyntaxKind.OrPattern) ? "||" : "&&",
                    Matches(value, both.Left, scope),
                    () => Matches(value, both.Right, scope)
                ),
                RecursivePatternSyntax recursive => MatchRecursivePattern(value, recursive, scope),
                _ => UnknownOf(value),
            };
        });

    private Value MatchRecursivePattern(Value value, RecursivePatternSyntax pattern, Scope scope)
    {
        var typeMatch = pattern.Type is null
            ? evaluation.Not(AreEqual(value, Value.Null))
            : IsA(value, TypeOf(pattern.Type, scope).Last);
        var subpatterns = pattern.PropertyPatternClause?.Subpatterns ?? pattern.PositionalPatternClause?.Subpatterns ?? default;
        return evaluation.Decide(false, subpatterns.Select(MatchSubpattern).Prepend(typeMatch));

        Value MatchSubpattern(SubpatternSyntax subpattern, int index)
        {
            var memberPath = subpattern.ExpressionColon?.Expression.ToString().Split('.');
            return Matches(memberPath?.Aggregate(value, Member) ?? PartOf(value, index), subpattern.Pattern, scope);
        }
    }

    /// <summary>Matches a value against a name that the parser cannot classify as either a type or a constant.</summary>
    private Value IsConstantOrType(Value value, ExpressionSyntax written, Scope scope)
    {
        var other = written is QualifiedNameSyntax name
            ? Member(Evaluate(name.Left, scope), name.Right.Identifier.ValueText)
            : Evaluate(written, scope);
        return other.Data is StaticName type && value.Data is not StaticName ? IsA(value, type.Last) : AreEqual(value, other);
    }
}

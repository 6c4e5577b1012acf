using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Aspire.CSharp;

internal sealed partial class CSharpInterpreter
{
    /// <summary>The name of the hidden variable that holds the receiver of <c>?.</c>.</summary>
    private const string ConditionalReceiverVariable = "<tested>";

    /// <summary>Converts a value to a Boolean, or to an unknown if it cannot be determined.</summary>
    public Value EvaluateAsBoolean(Value value)
    {
        var resolved = library.ResolveUnsetSetting(value);
        return resolved is { Unknown: null, Data: bool or null } ? resolved.DefaultIfNull(false) : CreateUnknownFrom(value);
    }

    /// <summary>Creates the unknown result of a computation on a value that cannot be evaluated.</summary>
    public Value CreateUnknownFrom(Value value)
    {
        if (value.Unknown?.Reason is { } reason)
        {
            return CreateUnknown(reason);
        }

        return CreateUnknown(
            value.Data is StaticSymbolName name
                ? $"'{name.SimpleName}' is not in the scanned files"
                : "it is computed by a library"
        );
    }

    /// <summary>Converts a value to a string in which each unknown part is a placeholder character.</summary>
    public Value ConvertToText(Value value) =>
        evaluation.EvaluateWithDepthLimit(() =>
            value.Data switch
            {
                null => "",
                ConditionalObject either => Branches.Merge(
                    either.Condition,
                    ConvertToText(either.WhenTrue),
                    ConvertToText(either.WhenFalse)
                ),
                InterpretedObject instance when instance.Invoke(new(nameof(ToString), null)) is { } text => ConvertToText(text),
                _ => value.Text is { } text ? value with { Data = text } : CreateUnknownFrom(value),
            }
        );

    public Value JoinAsText(string separator, params IEnumerable<Value> parts) =>
        evaluation.Symbols.InferUnknownFromPlaceholders(evaluation.Join(separator, [.. parts.Select(ConvertToText)]));

    public Value EvaluateEquality(Value left, Value right) =>
        (library.ResolveUnsetSetting(left), library.ResolveUnsetSetting(right)) switch
        {
            ({ Data: InterpretedObject { IsEmptyPlaceholder: true } }, _)
            or (
                { Data: InterpretedObject { DeclaredType.Declarations: [RecordDeclarationSyntax, ..] } },
                { Data: InterpretedObject }
            ) => CreateUnknownFrom(left),
            var (a, b) when (a.Data is StaticSymbolName) != (b.Data is StaticSymbolName) => CreateUnknownFrom(
                a.Data is StaticSymbolName ? a : b
            ),
            var (a, b) => (a.Unknown ?? b.Unknown) is { } unknown ? CreateUnknown(unknown.Reason) : Equals(a.Data, b.Data),
        };

    public Value EvaluateTypeTest(Value value, string type) =>
        library.ResolveUnsetSetting(value) switch
        {
            { Unknown: not null } or { Data: StaticSymbolName } => CreateUnknownFrom(value),
            { Data: InterpretedObject instance } => instance.IsOfType(type) is { } isOfType ? isOfType : CreateUnknownFrom(value),
            { Data: string } => type == "string",
            { Data: long } => type is "int" or "long",
            { Data: bool } => type == "bool",
            { Data: List<Value> } => type != "string",
            _ => false,
        };

    private Value EvaluateAsBoolean(ExpressionSyntax condition, InterpreterScope scope) =>
        EvaluateAsBoolean(Evaluate(condition, scope));

    private Value Evaluate(ExpressionSyntax? expression, InterpreterScope scope) =>
        expression is null ? Value.Null : evaluation.EvaluateWithDepthLimit(() => EvaluateCore(expression, scope));

    private Value EvaluateCore(ExpressionSyntax expression, InterpreterScope scope) =>
        expression switch
        {
            LiteralExpressionSyntax literal => new(GetLiteralValue(literal), ProgramSyntaxIndex.GetPosition(literal)),
            InterpolatedStringExpressionSyntax text => JoinAsText(
                "",
                text.Contents.Select(part => EvaluateInterpolatedPart(part, scope))
            ),
            SimpleNameSyntax name => LookupName(name.Identifier.ValueText, scope) ?? new(ResolveType(name, scope)),
            TypeSyntax type => new(ResolveType(type, scope)),
            TypeOfExpressionSyntax type => InterpretedObject.FromMembers(("Name", ResolveType(type.Type, scope).SimpleName)),
            InstanceExpressionSyntax => new(scope.This),
            MemberAccessExpressionSyntax access => GetMember(
                Evaluate(access.Expression, scope),
                access.Name.Identifier.ValueText
            ),
            MemberBindingExpressionSyntax binding => GetMember(
                LookupName(ConditionalReceiverVariable, scope) ?? Value.Null,
                binding.Name.Identifier.ValueText
            ),
            ConditionalAccessExpressionSyntax access => EvaluateConditionalAccess(access, scope),
            ElementAccessExpressionSyntax access => Dispatch(
                Evaluate(access.Expression, scope),
                CreateCall(InterpretedCall.IndexerGetterName, access, access.ArgumentList, scope)
            ),
            InvocationExpressionSyntax call => EvaluateInvocation(call, scope),
            AnonymousFunctionExpressionSyntax => new(new InterpretedFunction(expression, scope)),
            AssignmentExpressionSyntax assignment => Assign(assignment, scope),
            BinaryExpressionSyntax { OperatorToken.Text: "as" } cast => Evaluate(cast.Left, scope),
            BinaryExpressionSyntax { OperatorToken.Text: "is" } test => MatchConstantOrType(
                Evaluate(test.Left, scope),
                test.Right,
                scope
            ),
            BinaryExpressionSyntax binary => EvaluateBinaryOperator(binary.OperatorToken.Text, Evaluate(binary.Left, scope), () =>
                Evaluate(binary.Right, scope)
            ),
            PrefixUnaryExpressionSyntax { OperatorToken.Text: "!" } negation => evaluation.Negate(
                EvaluateAsBoolean(negation.Operand, scope)
            ),
            PrefixUnaryExpressionSyntax { OperatorToken.Text: "++" or "--" } step => EvaluateIncrementOrDecrement(
                step.Operand,
                step.OperatorToken,
                scope
            ).After,
            // A sign is evaluated as "0 - x" or "0 + x". An index from the end, ^x, becomes the negative index -x.
            PrefixUnaryExpressionSyntax sign => EvaluateBinaryOperator(sign.OperatorToken.Text.Replace('^', '-'), 0, () =>
                Evaluate(sign.Operand, scope)
            ),
            PostfixUnaryExpressionSyntax { OperatorToken.Text: "++" or "--" } step => EvaluateIncrementOrDecrement(
                step.Operand,
                step.OperatorToken,
                scope
            ).Before,
            PostfixUnaryExpressionSyntax
            or ParenthesizedExpressionSyntax
            or AwaitExpressionSyntax
            or CastExpressionSyntax
            or CheckedExpressionSyntax => Evaluate(expression.ChildNodes().OfType<ExpressionSyntax>().Last(), scope),
            ConditionalExpressionSyntax choice => Branches.EvaluateConditional(
                EvaluateAsBoolean(choice.Condition, scope),
                () => Evaluate(choice.WhenTrue, scope),
                () => Evaluate(choice.WhenFalse, scope)
            ),
            IsPatternExpressionSyntax test => MatchPattern(Evaluate(test.Expression, scope), test.Pattern, scope),
            SwitchExpressionSyntax choice => EvaluateSwitch(Evaluate(choice.GoverningExpression, scope), [.. choice.Arms], scope),
            DefaultExpressionSyntax => Value.Null,
            ThrowExpressionSyntax => CreateUnknown("it must be supplied externally"),
            _ => EvaluateCreationExpression(expression, scope),
        };

    private Value EvaluateInterpolatedPart(InterpolatedStringContentSyntax part, InterpreterScope scope)
    {
        if (part is InterpolationSyntax interpolation)
        {
            return Evaluate(interpolation.Expression, scope);
        }

        var text = ((InterpolatedStringTextSyntax)part).TextToken.ValueText;
        return text.Replace("{{", "{", StringComparison.Ordinal).Replace("}}", "}", StringComparison.Ordinal);
    }

    private Value EvaluateConditionalAccess(ConditionalAccessExpressionSyntax access, InterpreterScope scope)
    {
        var receiver = library.ResolveUnsetSetting(Evaluate(access.Expression, scope));
        return receiver.IsNull
            ? Value.Null
            : Evaluate(access.WhenNotNull, new(scope) { Members = { [ConditionalReceiverVariable] = receiver } });
    }

    private static object? GetLiteralValue(LiteralExpressionSyntax literal) =>
        literal.Token.Value switch
        {
            _ when literal.IsKind(SyntaxKind.DefaultLiteralExpression) => null,
            int number => (long)number,
            char letter => $"{letter}",
            var other => other,
        };

    private StaticSymbolName ResolveType(SyntaxNode? type, InterpreterScope scope)
    {
        var name = source.ResolveAlias(ProgramSyntaxIndex.GetSimpleName(type));
        return scope.FindDeclaringScope(name)?[name].Data as StaticSymbolName
            ?? new(name, source.FindType(name, scope.ContainingType));
    }

    private Value EvaluateBinaryOperator(string operatorText, Value left, Func<Value> right) =>
        operatorText switch
        {
            "&&" => Branches.EvaluateConditional(EvaluateAsBoolean(left), () => EvaluateAsBoolean(right()), () => false),
            "||" => Branches.EvaluateConditional(EvaluateAsBoolean(left), () => true, () => EvaluateAsBoolean(right())),
            "??" => library.ResolveUnsetSetting(left).Data is null or InterpretedObject { IsEmptyPlaceholder: true }
                ? right()
                : left,
            "==" => EvaluateEquality(left, right()),
            "!=" => evaluation.Negate(EvaluateEquality(left, right())),
            _ => (left, right()) switch
            {
                ({ Unknown: null, Data: long a }, { Unknown: null, Data: long b })
                    when EvaluateIntegerOperator(operatorText, a, b) is { } result => result,
                // Combining delegates gives a function that calls both and returns the result of the second.
                (var a, { Data: InterpretedFunction } b) => InterpretedObject.FromCallHandler(call =>
                    new[] { a, b }.Select(function => Dispatch(function, call)).ToList()[^1]
                ),
                var (a, b) when operatorText == "+" && (a.Data is string || b.Data is string) => JoinAsText("", a, b),
                var (a, b) => CreateUnknownFrom(a.Unknown is null ? b : a),
            },
        };

    private static Value? EvaluateIntegerOperator(string operatorText, long a, long b) =>
        operatorText switch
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

    private (Value Before, Value After) EvaluateIncrementOrDecrement(
        ExpressionSyntax counter,
        SyntaxToken operatorToken,
        InterpreterScope scope
    )
    {
        var before = Evaluate(counter, scope).DefaultIfNull(0);
        return (before, Assign(counter, EvaluateBinaryOperator(operatorToken.Text[..1], before, () => 1), scope));
    }

    private Value Assign(AssignmentExpressionSyntax assignment, InterpreterScope scope)
    {
        var operatorText = assignment.OperatorToken.Text;
        var isCompound = operatorText.Length > 1;
        var value = isCompound
            ? EvaluateBinaryOperator(operatorText[..^1], Evaluate(assignment.Left, scope), () =>
                Evaluate(assignment.Right, scope)
            )
            : Evaluate(assignment.Right, scope);
        return Assign(assignment.Left, value, scope);
    }

    /// <summary>Assigns a value to a variable, a member, an indexer or the elements of a tuple.</summary>
    private Value Assign(SyntaxNode? target, Value value, InterpreterScope scope)
    {
        switch (target)
        {
            case IdentifierNameSyntax { Identifier.ValueText: var name }:
                return Branches.SetMember(
                    scope.FindDeclaringScope(name)
                        ?? scope.This
                        ?? (scope.ContainingType is { } owner ? GetStaticMembers(owner) : scope),
                    name,
                    value
                );
            case MemberAccessExpressionSyntax access:
                return AssignMember(Evaluate(access.Expression, scope), access.Name.Identifier.ValueText, value, target);
            case MemberBindingExpressionSyntax binding:
                return AssignMember(
                    LookupName(ConditionalReceiverVariable, scope) ?? Value.Null,
                    binding.Name.Identifier.ValueText,
                    value,
                    target
                );
            case ElementAccessExpressionSyntax { ArgumentList.Arguments: [var key] } access:
                return AssignMember(
                    Evaluate(access.Expression, scope),
                    ConvertToText(Evaluate(key.Expression, scope)).AsString,
                    value,
                    target
                );
            case DeclarationExpressionSyntax declaration:
                return Assign(declaration.Designation, value, scope);
            case SingleVariableDesignationSyntax variable:
                return scope.Members[variable.Identifier.ValueText] = value;
            case TupleExpressionSyntax or ParenthesizedVariableDesignationSyntax:
                foreach (var (index, part) in target.ChildNodes().Index())
                {
                    Assign((part as ArgumentSyntax)?.Expression ?? part, GetTupleElement(value, index), scope);
                }

                return value;
            default:
                return value;
        }
    }

    private Value GetTupleElement(Value tuple, int index) =>
        MapAlternatives(tuple, alternative =>
            (alternative.Data as InterpretedObject)?.ConstructorArguments.ElementAtOrDefault(index)
            ?? CreateUnknownFrom(alternative)
        );

    private Value AssignMember(Value target, string member, Value value, SyntaxNode targetSyntax) =>
        MapAlternatives(target, alternative => alternative.Data switch
            {
                InterpretedObject { CallHandler: { } callHandler }
                    when targetSyntax is ElementAccessExpressionSyntax
                        && callHandler(new(InterpretedCall.IndexerSetterName, null, (null, member), (null, value)))
                            is { } stored => stored,
                InterpretedObject instance => Branches.SetMember(
                    instance,
                    member,
                    value.WithKeyPosition(ProgramSyntaxIndex.GetPosition(targetSyntax))
                ),
                StaticSymbolName { DeclaredType: { } type } => Branches.SetMember(GetStaticMembers(type), member, value),
                List<Value> items when ushort.TryParse(member, out var index) && index < items.Count => items[index] = value,
                _ => HandleUnresolvedCall(alternative, new(member, ProgramSyntaxIndex.GetPosition(targetSyntax), (null, value))),
            });

    private Value EvaluateSwitch(Value value, SwitchExpressionArmSyntax[] arms, InterpreterScope scope)
    {
        if (arms is not [var first, .. var rest])
        {
            return CreateUnknownFrom(value);
        }

        return Branches.EvaluateConditional(
            MatchPattern(value, first.Pattern, first.WhenClause, scope),
            () => Evaluate(first.Expression, scope),
            () => evaluation.EvaluateWithDepthLimit(() => EvaluateSwitch(value, rest, scope))
        );
    }

    private Value MatchPattern(Value value, PatternSyntax pattern, WhenClauseSyntax? when, InterpreterScope scope) =>
        EvaluateBinaryOperator("&&", MatchPattern(value, pattern, scope), () =>
            when is null ? true : Evaluate(when.Condition, scope)
        );

    private Value MatchPattern(Value value, PatternSyntax pattern, InterpreterScope scope) =>
        evaluation.EvaluateWithDepthLimit(() =>
        {
            Assign(pattern.ChildNodes().OfType<VariableDesignationSyntax>().FirstOrDefault(), value, scope);
            return pattern switch
            {
                DiscardPatternSyntax or VarPatternSyntax => true,
                ConstantPatternSyntax constant => MatchConstantOrType(value, constant.Expression, scope),
                DeclarationPatternSyntax or TypePatternSyntax => EvaluateTypeTest(
                    value,
                    ResolveType(pattern.ChildNodes().First(), scope).SimpleName
                ),
                RelationalPatternSyntax relation => EvaluateBinaryOperator(relation.OperatorToken.Text, value, () =>
                    Evaluate(relation.Expression, scope)
                ),
                UnaryPatternSyntax negation => evaluation.Negate(MatchPattern(value, negation.Pattern, scope)),
                ParenthesizedPatternSyntax inner => MatchPattern(value, inner.Pattern, scope),
                BinaryPatternSyntax both => EvaluateBinaryOperator(
                    both.IsKind(SyntaxKind.OrPattern) ? "||" : "&&",
                    MatchPattern(value, both.Left, scope),
                    () => MatchPattern(value, both.Right, scope)
                ),
                RecursivePatternSyntax recursive => MatchRecursivePattern(value, recursive, scope),
                _ => CreateUnknownFrom(value),
            };
        });

    private Value MatchRecursivePattern(Value value, RecursivePatternSyntax pattern, InterpreterScope scope)
    {
        var typeMatch = pattern.Type is null
            ? evaluation.Negate(EvaluateEquality(value, Value.Null))
            : EvaluateTypeTest(value, ResolveType(pattern.Type, scope).SimpleName);
        var subpatterns = pattern.PropertyPatternClause?.Subpatterns ?? pattern.PositionalPatternClause?.Subpatterns ?? default;
        return evaluation.EvaluateShortCircuit(false, subpatterns.Select(MatchSubpattern).Prepend(typeMatch));

        Value MatchSubpattern(SubpatternSyntax subpattern, int index)
        {
            var memberPath = subpattern.ExpressionColon?.Expression.ToString().Split('.');
            return MatchPattern(
                memberPath?.Aggregate(value, GetMember) ?? GetTupleElement(value, index),
                subpattern.Pattern,
                scope
            );
        }
    }

    /// <summary>Matches a value against a name that the parser cannot classify as either a type or a constant.</summary>
    private Value MatchConstantOrType(Value value, ExpressionSyntax pattern, InterpreterScope scope)
    {
        var other = pattern is QualifiedNameSyntax name
            ? GetMember(Evaluate(name.Left, scope), name.Right.Identifier.ValueText)
            : Evaluate(pattern, scope);
        return other.Data is StaticSymbolName type && value.Data is not StaticSymbolName
            ? EvaluateTypeTest(value, type.SimpleName)
            : EvaluateEquality(value, other);
    }
}

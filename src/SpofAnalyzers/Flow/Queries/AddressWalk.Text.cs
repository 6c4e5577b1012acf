namespace SpofAnalyzers.Flow;

// String composition: concatenation, interpolation and formatting.
internal sealed partial class AddressWalk
{
    /// <summary>Returns the value of a string expression if all its parts are constant; otherwise, null.</summary>
    public string? FullText(IOperation operation)
    {
        if (operation.ConstantValue is { HasValue: true, Value: string constant })
        {
            return constant;
        }

        return operation.Unwrapped() switch
        {
            { ConstantValue: { HasValue: true, Value: string text } } => text,
            IInterpolatedStringOperation interpolation => Parts(interpolation) is var (text, hole) && hole is null ? text : null,
            IBinaryOperation { OperatorKind: BinaryOperatorKind.Add } sum => FullText(sum.LeftOperand) is { } left
            && FullText(sum.RightOperand) is { } right
                ? left + right
                : null,

            // Either scheme leads to the same host.
            IConditionalOperation choice
                when (choice.WhenTrue.ConstantValue.Value, choice.WhenFalse?.ConstantValue.Value)
                    is
                        ("https", "http")
                        or
                        ("http", "https") => "http",
            ILocalReferenceOperation local when LocalWrites.Single(local) is { } written => FollowText(written),
            IFieldReferenceOperation field when Written(field.Field) is { } written => FollowText(written),
            IPropertyReferenceOperation { Arguments.IsEmpty: true } property
                when (Returned(property.Property) ?? Written(property.Property)) is { } value => FollowText(value),
            IInvocationOperation call when ReturnedBy(call) is { } body => FollowText(body),
            IParameterReferenceOperation parameter when Argument(parameter.Parameter) is { } passed => FollowText(passed),
            _ => null,
        };
    }

    private string? FollowText(IOperation source) => _walk.Follow(() => FullText(source), null);

    private AddressFact Interpolation(IInterpolatedStringOperation interpolation)
    {
        var (text, hole) = Parts(interpolation);
        return hole is null ? Literal(text, interpolation) : Headed(text, hole, interpolation);
    }

    private AddressFact Sum(IBinaryOperation sum)
    {
        var operands = new Stack<IOperation>();
        IOperation left = sum;
        while (
            left is IBinaryOperation { OperatorKind: BinaryOperatorKind.Add } binary
            && binary.ConstantValue is not { HasValue: true }
        )
        {
            operands.Push(binary.RightOperand);
            left = binary.LeftOperand.Unwrapped();
        }

        operands.Push(left);
        var text = "";
        while (operands.Count > 0)
        {
            var operand = operands.Pop();
            if (FullText(operand) is not { } part)
            {
                return Headed(text, operand, sum);
            }

            text += part;
        }

        return Literal(text, sum);
    }

    /// <summary>
    /// Traces a string with a constant prefix. Uses the prefix if it contains the host, and otherwise the first non-constant
    /// part.
    /// </summary>
    private AddressFact Headed(string head, IOperation hole, IOperation whole)
    {
        if (head.Length > 0 && EndsBehindHost(head))
        {
            return Literal(head, whole) with { IsPartial = true };
        }

        var fact = Value(hole);
        if (head.Length == 0 && fact is { Key: not null, Text: { } usual } && UriText.SchemeLength(usual, 0) > 0)
        {
            return fact with { IsPartial = true }; // The default of the setting names the host, whatever path follows.
        }

        return fact switch
        {
            { Source: AddressSource.ConfigurationKey or AddressSource.EnvironmentVariable } => fact with
            {
                Text = null,
                IsEmbedded = true,
            },
            { Source: AddressSource.Literal, Text: { } text } => Literal(head + text, whole) with { IsPartial = true },
            _ => head.Length > 0 ? Unknown("only the start of the string is constant", whole) : fact,
        };
    }

    /// <summary>Returns true if the prefix has an endpoint and does not end inside the host, as "https://api." does.</summary>
    private static bool EndsBehindHost(string head)
    {
        if (UriText.SchemeLength(head, 0) is var scheme and > 0)
        {
            return head.IndexOfAny(['/', ':', '?'], scheme) > scheme
                && EndpointParser.Parse(head.TrimEnd(':')).Endpoints.Count > 0;
        }

        return head.IndexOf(';') > 0 && EndpointParser.Parse(head).Endpoints.Count > 0;
    }

    private (string Text, IOperation? Hole) Parts(IInterpolatedStringOperation interpolation)
    {
        var text = "";
        foreach (var part in interpolation.Parts)
        {
            switch (part)
            {
                case IInterpolatedStringTextOperation { Text.ConstantValue: { HasValue: true, Value: string constant } }:
                    text += constant;
                    break;
                case IInterpolationOperation { Expression: var expression }:
                    if (FullText(expression) is not { } inner)
                    {
                        return (text, expression);
                    }

                    text += inner;
                    break;
                default:
                    return (text, part);
            }
        }

        return (text, null);
    }

    private AddressFact Composed(IInvocationOperation call)
    {
        if (call.Arguments.Length == 0)
        {
            return Unknown("the value is computed at run time", call);
        }

        var first = call.Arguments[0].Value;
        if (call.TargetMethod.Name == "Format" && FullText(first) is { } format)
        {
            var hole = format.IndexOf('{');
            var head = hole < 0 ? format : format.Substring(0, hole);
            var at =
                Declaration(first) is { } declared && _context.Compilation.ContainsSyntaxTree(declared.Syntax.SyntaxTree)
                    ? declared
                    : call;
            return call.Arguments.Length > 1 ? Headed(head, FirstHole(call.Arguments[1].Value), at) : Literal(head, at);
        }

        return Value(first);
    }

    private static IOperation FirstHole(IOperation value) =>
        value.Unwrapped() is IArrayCreationOperation { Initializer.ElementValues: [var element, ..] } ? element : value;
}

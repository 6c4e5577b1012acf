namespace SpofAnalyzers.Search;

// String composition: concatenation, interpolation and formatting.
internal sealed partial class AddressTracer
{
    /// <summary>Returns the value of a string expression if all its parts are constant; otherwise, null.</summary>
    public string? ResolveConstantString(IOperation operation)
    {
        if (operation.ConstantValue is { HasValue: true, Value: string constant })
        {
            return constant;
        }

        return operation.UnwrapConversions() switch
        {
            { ConstantValue: { HasValue: true, Value: string text } } => text,
            IInterpolatedStringOperation interpolation => SplitAtFirstVariablePart(interpolation) is var (text, hole)
            && hole is null
                ? text
                : null,
            IBinaryOperation { OperatorKind: BinaryOperatorKind.Add } sum => ResolveConstantString(sum.LeftOperand) is { } left
            && ResolveConstantString(sum.RightOperand) is { } right
                ? left + right
                : null,

            // Either scheme leads to the same host.
            IConditionalOperation choice when ChoosesBetweenHttpAndHttps(choice) => "http",
            ILocalReferenceOperation local when LocalWrites.GetSingleValue(local) is { } written => FollowToConstantString(
                written
            ),
            IFieldReferenceOperation field when FindSingleAssignedValue(field.Field) is { } written => FollowToConstantString(
                written
            ),
            IPropertyReferenceOperation { Arguments.IsEmpty: true } property
                when (FindGetterReturnValue(property.Property) ?? FindSingleAssignedValue(property.Property)) is { } value =>
                FollowToConstantString(value),
            IInvocationOperation { TargetMethod: { Name: "Parse", ContainingType.Name: "CompositeFormat" } } parse =>
                FollowToConstantString(parse.Arguments[0].Value),
            IInvocationOperation { TargetMethod.Name: "ToLower" or "ToLowerInvariant", Instance: { } original } =>
                ResolveConstantString(original)?.ToLowerInvariant(),
            IInvocationOperation call when BindArgumentsAndGetReturnValue(call) is { } body => FollowToConstantString(body),
            IParameterReferenceOperation parameter when FindArgumentValue(parameter.Parameter) is { } passed =>
                FollowToConstantString(passed),
            _ => null,
        };
    }

    private static bool ChoosesBetweenHttpAndHttps(IConditionalOperation choice) =>
        (choice.WhenTrue.ConstantValue.Value, choice.WhenFalse?.ConstantValue.Value) is ("https", "http") or ("http", "https");

    private string? FollowToConstantString(IOperation source) => _walk.Follow(() => ResolveConstantString(source), null);

    private AddressFact TraceInterpolation(IInterpolatedStringOperation interpolation)
    {
        var (text, hole) = SplitAtFirstVariablePart(interpolation);
        return hole is null ? CreateLiteralAddress(text, interpolation) : TracePartiallyConstantString(text, hole, interpolation);
    }

    private AddressFact TraceConcatenation(IBinaryOperation sum)
    {
        var operands = new Stack<IOperation>();
        IOperation left = sum;
        while (
            left is IBinaryOperation { OperatorKind: BinaryOperatorKind.Add } binary
            && binary.ConstantValue is not { HasValue: true }
        )
        {
            operands.Push(binary.RightOperand);
            left = binary.LeftOperand.UnwrapConversions();
        }

        operands.Push(left);
        var text = "";
        while (operands.Count > 0)
        {
            var operand = operands.Pop();
            if (ResolveConstantString(operand) is not { } part)
            {
                return TracePartiallyConstantString(text, operand, sum);
            }

            text += part;
        }

        return CreateLiteralAddress(text, sum);
    }

    /// <summary>
    /// Traces a string with a constant prefix. Uses the prefix if it contains the host, and otherwise the first non-constant
    /// part.
    /// </summary>
    private AddressFact TracePartiallyConstantString(string constantPrefix, IOperation firstVariablePart, IOperation whole)
    {
        if (constantPrefix.Length > 0 && ContainsCompleteHost(constantPrefix))
        {
            return CreateLiteralAddress(constantPrefix, whole) with { IsPartial = true };
        }

        var fact = TraceValue(firstVariablePart);
        if (
            constantPrefix.Length == 0
            && fact is { Key: not null, Text: { } defaultValue }
            && UriEndpointParser.GetSchemePrefixLength(defaultValue, 0) > 0
        )
        {
            return fact with { IsPartial = true }; // The default of the setting names the host, whatever path follows.
        }

        return fact switch
        {
            { Source: AddressSource.ConfigurationKey or AddressSource.EnvironmentVariable } => fact with { Text = null },
            { Source: AddressSource.Literal, Text: { } text } => CreateLiteralAddress(constantPrefix + text, whole) with
            {
                IsPartial = true,
            },
            _ => constantPrefix.Length > 0 ? CreateUnknownAddress("only the start of the string is constant", whole) : fact,
        };
    }

    /// <summary>Returns true if the prefix has an endpoint and does not end inside the host, as "https://api." does.</summary>
    private static bool ContainsCompleteHost(string prefix)
    {
        if (UriEndpointParser.GetSchemePrefixLength(prefix, 0) is var schemeLength and > 0)
        {
            return prefix.IndexOfAny(['/', ':', '?'], schemeLength) > schemeLength
                && EndpointParser.Parse(prefix.TrimEnd(':')).Endpoints.Count > 0;
        }

        return prefix.IndexOf(';') > 0 && EndpointParser.Parse(prefix).Endpoints.Count > 0;
    }

    private (string Text, IOperation? Hole) SplitAtFirstVariablePart(IInterpolatedStringOperation interpolation)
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
                    if (ResolveConstantString(expression) is not { } inner)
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

    private AddressFact TraceFormatOrConcat(IInvocationOperation call)
    {
        var arguments = call.Arguments.RemoveAll(argument => argument.Parameter?.Name == "provider");
        if (arguments.Length == 0)
        {
            return CreateUnknownAddress("the value is computed at run time", call);
        }

        var first = arguments[0].Value;
        if (call.TargetMethod.Name == "Format" && ResolveConstantString(first) is { } format)
        {
            var placeholderIndex = format.IndexOf('{');
            var constantPrefix = placeholderIndex < 0 ? format : format.Substring(0, placeholderIndex);
            var source =
                FindConstantInitializer(first) is { } declared && _context.Sources.IsAnalyzed(declared.Syntax.SyntaxTree)
                    ? declared
                    : call;
            return arguments.Length > 1
                ? TracePartiallyConstantString(constantPrefix, GetFirstFormatArgument(arguments[1].Value), source)
                : CreateLiteralAddress(constantPrefix, source);
        }

        return TraceValue(first);
    }

    private static IOperation GetFirstFormatArgument(IOperation value) =>
        value.UnwrapConversions() is IArrayCreationOperation { Initializer.ElementValues: [var element, ..] } ? element : value;
}

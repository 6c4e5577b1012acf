namespace SpofAnalyzers.Search;

// Values that depend on a branch or on the caller.
internal sealed partial class AddressTracer
{
    /// <summary>Traces a variable or result that has several values. A setting among them can replace the constants.</summary>
    private AddressFact TraceChoice(IEnumerable<IOperation> values, AddressFact unknown)
    {
        var choices = values
            .Where(value =>
                value.UnwrapConversions() is not (IThrowOperation or { ConstantValue: { HasValue: true, Value: null or "" } })
                && !IsEmptyString(value)
            )
            .Where(value => !DevelopmentOnlyCode.IsDevelopmentOnly(value))
            .Select(TraceValue)
            .ToList();
        if (choices.Count == 0)
        {
            return unknown;
        }

        if (choices.TrueForAll(choice => choice.Key is not null && choice.Key == choices[0].Key))
        {
            return choices[0];
        }

        if (!choices.TrueForAll(choice => choice.Literals.Any()))
        {
            return unknown;
        }

        var literals = choices.SelectMany(choice => choice.Literals).ToList();
        var hosts = literals
            .Select(literal => UriEndpointParser.Parse(literal.Text!)?.Endpoints.FirstOrDefault()?.Host)
            .Distinct();
        return hosts.ToList() is [not null] ? literals[0] with { IsPartial = true } : unknown with { LiteralChoices = literals };
    }

    private static bool IsEmptyString(IOperation value) =>
        value is IFieldReferenceOperation { Field.Name: "Empty", Type.SpecialType: SpecialType.System_String };

    /// <summary>Returns the constants that callers pass for a parameter. Each is hard-coded, whatever the other callers pass.</summary>
    private IReadOnlyList<AddressFact> FindPassedLiterals(IParameterSymbol parameter)
    {
        if (
            parameter.ContainingSymbol is not IMethodSymbol { MethodKind: MethodKind.Ordinary or MethodKind.LocalFunction } method
            || !_expandedParameters.Add(parameter)
        )
        {
            return [];
        }

        var calls = Callers.Get(_context).FindAllCallsIfComplete(method, _cancellationToken) ?? [];
        var flowLength = _flowLocations.Count;
        var arguments = calls
            .Where(call => !DevelopmentOnlyCode.IsDevelopmentOnly(call))
            .Select(call => Callers.GetArgument(call, parameter))
            .OfType<IOperation>();
        var literals = arguments.SelectMany(argument => TraceValue(argument).Literals).ToList();
        _flowLocations.RemoveRange(flowLength, _flowLocations.Count - flowLength);
        return literals;
    }

    /// <summary>Returns true for a write that keeps the start of a local's text, as in <c>url += query</c>.</summary>
    private static bool IsAppend(IOperation write, ILocalSymbol local)
    {
        var firstValue = write.DescendantsAndSelf().FirstOrDefault(part => !part.ChildOperations.Any());
        return write is not (IArgumentOperation or IDeclarationExpressionOperation or ICoalesceAssignmentOperation)
            && firstValue is ILocalReferenceOperation first
            && SymbolEqualityComparer.Default.Equals(first.Local, local);
    }

    /// <summary>Returns the address as the start of a longer text, or an unknown address if the rest may change its host.</summary>
    private static AddressFact AsPrefix(AddressFact start, IOperation whole) =>
        start switch
        {
            { Source: AddressSource.Literal, Text: { } text } when !ContainsCompleteHost(text) && !EndsWithDomain(text) =>
                CreateUnknownAddress("only the start of the string is constant", whole),
            { Source: AddressSource.Literal } => start with { IsPartial = true },
            _ => start,
        };

    private static bool EndsWithDomain(string text) =>
        UriEndpointParser.Parse(text) is { Endpoints: [{ Host: var host }] }
        && host.Contains(".")
        && char.IsLetter(text[text.Length - 1]);

    /// <summary>Traces the overrides of an abstract property in the classes that derive directly from its own.</summary>
    private AddressFact TraceOverrides(IPropertySymbol property, AddressFact unknown)
    {
        var overrides = Callees
            .Get(_context)
            .FindImplementations(property.ContainingType, _cancellationToken)
            .SelectMany(type => type.GetMembers(property.Name));
        var values = overrides.SelectMany(member => MemberWrites.Get(_context).GetValues(member, _cancellationToken));
        return unknown with { LiteralChoices = [.. values.SelectMany(value => TraceValue(value).Literals)] };
    }

    /// <summary>Traces the text that a <c>StringBuilder</c> starts with.</summary>
    private AddressFact TraceStringBuilder(IObjectCreationOperation creation)
    {
        var appends = ObjectPropertyValues.FromExpression(creation).Calls.Where(call => call.TargetMethod.Name == "Append");
        var start = creation.Arguments.FindArgument("value") ?? appends.FirstOrDefault()?.Arguments[0].Value;
        return start is null
            ? CreateUnknownAddress("the value is computed at run time", creation)
            : AsPrefix(TraceValue(start), creation);
    }
}

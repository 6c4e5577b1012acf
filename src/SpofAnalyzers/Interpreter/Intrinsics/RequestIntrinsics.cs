namespace SpofAnalyzers.Interpreter;

/// <summary>Specifies how code compares a property of the request with a string.</summary>
internal enum RequestComparison
{
    Equal,
    StartsWith,
    StartsWithSegments,
}

/// <summary>The path or the method of the current HTTP request.</summary>
internal sealed record RequestProperty(bool IsPath) : Value
{
    /// <summary>
    /// Parses the key of a <see cref="VariableKind.Request"/> variable. The key consists of 'P' (path) or 'M' (HTTP method), the
    /// <see cref="RequestComparison"/> as one digit, and the text that is compared, such as <c>P1/api</c>.
    /// </summary>
    public static (bool IsPath, RequestComparison Test, string Text) Parse(ConditionVariable variable) =>
        (variable.Key[0] == 'P', (RequestComparison)(variable.Key[1] - '0'), variable.Key.Substring(2));

    /// <summary>Returns a symbolic test that is later evaluated separately for each route.</summary>
    public SymbolicBoolean CreateTest(RequestComparison test, string text)
    {
        var propertyCode = IsPath ? 'P' : 'M';
        var key = $"{propertyCode}{(int)test}{text}";
        var condition = Condition.CreateEqualityTest(new(VariableKind.Request, key, "only some requests reach this code"));
        return Interpreter.SymbolicBoolean.From(condition);
    }
}

/// <summary>Models the tests of the request's path and HTTP method with which middleware selects routes.</summary>
internal sealed class RequestIntrinsics : IIntrinsic
{
    public Value? Evaluate(EvaluatedCall call, CallScope scope)
    {
        var owner = (call.DeclaringType ?? call.ReceiverType)?.Name;
        return (call.Receiver, call.Name) switch
        {
            (_, "Path" or "Method") when call.Kind == CallKind.Get && owner == "HttpRequest" => new RequestProperty(
                call.Name == "Path"
            ),
            (RequestProperty property, "Value" or "ToString" or "ToLower" or "ToLowerInvariant" or "ToUpperInvariant") =>
                property,
            (RequestProperty property, "StartsWith") when call[0].AsString is { } text => property.CreateTest(
                RequestComparison.StartsWith,
                text
            ),
            (RequestProperty property, "StartsWithSegments") when call[0].AsString is { } text => property.CreateTest(
                RequestComparison.StartsWithSegments,
                text
            ),
            (null, ['I', 's', ..]) when owner == "HttpMethods" && call[0] is RequestProperty method => method.CreateTest(
                RequestComparison.Equal,
                call.Name.Substring(2)
            ),
            (null, _) when call.Kind == CallKind.Get && owner is "HttpMethods" or "HttpMethod" => new Constant(
                call.Name.ToUpperInvariant()
            ),
            _ => null,
        };
    }
}

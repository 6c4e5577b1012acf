namespace SpofAnalyzers.Interpreter;

/// <summary>Models the code that runs when a response is written: queries, property getters and result classes.</summary>
internal static class ResponseSerialization
{
    /// <summary>Methods and classes of ASP.NET Core whose argument is written after the handler has returned.</summary>
    private static readonly HashSet<string> DeferredResultNames =
    [
        "Ok",
        "Json",
        "View",
        "ObjectResult",
        "OkObjectResult",
        "JsonResult",
    ];

    /// <summary>Methods of JSON libraries that write their argument at once.</summary>
    private static readonly HashSet<string> SerializerMethodNames = ["Serialize", "SerializeObject", "WriteAsJsonAsync"];

    /// <summary>Serializes the arguments of a call that writes them. Returns false for any other call.</summary>
    public static bool TrySerializeArguments(EvaluatedCall call, CallScope scope)
    {
        var isDeferred = DeferredResultNames.Contains(call.Name);
        if (
            call.Kind is not (CallKind.Method or CallKind.Construction)
            || !(isDeferred || SerializerMethodNames.Contains(call.Name))
        )
        {
            return false;
        }

        // A result is written after the handler returns, so the catch clauses around the call do not apply.
        var writerScope = isDeferred ? scope with { Point = null } : scope;
        foreach (var argument in call.ArgumentValues)
        {
            Serialize(argument, writerScope);
        }

        return true;
    }

    /// <summary>Models serialization: executes a deferred query, and the queries and getters of an object's members.</summary>
    public static void Serialize(Value value, CallScope scope) =>
        Serialize(value, scope.WithCallbackMode(), InterpreterLimits.MaxObjectDepth);

    /// <summary>
    /// Executes a custom action result. Returns the error if it always writes an error status; otherwise, null.
    /// </summary>
    public static ErrorValue? ExecuteResult(Instance instance, CallScope scope)
    {
        if ((instance.Type!.FindLibraryType("IResult") ?? instance.Type.FindLibraryType("IActionResult")) is null)
        {
            return null;
        }

        var frameworkScope = scope.WithCallbackMode() with { Point = null };
        string[] methods = ["ExecuteAsync", "ExecuteResultAsync", "ExecuteResult"];
        var results = Array.ConvertAll(methods, name => frameworkScope.CallByName(instance, name));
        return results.OfType<AbortedResult>().Select(aborted => aborted.Outcome).OfType<ErrorValue>().FirstOrDefault();
    }

    private static void Serialize(Value value, CallScope scope, int depth)
    {
        foreach (var (option, condition) in value.GetAlternatives())
        {
            if (option is Instance { Connection: { } connection, Type: { } type } && IsSequence(type))
            {
                scope.WithCondition(condition).AddRemoteCall(new(connection, scope.Location) { IsQuery = true });
            }
            else if (option is Instance { Connection: null, IsPinned: false } data && depth > 0)
            {
                SerializeMembers(data, scope.WithCondition(condition), depth - 1);
            }
        }
    }

    private static void SerializeMembers(Instance data, CallScope scope, int depth)
    {
        data.Contents.ToList().ForEach(content => Serialize(content, scope, depth));
        if (data.Type is { IsSource: true } type)
        {
            foreach (var getter in MemberLookup.GetMethods(type).Where(candidate => IsSerialized(candidate.Method)))
            {
                Serialize(scope.CallMethod(data, getter), scope, depth);
            }
        }
    }

    private static bool IsSerialized(IMethodSymbol method) =>
        method
            is {
                MethodKind: MethodKind.PropertyGet,
                DeclaredAccessibility: Accessibility.Public,
                IsStatic: false,
                Parameters.IsEmpty: true
            }
        && !method.AssociatedSymbol!.GetAttributes().Any(attribute => attribute.IsOrDerivesFrom("JsonIgnore"));

    private static bool IsSequence(ClosedType type) =>
        type.Supertypes.Any(supertype => supertype.Name is "IEnumerable" or "IAsyncEnumerable");
}

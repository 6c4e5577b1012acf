namespace SpofAnalyzers.Flow;

/// <summary>A serializer runs the queries in the object that it writes.</summary>
internal static class Serialization
{
    /// <summary>Methods and classes of ASP.NET Core and of JSON libraries that write their argument.</summary>
    private static readonly HashSet<string> Writers =
    [
        "Ok",
        "Json",
        "View",
        "ObjectResult",
        "OkObjectResult",
        "JsonResult",
        "Serialize",
        "SerializeObject",
        "WriteAsJsonAsync",
    ];

    /// <summary>Runs the queries in the members of the arguments, if a call serializes them.</summary>
    public static void RunNestedQueries(Call call, CallScope scope)
    {
        if (Writers.Contains(call.Name))
        {
            foreach (var argument in call.Values.OfType<Instance>().Where(instance => instance.Connection is null))
            {
                RunQueries(argument, scope);
            }
        }
    }

    /// <summary>Adds a remote call for a value that is a query, and for each query in its members.</summary>
    public static void RunQueries(Value value, CallScope scope) => RunQueries(value, scope, InterpreterLimits.ObjectDepth);

    private static void RunQueries(Value value, CallScope scope, int depth)
    {
        foreach (var (option, condition) in value.GetOptions())
        {
            if (option is Instance { Connection: { } connection, Type: { } type } && IsSequence(type))
            {
                scope.When(condition).AddRemoteCall(new(connection, scope.Location));
            }
            else if (option is Instance { Connection: null, IsPinned: false } data && depth > 0)
            {
                foreach (var content in data.Contents)
                {
                    RunQueries(content, scope.When(condition), depth - 1);
                }
            }
        }
    }

    private static bool IsSequence(ClosedType type) =>
        type.Supertypes.Any(supertype => supertype.Name is "IEnumerable" or "IAsyncEnumerable");
}

namespace SpofAnalyzers.Code;

/// <summary>Recognizes the methods of <c>HttpClient</c> that send a request.</summary>
internal static class HttpClientMethods
{
    public const string HttpClientTypeName = "System.Net.Http.HttpClient";
    private const string MessageInvokerTypeName = "System.Net.Http.HttpMessageInvoker";
    private const string JsonExtensionsTypeName = "System.Net.Http.Json.HttpClientJsonExtensions";

    private static readonly HashSet<string> SafeMethodNames = new(StringComparer.Ordinal)
    {
        "GetAsync",
        "GetStringAsync",
        "GetByteArrayAsync",
        "GetStreamAsync",
        "GetFromJsonAsync",
        "GetFromJsonAsAsyncEnumerable",
    };

    private static readonly HashSet<string> UnsafeMethodNames = new(StringComparer.Ordinal)
    {
        "PostAsync",
        "PutAsync",
        "PatchAsync",
        "DeleteAsync",
        "PostAsJsonAsync",
        "PutAsJsonAsync",
        "PatchAsJsonAsync",
        "DeleteFromJsonAsync",
    };

    /// <summary>The names of all methods that send a request.</summary>
    public static IReadOnlyList<string> RequestMethodNames { get; } =
    [.. SafeMethodNames, .. UnsafeMethodNames, "SendAsync", "Send"];

    public static bool IsRequestMethodName(string method) =>
        SafeMethodNames.Contains(method) || UnsafeMethodNames.Contains(method) || method is "SendAsync" or "Send";

    /// <summary>Returns true for a method that sends a GET request, which HTTP defines as safe (it changes no state).</summary>
    public static bool IsSafeMethodName(string method) => SafeMethodNames.Contains(method);

    /// <summary>Returns true for a method name that types other than HTTP clients rarely use.</summary>
    public static bool IsUniqueToHttpClient(string method) =>
        IsRequestMethodName(method)
        && method is not ("GetAsync" or "PostAsync" or "PutAsync" or "PatchAsync" or "DeleteAsync" or "SendAsync" or "Send");

    /// <summary>Returns true if a call sends a request through an <c>HttpClient</c>.</summary>
    public static bool IsRequestCall(IInvocationOperation invocation, FactContext context)
    {
        var method = invocation.TargetMethod;
        if (!IsRequestMethodName(method.Name))
        {
            return false;
        }

        var type = method.ContainingType;
        if (context.IsType(type, HttpClientTypeName) || context.IsType(type, JsonExtensionsTypeName))
        {
            return true;
        }

        return context.IsType(type, MessageInvokerTypeName) && context.IsType(invocation.Instance?.Type, HttpClientTypeName);
    }

    /// <summary>Returns true unless the request is known to be a GET, HEAD or OPTIONS request.</summary>
    public static bool MayUseUnsafeHttpMethod(IInvocationOperation call, FactContext context, CancellationToken cancellationToken)
    {
        var name = call.TargetMethod.Name;
        if (SafeMethodNames.Contains(name))
        {
            return false;
        }

        if (UnsafeMethodNames.Contains(name))
        {
            return true;
        }

        var request = FindRequestMessageCreation(call, context, cancellationToken);
        var httpMethod = request?.Arguments.FindArgument("method")?.UnwrapConversionsAndAwaits();
        return httpMethod
            is not IPropertyReferenceOperation
            {
                Property: { Name: "Get" or "Head" or "Options", ContainingType.Name: "HttpMethod" }
            };
    }

    /// <summary>Returns the request URI of a call or of its request message; null if there is none.</summary>
    public static IOperation? FindRequestUri(IInvocationOperation call, FactContext context, CancellationToken cancellationToken)
    {
        if (call.Arguments.FindArgument("requestUri") is { } uri)
        {
            return uri;
        }

        return FindRequestMessageCreation(call, context, cancellationToken) is { } request
            ? request.Arguments.FindArgument("requestUri")
                ?? request.FindPropertyAssignments("RequestUri").FirstOrDefault()?.Value
            : null;
    }

    /// <summary>Returns the creation of the message that <c>SendAsync</c> sends, directly or through one local.</summary>
    private static IObjectCreationOperation? FindRequestMessageCreation(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        call.Arguments.FindArgument("request")?.UnwrapConversionsAndAwaits() switch
        {
            IObjectCreationOperation creation => creation,
            ILocalReferenceOperation local => SourceOperations
                .Get(context)
                .GetInitializer(local.Local, cancellationToken)
                ?.UnwrapConversionsAndAwaits() as IObjectCreationOperation,
            _ => null,
        };
}

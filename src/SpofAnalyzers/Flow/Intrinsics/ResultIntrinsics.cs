namespace SpofAnalyzers.Flow;

/// <summary>Models error responses, failed results, and the values that code derives from an exception.</summary>
internal sealed class ResultIntrinsics : IIntrinsic
{
    private const int FirstErrorStatus = 400;
    private const int LastErrorStatus = 599;

    /// <summary>Methods and classes of ASP.NET Core that create an error response.</summary>
    private static readonly HashSet<string> ErrorResponses =
    [
        "Problem",
        "ValidationProblem",
        "InternalServerError",
        "BadRequest",
        "NotFound",
        "Conflict",
        "UnprocessableEntity",
        "Unauthorized",
        "Forbid",
        "ProblemDetails",
        "BadRequestResult",
        "BadRequestObjectResult",
        "NotFoundResult",
        "Unhealthy",
    ];

    /// <summary>Factory methods of result libraries.</summary>
    private static readonly HashSet<string> FailureFactories =
    [
        "Fail",
        "Failure",
        "Failed",
        "Error",
        "CriticalError",
        "Unavailable",
        "Unexpected",
    ];

    private static readonly HashSet<string> SuccessMembers = new(StringComparer.OrdinalIgnoreCase)
    {
        "Success",
        "IsSuccess",
        "Succeeded",
        "IsSuccessful",
        "IsSuccessStatusCode",
        "IsValid",
        "IsValidResponse",
    };

    private static readonly HashSet<string> FailureMembers = ["IsFailed", "IsFailure", "IsError", "HasErrors"];

    private static readonly HashSet<string> ErrorStatuses =
    [
        "InternalServerError",
        "BadGateway",
        "ServiceUnavailable",
        "GatewayTimeout",
        "Unhealthy",
    ];

    /// <summary>Returns true for an error response, a failed result, or an object that contains the caught exception.</summary>
    public static bool IsError(Value value) => IsError(value, InterpreterLimits.ObjectDepth);

    /// <summary>Returns true if assigning a value to a member marks a response or result as failed.</summary>
    public static bool IsErrorMember(string name, Value value) =>
        (value == Value.False && SuccessMembers.Contains(name) && name != "IsValid")
        || (name is "StatusCode" or "Status" && IsErrorStatus(value))
        || (name == "Result" && value is ErrorValue);

    public Value? Evaluate(Call call, CallScope scope)
    {
        if (call.Kind == CallKind.Method && FindAbort(call) is { } outcome)
        {
            return new Aborted(outcome);
        }

        if (call is { Kind: CallKind.Set, Name: "StatusCode", DeclaringType.Name: "HttpResponse" } && IsErrorStatus(call[0]))
        {
            return new Aborted(new ErrorValue(IsCausedByOutage: false));
        }

        if (call.Receiver is Thrown thrown && call.Kind == CallKind.Get)
        {
            return ExceptionTypes.ReadProperty(thrown, call.Name);
        }

        if (call.Receiver is ErrorValue or Thrown)
        {
            return UseError(call, scope);
        }

        if (call.Kind is CallKind.Get or CallKind.Set || call.Name.EndsWith("Exception", StringComparison.Ordinal))
        {
            return null;
        }

        var isCaused = call.Values.Any(value => ContainsOutage(value, InterpreterLimits.ObjectDepth));
        if (
            IsErrorResponse(call)
            || (
                isCaused
                && call.Callback is null
                && call.Receiver is not Instance { Connection: not null }
                && !ReturnsPlainAnswer(call)
            )
        )
        {
            return new ErrorValue(isCaused);
        }

        return null;
    }

    private static bool IsError(Value value, int depth) =>
        value switch
        {
            ErrorValue or Thrown or Faulted => true,
            EnumMember => IsErrorStatus(value),
            Instance instance => depth > 0
                && instance.Members.Any(member =>
                    IsErrorMember(member.Key.Substring(member.Key.IndexOf('.') + 1), member.Value)
                    || IsError(member.Value, depth - 1)
                ),
            _ => false,
        };

    private static bool ContainsOutage(Value value, int depth) =>
        value switch
        {
            ErrorValue error => error.IsCausedByOutage,
            Thrown thrown => thrown.IsCausedByOutage,
            Instance instance => depth > 0 && instance.Contents.Any(content => ContainsOutage(content, depth - 1)),
            _ => false,
        };

    private static bool ReturnsPlainAnswer(Call call) =>
        call.ResultType?.Symbol.SpecialType is SpecialType.System_Void or SpecialType.System_Boolean;

    private static bool IsErrorStatus(Value value) =>
        value is Constant { Content: >= FirstErrorStatus and <= LastErrorStatus }
        || (value is EnumMember member && ErrorStatuses.Contains(member.Name));

    private static bool IsErrorResponse(Call call) =>
        ErrorResponses.Contains(call.Name)
        || (
            FailureFactories.Contains(call.Name)
            && call.ReceiverType?.Name is { } owner
            && (owner == "Error" || owner.EndsWith("Result", StringComparison.Ordinal))
        )
        || (call is { Name: "ObjectResult", Arguments: [{ Value: ErrorValue }] })
        || (call.Name is "StatusCode" or "StatusCodeResult" or "HttpResponseMessage" && IsErrorStatus(call[0]))
        || (
            call.FindArgument("statusCode") is { } status
            && IsErrorStatus(status)
            && !call.Name.StartsWith("Produces", StringComparison.Ordinal)
        )
        || (
            IsNavigation(call.Name)
            && call.Values.Any(value => value.AsString?.EndsWith("Error", StringComparison.OrdinalIgnoreCase) == true)
        );

    private static bool IsNavigation(string name) => name == "View" || name.StartsWith("Redirect", StringComparison.Ordinal);

    /// <summary>Returns the exception or error with which the call aborts its caller, or null if the caller continues.</summary>
    private static Value? FindAbort(Call call) =>
        call.Name switch
        {
            "Throw" when call.Values.Prepend(call.Receiver).OfType<Thrown>().FirstOrDefault() is { } thrown => thrown,
            "ThrowIfNull" or "ThrowIfNullOrEmpty" or "ThrowIfNullOrWhiteSpace" when call[0] == Value.Null => CreateException(),
            "EnsureSuccessStatusCode" or "ThrowIfError" when call.Receiver is ErrorValue => CreateException(),
            "Throw" when call.ReceiverType?.Name == "ExceptionDispatchInfo" => CreateException(),
            "ThrowError" => CreateException(),
            "Exit" or "FailFast" when call.ReceiverType?.Name == "Environment" => new ErrorValue(IsCausedByOutage: false),
            "Abort" when call.ReceiverType?.Name == "HttpContext" => new ErrorValue(IsCausedByOutage: false),
            "StopApplication" or "AddModelError" or "SendErrorsAsync" => new ErrorValue(IsCausedByOutage: false),
            _ => null,
        };

    private static Thrown CreateException() => new(ValueList<ClosedType>.Empty, IsOutage: false);

    private static Value UseError(Call call, CallScope scope)
    {
        LibraryCalls.InvokeCallbacks(call, scope.AsCallback());
        if (SuccessMembers.Contains(call.Name) || FailureMembers.Contains(call.Name))
        {
            return Value.FromBoolean(FailureMembers.Contains(call.Name));
        }

        if (call.Name == nameof(Exception.GetBaseException))
        {
            return call.Receiver!;
        }

        var isCaused = ContainsOutage(call.Receiver!, depth: 0);
        return ReturnsPlainAnswer(call) || call.Name.EndsWith("OrDefault", StringComparison.Ordinal)
            ? Value.Unknown
            : new ErrorValue(isCaused);
    }
}

namespace SpofAnalyzers.Interpreter;

/// <summary>Models error responses, failed results, and the values that code derives from an exception.</summary>
internal sealed class ResultIntrinsics : IIntrinsic
{
    private const int FirstErrorStatus = 400;
    private const int LastErrorStatus = 599;

    /// <summary>Methods and classes of ASP.NET Core that create an error response.</summary>
    private static readonly HashSet<string> ErrorResponseNames =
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
        "Challenge",
        "NoResult",
        "Unhealthy",
    ];

    /// <summary>Factory methods of result libraries.</summary>
    private static readonly HashSet<string> FailureFactoryNames =
    [
        "Fail",
        "Failure",
        "Failed",
        "Error",
        "CriticalError",
        "Unavailable",
        "Unexpected",
    ];

    private static readonly HashSet<string> SuccessMemberNames = new(StringComparer.OrdinalIgnoreCase)
    {
        "Success",
        "IsSuccess",
        "Succeeded",
        "IsSuccessful",
        "IsSuccessStatusCode",
        "IsValid",
        "IsValidResponse",
        "IsAcquired",
    };

    private static readonly HashSet<string> FailureMemberNames = ["IsFailed", "IsFailure", "IsError", "HasErrors"];

    private static readonly HashSet<string> ErrorStatusNames =
    [
        "InternalServerError",
        "BadGateway",
        "ServiceUnavailable",
        "GatewayTimeout",
        "NotServing",
        "Unhealthy",
    ];

    /// <summary>The endings of the names of pages that only apologize.</summary>
    private static readonly string[] ErrorPageSuffixes =
    [
        "Error",
        "ErrorPage",
        "Sorry",
        "Oops",
        "Unavailable",
        "Failure",
        "Failed",
    ];

    /// <summary>Returns true for an error response, a failed result, or an object that contains the caught exception.</summary>
    public static bool IsError(Value value) => IsError(value, InterpreterLimits.MaxObjectDepth);

    /// <summary>Returns true if assigning a value to a member marks a response or result as failed.</summary>
    public static bool IsErrorMember(string name, Value value) =>
        (value == Value.False && SuccessMemberNames.Contains(name) && name != "IsValid")
        || (name is "StatusCode" or "Status" && IsErrorStatus(value))
        || (name == "Result" && value is ErrorValue);

    /// <summary>Returns true for a call that ends the process or stops its host.</summary>
    public static bool EndsProcess(EvaluatedCall call) => EndsProcess(call.ReceiverType?.Name, call.Name);

    /// <inheritdoc cref="EndsProcess(EvaluatedCall)"/>
    public static bool EndsProcess(string? type, string method) =>
        (type, method) is ("Environment", "Exit" or "FailFast") or (_, "StopApplication");

    public Value? Evaluate(EvaluatedCall call, CallScope scope)
    {
        if (call.Kind == CallKind.Method && FindAbort(call) is { } outcome)
        {
            return new AbortedResult(outcome);
        }

        if (call is { Kind: CallKind.Set, Name: "StatusCode", DeclaringType.Name: "HttpResponse" } && IsErrorStatus(call[0]))
        {
            return new AbortedResult(new ErrorValue(IsCausedByOutage: false));
        }

        if (call.Receiver is ThrownException thrown && call.Kind == CallKind.Get)
        {
            return OutageExceptions.ReadProperty(thrown, call.Name);
        }

        if (call.Receiver is ErrorValue or ThrownException)
        {
            return EvaluateCallOnError(call, scope);
        }

        if (call.Kind is CallKind.Get or CallKind.Set || call.Name.EndsWith("Exception", StringComparison.Ordinal))
        {
            return null;
        }

        var isCausedByOutage = call.ArgumentValues.Any(value => ContainsOutage(value, InterpreterLimits.MaxObjectDepth));
        if (IsErrorResponse(call) || (isCausedByOutage && MayWrapArgumentInResult(call)))
        {
            return new ErrorValue(isCausedByOutage);
        }

        return MayConvertReplyToError(call) ? Union.Create(new ErrorValue(IsCausedByOutage: true), Value.Unknown) : null;
    }

    /// <summary>Returns true if the reply of a handler gets an unknown status, or a missing package makes the response from it.</summary>
    private static bool MayConvertReplyToError(EvaluatedCall call) =>
        call.ArgumentValues.Append(call.Receiver).Any(value => value is Instance { ReportsFailure: true })
        && (
            call.IsBound
                ? FindStatus(call) is { IsUnknown: true }
                : call.Syntax.Parent is ReturnStatementSyntax or ArrowExpressionClauseSyntax or LambdaExpressionSyntax
        );

    private static bool MayWrapArgumentInResult(EvaluatedCall call) =>
        call.Callback is null && call.Receiver is not Instance { Connection: not null } && !HasVoidOrBooleanResult(call);

    private static bool IsError(Value value, int depth) =>
        value switch
        {
            ErrorValue or ThrownException or FaultedResult => true,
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
            ThrownException thrown => thrown.IsCausedByOutage,
            Instance instance => depth > 0 && instance.Contents.Any(content => ContainsOutage(content, depth - 1)),
            _ => false,
        };

    private static bool HasVoidOrBooleanResult(EvaluatedCall call) =>
        call.ResultType?.Symbol.SpecialType is SpecialType.System_Void or SpecialType.System_Boolean;

    private static bool IsErrorStatus(Value value) =>
        value is Constant { Content: >= FirstErrorStatus and <= LastErrorStatus }
        || (value is EnumMember member && ErrorStatusNames.Contains(member.Name));

    private static bool IsErrorResponse(EvaluatedCall call) =>
        ErrorResponseNames.Contains(call.Name)
        || (call.Kind == CallKind.Construction && IsErrorResultClass(call))
        || IsFailureFactoryCall(call)
        || call is { Name: "ObjectResult", Arguments: [{ Value: ErrorValue }] }
        || (FindStatus(call) is { } status && IsErrorStatus(status))
        || IsErrorViewOrRedirect(call);

    private static bool IsErrorResultClass(EvaluatedCall creation) =>
        creation is { Name: "ValidationResult", DeclaringType.IsSystem: true }
        || ErrorResponseNames.Contains(RouteNames.RemoveSuffix(RouteNames.RemoveSuffix(creation.Name, "Result"), "Object"));

    private static bool IsFailureFactoryCall(EvaluatedCall call)
    {
        if (!FailureFactoryNames.Contains(call.Name) || call.ReceiverType?.Name is not { } owner)
        {
            return false;
        }

        return owner == "Error" || owner.EndsWith("Result", StringComparison.Ordinal);
    }

    private static Value? FindStatus(EvaluatedCall call) =>
        call.Name switch
        {
            "StatusCode" or "StatusCodeResult" or "HttpResponseMessage" => call[0],
            _ => call.Name.StartsWith("Produces", StringComparison.Ordinal) ? null : call.FindArgument("statusCode"),
        };

    public static bool IsErrorViewOrRedirect(EvaluatedCall call) =>
        IsViewOrRedirect(call.Name) && call.ArgumentValues.Select(value => value.AsString).OfType<string>().Any(IsErrorPageName);

    private static bool IsErrorPageName(string name) =>
        Array.Exists(ErrorPageSuffixes, suffix => name.EndsWith(suffix, StringComparison.OrdinalIgnoreCase));

    private static bool IsViewOrRedirect(string name) => name == "View" || name.StartsWith("Redirect", StringComparison.Ordinal);

    /// <summary>Returns the exception or error with which the call aborts its caller, or null if the caller continues.</summary>
    private static Value? FindAbort(EvaluatedCall call) =>
        call.Name switch
        {
            "Throw" when call.ArgumentValues.Prepend(call.Receiver).OfType<ThrownException>().FirstOrDefault() is { } thrown =>
                thrown,
            "ThrowIfNull" or "ThrowIfNullOrEmpty" or "ThrowIfNullOrWhiteSpace" when call[0] == Value.Null => CreateException(),
            "EnsureSuccessStatusCode" or "ThrowIfError" when call.Receiver is ErrorValue => CreateException(),
            "Throw" when call.ReceiverType?.Name == "ExceptionDispatchInfo" => CreateException(),
            "ThrowError" => CreateException(),
            _ when EndsProcess(call) => new ErrorValue(IsCausedByOutage: false),
            "Abort" when call.ReceiverType?.Name == "HttpContext" => new ErrorValue(IsCausedByOutage: false),
            "ExecuteAsync" or "ExecuteResultAsync" when call.Receiver is ErrorValue error => error,
            "Fail" when call.DeclaringType?.Name == "ResultContext" => new ErrorValue(IsCausedByOutage: false),
            "AddModelError" or "SendErrorsAsync" or "RejectPrincipal" or "ForbidAsync" or "ChallengeAsync" => new ErrorValue(
                IsCausedByOutage: false
            ),
            _ => null,
        };

    private static ThrownException CreateException() => new(ValueList<ClosedType>.Empty, IsOutage: false);

    private static Value EvaluateCallOnError(EvaluatedCall call, CallScope scope)
    {
        LibraryCalls.InvokeCallbacks(call, scope.WithCallbackMode());
        if (SuccessMemberNames.Contains(call.Name) || FailureMemberNames.Contains(call.Name))
        {
            return Value.FromBoolean(FailureMemberNames.Contains(call.Name));
        }

        if (call.Name == nameof(Exception.GetBaseException))
        {
            return call.Receiver!;
        }

        var isCausedByOutage = ContainsOutage(call.Receiver!, depth: 0);
        return HasVoidOrBooleanResult(call) || call.Name.EndsWith("OrDefault", StringComparison.Ordinal)
            ? Value.Unknown
            : new ErrorValue(isCausedByOutage);
    }
}

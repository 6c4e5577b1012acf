using Microsoft.CodeAnalysis.Operations;
using SpofAnalyzers.Clients;
using SpofAnalyzers.Code;
using SpofAnalyzers.Search;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Finds the callers of an HTTP client that make its retries unsafe.</summary>
internal static class RequestHazards
{
    /// <summary>A deadline of this length leaves time for the retries of several calls.</summary>
    private const int MinDeadlineSeconds = 30;

    /// <summary>Returns why the requests of some clients must not be retried, or null.</summary>
    public static string? Find(List<ClientFact> clients, FixContext context)
    {
        var sites = clients.SelectMany(client => client.Calls).ToList();
        var unboundUsers = CallSearch
            .FindCallsInProgram("CreateClient", context.Application, context.CancellationToken)
            .OfType<IInvalidOperation>();
        if (clients.Exists(client => client.UnregisteredName is not null) && unboundUsers.FirstOrDefault() is { } user)
        {
            return $"The call at {FixContext.FormatLocation(user.Syntax)} could not be resolved, and may share this client.";
        }

        var reads = GetCalls(sites.Where(site => !site.IsUnsafeHttpMethod || site.Method is "Send" or "SendAsync"))
            .FindAll(call => MayRead(call, context));
        if (reads.Find(IsGetWithSideEffect) is { } command)
        {
            return $"The GET at {FixContext.FormatLocation(command.Syntax)} ignores its response, so it may have a side effect.";
        }

        if (reads.Count > 0 && FindSingleUseValue(reads, clients, context) is { } value)
        {
            return $"A retry may repeat the nonce or signature from {FixContext.FormatLocation(value.Syntax)}.";
        }

        return FindDeadline(GetCalls(sites), context) is { } deadline
            ? $"The retries may use up the deadline at {FixContext.FormatLocation(deadline.Syntax)}. Lower MaxDuration to fit it."
            : null;

        List<IInvocationOperation> GetCalls(IEnumerable<ClientCallSite> selected) =>
            [
                .. selected
                    .Select(site => CallTimeouts.GetInvocation(site, context.Application, context.CancellationToken))
                    .OfType<IInvocationOperation>(),
            ];
    }

    /// <summary>Returns true for a POST or PATCH without content, which the handler never retries.</summary>
    public static bool IsPostWithoutBody(IInvocationOperation call, FixContext context) =>
        call.TargetMethod.Name switch
        {
            "PostAsync" or "PatchAsync" => call.Arguments.FindArgument("content")
                is { ConstantValue: { HasValue: true, Value: null } },
            "Send" or "SendAsync" => GetHttpMethods(call, context).All(name => name is "Post" or "Patch")
                && !call.GetEnclosingFunction()
                    .Descendants()
                    .Any(value =>
                        value
                            is IPropertyReferenceOperation
                                {
                                    Property: { Name: "Content", ContainingType.Name: "HttpRequestMessage" }
                                }
                                or IInvocationOperation { Type.Name: "HttpRequestMessage" }
                    ),
            _ => IsRefitPostWithoutBody(call.TargetMethod),
        };

    /// <summary>Refit sends a parameter as the body if it has the attribute, or if it is of a class other than string.</summary>
    private static bool IsRefitPostWithoutBody(IMethodSymbol method) =>
        method.GetAttributes() is [{ AttributeClass.Name: "PostAttribute" or "PatchAttribute" }]
        && method.Parameters.All(parameter =>
            parameter.GetAttributes().IsEmpty
            && parameter.Type is { IsValueType: true } or { SpecialType: SpecialType.System_String }
        );

    /// <summary>Finds a random or signed value in the code that builds a request, including the handlers of its client.</summary>
    private static IOperation? FindSingleUseValue(List<IInvocationOperation> calls, List<ClientFact> clients, FixContext context)
    {
        var callees = Callees.Get(context.Application);
        var handlers =
            from step in clients.SelectMany(client => client.Handlers.Concat(client.Defaults.Handlers))
            from type in step.Call.Descendants().Select(value => value.Type).Concat(step.Call.TargetMethod.TypeArguments)
            from send in type?.GetMembers("SendAsync").OfType<IMethodSymbol>() ?? []
            where !HelperWriter.IsHelper(send.ContainingType)
            select callees.FindBody(send, context.CancellationToken);
        var earlierCalls = calls.SelectMany(call =>
            Callees.GetCalls(call.GetEnclosingFunction()).Where(other => other.Syntax.Span.End < call.Syntax.Span.End)
        );
        return callees
            .Search(handlers.OfType<IOperation>().Concat(earlierCalls), Callees.GetCalls, context.CancellationToken)
            .GetNodes()
            .SelectMany(Callees.GetCalls)
            .FirstOrDefault(call =>
                call.TargetMethod is { Name: nameof(Guid.NewGuid) } or { ContainingType.Name: nameof(Random) }
                || $"{call.TargetMethod.ContainingNamespace}" == "System.Security.Cryptography"
            );
    }

    private static IOperation? FindDeadline(List<IInvocationOperation> calls, FixContext context)
    {
        var callers = calls
            .SelectMany(call => CallerChain.FindAll(call, context.Application, context.CancellationToken))
            .SelectMany(chain => chain.Calls)
            .ToLookup(call => call.Syntax);
        var takesToken = calls.Count == 0 || calls.Exists(TakesToken);
        var deadline = Deadline
            .FindAll(context.Application, context.CancellationToken)
            .Where(limit => limit.Seconds is null or < MinDeadlineSeconds)
            .FirstOrDefault(limit =>
                limit.Covers(value => callers.Contains(value.Syntax), context) ?? (limit.Abandons || takesToken)
            );
        var loops = callers.SelectMany(group => group.First().GetAncestors().OfType<ILoopOperation>());
        return deadline?.Operation ?? loops.SelectMany(loop => loop.Descendants()).FirstOrDefault(ComparesClock);
    }

    private static bool ComparesClock(IOperation operation) =>
        operation is IBinaryOperation { Type.SpecialType: SpecialType.System_Boolean }
        && operation
            .Descendants()
            .SelectMany(Callees.GetTargets)
            .Any(method =>
                method.ContainingType.Name is "Stopwatch" or "TimeProvider"
                || method.AssociatedSymbol is { IsStatic: true, Name: "Now" or "UtcNow" or "TickCount" or "TickCount64" }
            );

    /// <summary>Returns false for a request message whose function names only methods that write.</summary>
    private static bool MayRead(IInvocationOperation call, FixContext context) =>
        call.TargetMethod.Name is not ("Send" or "SendAsync")
        || GetHttpMethods(call, context).Any(name => name is "Get" or "Head");

    /// <summary>Returns the HTTP methods in the code that builds the request of a call, or else the default of a request message.</summary>
    private static IEnumerable<string> GetHttpMethods(IInvocationOperation call, FixContext context) =>
        Callees
            .Get(context.Application)
            .Search(
                [call.GetEnclosingFunction()],
                body => Callees.GetCalls(body).Where(factory => factory.Type?.Name == "HttpRequestMessage"),
                context.CancellationToken
            )
            .GetNodes()
            .SelectMany(body => body.Descendants())
            .OfType<IPropertyReferenceOperation>()
            .Where(method => method.Property is { IsStatic: true, ContainingType.Name: "HttpMethod" })
            .Select(method => method.Property.Name)
            .DefaultIfEmpty("Get");

    private static bool TakesToken(IInvocationOperation call) =>
        call.Arguments.Any(argument => argument is { IsImplicit: false, Value.Type.Name: nameof(CancellationToken) });

    private static bool IsGetWithSideEffect(IInvocationOperation call) =>
        call.TargetMethod is { Name: "GetAsync" or "GetStringAsync", ContainingType.Name: "HttpClient" }
        && new FlowSearch<IOperation>([call], value =>
            value.Parent is IInvocationOperation { TargetMethod.Name: "EnsureSuccessStatusCode" } check
                ? [check]
                : ForwardFlow.GetLocalCopies(value)
        )
            .GetLeaves()
            .All(use =>
                use.Parent
                    is IExpressionStatementOperation
                        or IVariableInitializerOperation
                        or IAssignmentOperation { Target: IDiscardOperation }
            );
}

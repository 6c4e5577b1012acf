namespace SpofAnalyzers.Search;

/// <summary>Determines when a lambda runs, from the method that receives it.</summary>
internal static class Callbacks
{
    private static readonly HashSet<string> InlineCallbackMethodNames = new(StringComparer.Ordinal)
    {
        "ConfigureServices",
        "ConfigureAppConfiguration",
        "ConfigureHostConfiguration",
        "ConfigureWebHostDefaults",
        "ConfigureWebHost",
        "Run",
        "Execute",
        "ExecuteAsync",
        "ForEach",
        "Invoke",
    };

    private static readonly string[] ConfiguringVerbs = ["Add", "TryAdd", "Configure", "PostConfigure"];

    /// <summary>Returns the innermost lambda around the operation that is stored and runs later, or null.</summary>
    public static IAnonymousFunctionOperation? FindDeferredLambda(
        IOperation operation,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        operation
            .GetAncestors()
            .OfType<IAnonymousFunctionOperation>()
            .FirstOrDefault(l => !IsRunInline(l) && !IsCalledBeforeReturn(l, context, cancellationToken));

    /// <summary>Returns true if a call may keep a lambda or method group in order to pass it events or messages.</summary>
    public static bool MayRunLater(
        IOperation callback,
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var type = call.TargetMethod.ContainingType;
        if (
            type.IsInNamespace("System")
            || type.IsInNamespace("Microsoft.Extensions")
            || type.IsInNamespace("Microsoft.EntityFrameworkCore")
        )
        {
            return false;
        }

        return callback is not IAnonymousFunctionOperation lambda
            || !(IsRunInline(lambda) || IsCalledBeforeReturn(lambda, context, cancellationToken));
    }

    /// <summary>
    /// Returns the code that runs as one unit: the innermost lambda that does not run inline, or else the whole body.
    /// </summary>
    public static IOperation GetEnclosingExecutionUnit(IOperation operation) =>
        operation
            .GetAncestors()
            .Prepend(operation)
            .FirstOrDefault(o => o is IAnonymousFunctionOperation lambda && !IsRunInline(lambda))
        ?? operation.GetRootOperation();

    /// <summary>Returns true inside a lambda that is started as a task which the code does not wait for.</summary>
    public static bool IsInFireAndForgetTask(IOperation operation) =>
        operation
            .GetAncestors()
            .OfType<IAnonymousFunctionOperation>()
            .Select(l => l.GetReceivingCall())
            .Any(call =>
                call is { TargetMethod.ContainingType.Name: "Task" or "TaskFactory" or "ThreadPool" }
                && call.GetParentSkippingConversions() is IExpressionStatementOperation or ISimpleAssignmentOperation
            );

    /// <summary>Returns true for a callback of the application lifetime, such as <c>ApplicationStarted.Register(…)</c>.</summary>
    public static bool IsLifetimeCallback(IAnonymousFunctionOperation lambda) =>
        lambda.GetReceivingCall() is { TargetMethod.Name: "Register", Instance: { } token }
        && token.UnwrapConversionsAndAwaits()
            is IPropertyReferenceOperation
            {
                Property.Name: "ApplicationStarted" or "ApplicationStopping" or "ApplicationStopped"
            };

    /// <summary>Returns true for a lambda that creates or configures a service, or applies a changed configuration.</summary>
    public static bool IsConfigurationCallback(IAnonymousFunctionOperation lambda)
    {
        if (lambda.GetReceivingCall() is not { TargetMethod: var method } call)
        {
            return false;
        }

        if (method.Name is "OnChange" or "RegisterChangeCallback")
        {
            return true;
        }

        return Array.Exists(ConfiguringVerbs, verb => method.Name.StartsWith(verb, StringComparison.Ordinal))
            && (call.Instance?.Type ?? method.Parameters.FirstOrDefault()?.Type) is { Name: var receiver }
            && (CodePhase.IsSetupType(receiver) || receiver.EndsWith("Builder", StringComparison.Ordinal));
    }

    /// <summary>
    /// Returns true if a library runs the lambda where it is written: in a query, a collection, a task or a policy.
    /// </summary>
    private static bool IsRunInline(IAnonymousFunctionOperation lambda)
    {
        // Command-line parsers are matched by name, because their packages are often not restored.
        if (
            lambda.Syntax.Parent?.Parent?.Parent is InvocationExpressionSyntax parser
            && SyntaxNameIndex.GetSimpleName(parser) is "WithParsed" or "WithParsedAsync" or "MapResult"
        )
        {
            return true;
        }

        // IApplicationBuilder.Run adds a request handler.
        if (
            lambda.GetReceivingCall()?.TargetMethod is not { ContainingType: { } type } method
            || method.IsExtensionOn("IApplicationBuilder")
        )
        {
            return false;
        }

        return InlineCallbackMethodNames.Contains(method.Name)
            || type.Name is "Parallel" or "Task" or "TaskFactory" or "ThreadPool"
            || type.ContainingNamespace is { Name: "Linq" or "Generic" or "Concurrent" or "ObjectModel" };
    }

    /// <summary>
    /// Returns true if the receiving method is in source and calls the lambda only before it returns, outside of loops.
    /// </summary>
    private static bool IsCalledBeforeReturn(
        IAnonymousFunctionOperation lambda,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (lambda.GetReceivingCall() is not { } call)
        {
            return false;
        }

        if (lambda.GetAncestors().OfType<IArgumentOperation>().First().Parameter is not { } callback)
        {
            return false;
        }

        if (SourceOperations.Get(context).GetMethodBody(call.TargetMethod, cancellationToken) is not { } body)
        {
            return false;
        }

        var uses = body.Descendants().OfType<IParameterReferenceOperation>().Where(p => p.Parameter.Name == callback.Name);
        return uses.All(IsDirectCallOutsideLoop);

        bool IsDirectCallOutsideLoop(IParameterReferenceOperation use) =>
            use.Parent is IInvocationOperation or IConditionalAccessOperation
            && !use.IsInLoop()
            && body.GetOperationsInSameFunction().Contains(use);
    }
}

namespace SpofAnalyzers.Search;

/// <summary>Specifies what makes a framework run code.</summary>
internal enum CodeTrigger
{
    /// <summary>The start of the program, or the construction or configuration of an object.</summary>
    Initialization,

    /// <summary>A request, or a message or job that a library dispatches.</summary>
    Request,

    /// <summary>A hosted service or a timer.</summary>
    Worker,

    /// <summary>Logging, tracing, a metric or a health check.</summary>
    Monitoring,

    /// <summary>The disposal of an object.</summary>
    Disposal,
}

/// <summary>Recognizes the code that frameworks call, by the library types that it implements or is passed to.</summary>
internal static class CodeTriggers
{
    private static readonly string[] MonitoringNamespaces =
    [
        "Microsoft.Extensions.Logging",
        "Microsoft.Extensions.Diagnostics",
        "Microsoft.ApplicationInsights",
        "System.Diagnostics.Metrics",
        "System.Diagnostics.Tracing",
        "OpenTelemetry",
        "Prometheus",
        "Serilog",
        "NLog",
        "log4net",
        "Sentry",
        "StatsdClient",
    ];

    /// <summary>Returns the trigger of the function that contains an operation, or null if its callers decide.</summary>
    public static CodeTrigger? Find(IOperation operation)
    {
        foreach (var code in operation.GetAncestors().Prepend(operation))
        {
            if (code is ILocalFunctionOperation)
            {
                return null;
            }

            if (code is IAnonymousFunctionOperation or IMethodReferenceOperation && FindForCallback(code) is { } trigger)
            {
                return trigger;
            }
        }

        return operation.GetEnclosingMember() is IMethodSymbol method ? FindForMethod(method) : CodeTrigger.Initialization;
    }

    /// <summary>Returns the trigger of each call path to an operation. A path whose start is unknown gives null.</summary>
    public static IEnumerable<CodeTrigger?> FindAll(
        IOperation operation,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var paths = SearchCallers(operation, context, cancellationToken);
        foreach (var start in paths.GetLeaves())
        {
            yield return Find(start);
        }

        if (paths.IsCutShort)
        {
            yield return null;
        }
    }

    /// <summary>Returns the search from an operation to the starts of its call paths.</summary>
    public static FlowSearch<IOperation> SearchCallers(
        IOperation operation,
        FactContext context,
        CancellationToken cancellationToken
    ) => FlowSearch.CreateAcrossMethods([operation], site => FindCallers(site, context, cancellationToken));

    /// <summary>Returns true if a call path starts in a route, or in a method to which a library may dispatch a message.</summary>
    public static bool IsRequestOrMessage(IOperation start) =>
        Find(start) is { } trigger
            ? trigger == CodeTrigger.Request
            : start.GetEnclosingMember() is IMethodSymbol method && MayBeDispatched(method);

    /// <summary>Returns true if a call path starts in a handler, action or page method for GET requests.</summary>
    public static bool IsGetRoute(IOperation start) =>
        start.GetAncestors().Any(outer => outer is IInvocationOperation { TargetMethod.Name: "MapGet" })
        || (
            start.GetEnclosingMember() is IMethodSymbol method
            && IsEndpoint(method)
            && (
                MethodNameVerbs.StartsWithWord(method.Name, ["OnGet"])
                || method.GetAttributes().Any(attribute => attribute.AttributeClass?.Name == "HttpGetAttribute")
            )
        );

    /// <summary>Returns true if a call path starts in middleware, which runs for requests of any kind.</summary>
    public static bool IsMiddleware(IOperation start) =>
        start.GetEnclosingMember()
            is IMethodSymbol { Name: "Invoke" or "InvokeAsync", Parameters: [{ Type.Name: "HttpContext" }, ..] }
        || EntryPointNames.Format(start) == EntryPointNames.Middleware;

    /// <summary>Returns the uses of the member that contains an operation; none if a framework runs that code.</summary>
    public static IEnumerable<IOperation> FindCallers(
        IOperation site,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        Find(site) is null && site.GetEnclosingMember() is { } member
            ? MemberUses.Get(context).Find(member, cancellationToken)
            : [];

    /// <summary>Returns the trigger of a lambda or method group, or null if the code that receives it does not show one.</summary>
    public static CodeTrigger? FindForCallback(IOperation callback)
    {
        var receiver = callback
            .GetAncestors()
            .FirstOrDefault(a => a is not (IDelegateCreationOperation or IConversionOperation or IArgumentOperation));
        return receiver switch
        {
            IInvocationOperation call when AddsRequestHandler(call.TargetMethod) => CodeTrigger.Request,
            IInvalidOperation { Syntax: InvocationExpressionSyntax call }
                when IsRouteMethodName(SyntaxNameIndex.GetSimpleName(call)) => CodeTrigger.Request,
            IInvocationOperation call when IsMonitoringCall(call) && !MayWrapWork(call.TargetMethod) => CodeTrigger.Monitoring,
            IObjectCreationOperation { Type.Name: "Timer" }
            or IEventAssignmentOperation { EventReference: IEventReferenceOperation { Event.ContainingType.Name: "Timer" } } =>
                CodeTrigger.Worker,
            _ when callback is IAnonymousFunctionOperation lambda && Callbacks.IsLifetimeCallback(lambda) => CodeTrigger.Worker,
            _ when callback is IAnonymousFunctionOperation lambda && Callbacks.IsConfigurationCallback(lambda) =>
                CodeTrigger.Initialization,
            _ => null,
        };
    }

    /// <summary>Returns true for a call that logs, traces, records a metric or adds a health check.</summary>
    public static bool IsMonitoringCall(IInvocationOperation call) =>
        IsMonitoringType(call.TargetMethod.ContainingType)
        || IsMonitoringType(call.GetReceiver()?.Type)
        || call.TargetMethod.GetAttributes().Any(attribute => IsMonitoringType(attribute.AttributeClass));

    /// <summary>Returns true for a class that ASP.NET Core calls for requests, such as a controller, hub, page or component.</summary>
    public static bool IsRequestHandler(INamedTypeSymbol? type) =>
        type is not null && (type.IsInNamespace("Microsoft.AspNetCore") || IsRequestHandler(type.BaseType));

    /// <summary>Returns true if a method may run a callback for its caller, for example to measure its duration.</summary>
    private static bool MayWrapWork(IMethodSymbol method) =>
        method.OriginalDefinition.ReturnType is ITypeParameterSymbol or { Name: "Task" or "ValueTask" }
        || (method.ReturnsVoid && !method.DeclaringSyntaxReferences.IsEmpty);

    private static CodeTrigger? FindForMethod(IMethodSymbol method)
    {
        if (CodePhase.IsInitializer(method))
        {
            return CodeTrigger.Initialization;
        }

        var contract = Callers
            .GetDispatchTargets(method)
            .Skip(1)
            .FirstOrDefault(target => target.DeclaringSyntaxReferences.IsEmpty);
        return contract?.ContainingType switch
        {
            null => IsEndpoint(method) ? CodeTrigger.Request : null,
            { Name: "IDisposable" or "IAsyncDisposable" } => CodeTrigger.Disposal,
            var type when IsMonitoringType(type) => CodeTrigger.Monitoring,
            var type when type.IsInNamespace("Microsoft.Extensions.Hosting") => CodeTrigger.Worker,
            var type when IsRequestHandler(type) => CodeTrigger.Request,
            _ => null,
        };
    }

    /// <summary>Returns true if a library may call a method: it implements a member of a library or has one of its attributes.</summary>
    public static bool MayBeDispatched(IMethodSymbol method)
    {
        var contracts = Callers.GetDispatchTargets(method).Select(target => target.ContainingType);
        var attributes = method.GetAttributes().Select(attribute => attribute.AttributeClass);
        var missingTypes = method
            .ContainingType.AllInterfaces.Append(method.ContainingType.BaseType)
            .Where(type => type is IErrorTypeSymbol && !method.IsStatic);
        return method is { IsOverride: true, OverriddenMethod: null }
            || contracts
                .Concat(attributes)
                .Concat(missingTypes)
                .Any(type => type is { DeclaringSyntaxReferences.IsEmpty: true } && !type.IsInNamespace("System"));
    }

    private static bool IsEndpoint(IMethodSymbol method) =>
        method is { DeclaredAccessibility: Accessibility.Public, MethodKind: MethodKind.Ordinary, IsStatic: false }
        && (
            IsRequestHandler(method.ContainingType)
            || method is { Name: "Invoke" or "InvokeAsync", Parameters: [{ Type.Name: "HttpContext" }, ..] }
        );

    private static bool AddsRequestHandler(IMethodSymbol method) =>
        method.IsExtensionOn("IEndpointRouteBuilder")
        || (method.Name is "Use" or "Run" or "AddEndpointFilter" && method.ContainingType.IsInNamespace("Microsoft.AspNetCore"));

    public static bool IsRouteMethodName(string? name) => name is "MapGet" or "MapPost" or "MapPut" or "MapPatch" or "MapDelete";

    private static bool IsMonitoringType(ITypeSymbol? type) =>
        (
            type?.Name is "Activity" or "ActivitySource" or "Debug" or "Trace" or "IHealthChecksBuilder"
            && type.DeclaringSyntaxReferences.IsEmpty
        ) || Array.Exists(MonitoringNamespaces, name => type.IsInNamespace(name));
}

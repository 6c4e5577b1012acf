using SpofAnalyzers.State;

namespace SpofAnalyzers.Failures;

/// <summary>Determines whether background work starts only once in the life of a process. One instance serves one query.</summary>
internal sealed class WorkStarts(FactContext context, CancellationToken cancellationToken)
{
    private readonly FlowWalk _walk = FlowWalk.CreateAcrossMethods();

    /// <summary>Returns true if only the start of the program leads to some code, and the process outlives it.</summary>
    public bool IsStartedOnce(IOperation site) => _walk.Follow(() => IsReachedOnce(site), unknown: false);

    private bool IsReachedOnce(IOperation site)
    {
        if (IsRepeatedInFunction(site) || FunctionKinds.IsFollowedByExit(site))
        {
            return false;
        }

        var function = site.GetEnclosingFunction();
        return FunctionKinds.GetSymbol(function) switch
        {
            _ when function is IAnonymousFunctionOperation => IsInvokedOnce(function),
            IMethodSymbol { Name: "<Main>$" or "Main", IsStatic: true } => IsFollowedByHostRun(site),
            IMethodSymbol method when IsCalledByHost(method) => !CallsItself(function, method),
            IMethodSymbol { MethodKind: not (MethodKind.Constructor or MethodKind.StaticConstructor) } method => MemberUses
                .Get(context)
                .Find(method, cancellationToken)
                is [_, ..] uses
                && uses.All(use => use is IMethodReferenceOperation ? IsInvokedOnce(use) : IsStartedOnce(use)),
            { } member => member.IsStatic
                || CodePhase.IsHostedService(member.ContainingType)
                || ObjectLifetimes.Get(context).IsSingleton(member.ContainingType, cancellationToken),
            null => false,
        };
    }

    /// <summary>A counted loop starts several workers once. Any other loop, and a handler, starts the work again.</summary>
    private static bool IsRepeatedInFunction(IOperation site) =>
        site.GetAncestors()
            .TakeWhile(outer => outer is not (IAnonymousFunctionOperation or ILocalFunctionOperation))
            .Any(outer => outer is ICatchClauseOperation or IWhileLoopOperation || ServiceLoops.MayBeServiceLoop(outer.Syntax));

    private bool IsInvokedOnce(IOperation callback)
    {
        var receiver = (callback.Parent?.GetParentSkippingConversions() as IArgumentOperation)?.Parent;
        return receiver is not null
            && Callees.GetTargets(receiver).FirstOrDefault() switch
            {
                { ContainingType.Name: "Task" or "TaskFactory", Name: not "ContinueWith" }
                or { ContainingType.Name: "Thread" or "ThreadPool" or "Parallel" or "Enumerable" } => IsStartedOnce(receiver),
                { ContainingType.Name: nameof(CancellationToken) } => receiver
                    .Descendants()
                    .Any(token => token is IPropertyReferenceOperation { Property.Name: "ApplicationStarted" }),
                { DeclaringSyntaxReferences.IsEmpty: false } helper => RunsCallbackOnce(helper) && IsStartedOnce(receiver),
                _ => ServiceRegistrations.IsSingleton(receiver),
            };
    }

    /// <summary>Returns true if a helper has no loop or timer, and neither stores its callback nor passes it to other source code.</summary>
    private bool RunsCallbackOnce(IMethodSymbol helper) =>
        Callees.Get(context).FindBody(helper, cancellationToken) is { } body
        && !body.Descendants().OfType<ILoopOperation>().Any()
        && body.Descendants()
            .OfType<IParameterReferenceOperation>()
            .Where(use => use.Type?.TypeKind == TypeKind.Delegate)
            .ToList()
            is [{ Parent: IInvocationOperation or IArgumentOperation { Parameter.ContainingType.Name: "Task" } }]
        && !CallsItself(body, helper);

    private static bool CallsItself(IOperation body, IMethodSymbol method) =>
        Callees
            .GetCalls(body)
            .Any(call =>
                CrossCompilationSymbolComparer.Instance.Equals(call.TargetMethod.OriginalDefinition, method.OriginalDefinition)
            );

    private static bool IsCalledByHost(IMethodSymbol method) =>
        FunctionKinds.IsExecuteAsync(method) || Callers.GetDispatchTargets(method).Any(IsStartOfHostedService);

    private static bool IsStartOfHostedService(ISymbol method) =>
        method.Name is "StartAsync" or "StartingAsync" or "StartedAsync"
        && method.ContainingType.Name is "IHostedService" or "IHostedLifecycleService";

    /// <summary>Without a host that runs afterwards, the process ends with its loop.</summary>
    private static bool IsFollowedByHostRun(IOperation site) =>
        Callees
            .GetCalls(site.GetRootOperation())
            .Any(call =>
                call.Syntax.Span.End > site.Syntax.Span.End
                && call.TargetMethod.Name is "Run" or "RunAsync" or "WaitForShutdown" or "WaitForShutdownAsync"
                && HostTypes.Hosts.Contains(call.GetReceiver()?.Type?.Name)
            );
}

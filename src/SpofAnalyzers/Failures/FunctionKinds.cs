namespace SpofAnalyzers.Failures;

/// <summary>Recognizes the functions that the runtime or the host calls, and the calls that end the process.</summary>
internal static class FunctionKinds
{
    /// <summary>Returns the lambda or method of a function, or the member of an initializer.</summary>
    public static ISymbol? GetSymbol(IOperation function) =>
        function switch
        {
            IAnonymousFunctionOperation lambda => lambda.Symbol,
            ILocalFunctionOperation local => local.Symbol,
            IFieldInitializerOperation initializer => initializer.InitializedFields[0],
            IPropertyInitializerOperation initializer => initializer.InitializedProperties[0],
            _ => function.SemanticModel?.GetDeclaredSymbol(function.Syntax),
        };

    /// <summary>Returns false for a lambda that is passed to a call which does not bind. The compiler only guesses its signature.</summary>
    public static bool IsBound(IOperation function) =>
        function is not IAnonymousFunctionOperation
        || function.Parent is IDelegateCreationOperation { Type.TypeKind: TypeKind.Delegate, Parent: not IInvalidOperation };

    public static bool IsExecuteAsync(IMethodSymbol method) =>
        method is { Name: "ExecuteAsync", IsOverride: true, Parameters: [{ Type.Name: nameof(CancellationToken) }] }
        && method
            .ContainingType.GetSelfAndBaseTypes()
            .Any(type => type is { Name: "BackgroundService", DeclaringSyntaxReferences.IsEmpty: true });

    /// <summary>Returns true in a Blazor component, whose <c>async void</c> methods throw into their circuit.</summary>
    public static bool HasSynchronizationContext(IMethodSymbol method, FactContext context) =>
        context.IsOrInherits(method.ContainingType, "Microsoft.AspNetCore.Components.IComponent");

    /// <summary>Names the callback of a call or creation that runs it on another thread without a handler; otherwise null.</summary>
    public static string? DescribeThreadStart(IOperation call) =>
        Callees.GetTargets(call).FirstOrDefault() switch
        {
            { Name: "CreateTimer", ContainingType.Name: "TimeProvider" } => "a timer callback",
            { ContainingType: var type } when !type.IsInNamespace("System.Threading") => null,
            { MethodKind: MethodKind.Constructor, ContainingType.Name: "Timer" } => "a timer callback",
            { MethodKind: MethodKind.Constructor, ContainingType.Name: "Thread" } => "its thread",
            { ContainingType.Name: "ThreadPool" } => "a work item of the thread pool",
            _ => null,
        };

    /// <summary>Returns true if the function of a call stops the process in the code that follows, such as a <c>finally</c> block.</summary>
    public static bool IsFollowedByExit(IOperation call) =>
        Callees
            .GetCalls(call.GetEnclosingFunction())
            .Any(other => other.Syntax.SpanStart > call.Syntax.SpanStart && IsExit(other));

    /// <summary>Returns true if a handler stops the process in a statement of its own.</summary>
    public static bool AlwaysExits(ICatchClauseOperation handler) =>
        handler.Handler.Operations.Any(statement =>
            statement is IExpressionStatementOperation { Operation: IInvocationOperation call } && IsExit(call)
        );

    private static bool IsExit(IInvocationOperation call) =>
        ResultIntrinsics.EndsProcess(call.TargetMethod.ContainingType.Name, call.TargetMethod.Name);
}

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF5005: Reports a shutdown that does not wait for in-flight work. Deployments, scale-in and node drains stop instances
/// routinely, and other replicas cannot recover the work of an instance that is cut off.
/// </summary>
internal sealed class Spof5005() : OperationRule(Rule)
{
    private const string ShutdownTimeoutFix =
        "Keep the default shutdown timeout of 30 seconds. If you change it, allow at least the duration of the longest request or job.";

    private const string ProcessExitFix =
        "Call 'IHostApplicationLifetime.StopApplication' instead. The host then stops after in-flight work has finished.";

    internal static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        "SPOF5005",
        DiagnosticSeverity.Info,
        "Shutdown does not wait for in-flight work",
        "{0}. In-flight work is aborted at shutdown. {1}.",
        "A process that stops immediately loses its in-flight requests and jobs on every deployment, scale-in and node drain."
    );

    public override IReadOnlyList<string> AssignedMemberNames => ["ShutdownTimeout"];

    public override IReadOnlyList<string> CalledMethodNames => ["UseShutdownTimeout", "Exit", "Kill"];

    public override IReadOnlyList<string> TriggerAssemblies =>
        ["Microsoft.Extensions.Hosting", "Microsoft.Extensions.Hosting.Abstractions"];

    public override RuleFinding? AnalyzeOperation(
        IOperation operation,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        operation switch
        {
            ISimpleAssignmentOperation { Target: IPropertyReferenceOperation target, Value: var time }
                when context.IsType(target.Property.ContainingType, "Microsoft.Extensions.Hosting.HostOptions") =>
                AnalyzeShutdownTimeout(time),
            IInvocationOperation
            {
                TargetMethod: { Name: "UseShutdownTimeout", ContainingType.Name: "HostingAbstractionsWebHostBuilderExtensions" }
            } call when call.Arguments.FindArgument("timeout") is { } time => AnalyzeShutdownTimeout(time),
            IInvocationOperation call => AnalyzeProcessExit(call, context),
            _ => null,
        };

    private RuleFinding? AnalyzeProcessExit(IInvocationOperation call, FactContext context)
    {
        if (
            !EndsProcess(call, context)
            || !CodePhase.RunsWhileServing(call, context)
            || DevelopmentOnlyCode.IsDevelopmentOnly(call)
        )
        {
            return null;
        }

        return CreateFinding(
            call.Syntax.GetLocation(),
            ProcessExitFix,
            $"'{call.TargetMethod.ContainingType.Name}.{call.TargetMethod.Name}' ends the process immediately",
            "Call IHostApplicationLifetime.StopApplication instead"
        );
    }

    private RuleFinding? AnalyzeShutdownTimeout(IOperation timeout) =>
        IsLessThanOneSecond(timeout) && !DevelopmentOnlyCode.IsDevelopmentOnly(timeout)
            ? CreateFinding(
                timeout.Syntax.GetLocation(),
                ShutdownTimeoutFix,
                "The shutdown timeout is less than one second",
                "Keep the default of 30 seconds"
            )
            : null;

    private static bool IsLessThanOneSecond(IOperation time) =>
        time.GetConstantSeconds() is < 1
        || time.UnwrapConversionsAndAwaits()
            is IFieldReferenceOperation { Field: { Name: "Zero", ContainingType.Name: "TimeSpan" } };

    private static bool EndsProcess(IInvocationOperation call, FactContext context) =>
        (call.TargetMethod.Name == "Exit" && context.IsType(call.TargetMethod.ContainingType, "System.Environment"))
        || (
            call.TargetMethod.Name == "Kill"
            && call.Instance?.UnwrapConversionsAndAwaits() is IInvocationOperation { TargetMethod.Name: "GetCurrentProcess" }
        );
}

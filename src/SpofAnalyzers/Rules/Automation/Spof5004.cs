namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF5004: Reports a host that ignores background service exceptions. By default, the host stops so that it can be restarted.
/// Otherwise it stays up and looks healthy while the work is not done.
/// </summary>
internal sealed class Spof5004() : OperationRule(Rule)
{
    private const string ExceptionBehaviorPropertyName = "BackgroundServiceExceptionBehavior";

    private const string Fix =
        "Keep the default 'StopHost'. Handle expected failures inside the loop: log them and retry after a delay.";

    internal static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        "SPOF5004",
        DiagnosticSeverity.Info,
        "Background service failure is ignored",
        "{0}. A failed service is never restarted, and the process still looks healthy. Handle failures inside the loop, or let them stop the host.",
        "If the failure of a background service is ignored, its work stops silently and the process is never restarted."
    );

    public override IReadOnlyList<string> AssignedMemberNames => [ExceptionBehaviorPropertyName];

    public override IReadOnlyList<string> TriggerAssemblies => ["Microsoft.Extensions.Hosting"];

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (operation is not ISimpleAssignmentOperation { Target: IPropertyReferenceOperation target, Value: var value })
        {
            return null;
        }

        if (!context.IsType(target.Property.ContainingType, "Microsoft.Extensions.Hosting.HostOptions"))
        {
            return null;
        }

        var ignoresExceptions = value.UnwrapConversionsAndAwaits() is IFieldReferenceOperation { Field.Name: "Ignore" };
        if (!ignoresExceptions || DevelopmentOnlyCode.IsDevelopmentOnly(operation))
        {
            return null;
        }

        return CreateFinding(value.Syntax.GetLocation(), Fix, "The host ignores background service exceptions");
    }
}

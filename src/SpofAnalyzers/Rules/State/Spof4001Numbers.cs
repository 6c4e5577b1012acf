using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>
/// Reports SPOF4001 for counters, such as the next invoice number. Only the name distinguishes such a counter from a correlation
/// ID, so the finding is informational.
/// </summary>
internal sealed class Spof4001Numbers() : OperationRule(Spof4001.Rule)
{
    /// <summary>The words that name business records whose numbers must be unique.</summary>
    private static readonly string[] BusinessDocumentWords =
    [
        "Invoice",
        "Order",
        "Ticket",
        "Receipt",
        "Booking",
        "Reservation",
        "Contract",
        "Claim",
        "Customer",
        "Account",
        "Voucher",
        "Shipment",
        "Payment",
        "Bill",
    ];

    /// <summary>The words that identify a counter as a statistic or a technical value.</summary>
    private static readonly string[] StatisticWords =
    [
        "Count",
        "Total",
        "Metric",
        "Statistic",
        "Pending",
        "Active",
        "Correlation",
        "Retry",
        "Version",
    ];

    public override IReadOnlyList<string> CalledMethodNames => ["Increment"];

    public override bool MayApplyToNode(SyntaxNode node, FactContext context, CancellationToken cancellationToken) =>
        node
            is InvocationExpressionSyntax
            {
                Expression: MemberAccessExpressionSyntax
                {
                    Expression: IdentifierNameSyntax { Identifier.ValueText: "Interlocked" }
                },
                Parent: not ExpressionStatementSyntax
            } call
        && call.ArgumentList.Arguments is [{ Expression: var target }]
        && (target as MemberAccessExpressionSyntax)?.Name is var access
        && (access ?? target as SimpleNameSyntax)?.Identifier.ValueText is { } field
        && IsDocumentNumber(field, call.FirstAncestorOrSelf<TypeDeclarationSyntax>()?.Identifier.ValueText ?? "");

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            operation
                is not IInvocationOperation
                {
                    TargetMethod.ContainingType.Name: "Interlocked",
                    Arguments: [{ Value: IFieldReferenceOperation { Field: var field } }]
                }
            || !MayApplyToNode(operation.Syntax, context, cancellationToken)
            || field.ContainingType is not { } owner
            || (!field.IsStatic && StateIndex.GetOrCreate(context).GetSingletonTypes(owner, cancellationToken).Count == 0)
            || Array.IndexOf(context.Options.IgnoredStateTypes.ToArray(), owner.Name) >= 0
            || context.Options.MinReportedStateTier == StateTier.A
            // An in-memory store gets its own finding. A counter that is assigned elsewhere resumes from that value.
            || owner.GetMembers().OfType<IFieldSymbol>().Any(f => StateContainer.FromType(f.Type) is not null)
            || SourceOperations.Get(context).GetAssignedValues(field, cancellationToken).Any()
            || DevelopmentOnlyCode.IsDevelopmentOnly(operation)
            || WriteThroughDetector.ContainsPersistenceCall(operation.GetRootOperation())
        )
        {
            return null;
        }

        return CreateFinding(field.Locations[0], Spof4001.FixText, owner.Name + "." + field.Name, "the last issued number") with
        {
            Severity = DiagnosticSeverity.Info,
            AdditionalLocations = ImmutableArray.Create(operation.GetNameLocation()),
            Properties = ImmutableDictionary<string, string?>
                .Empty.Add("dependencyKind", "inProcessState")
                .Add("stateShape", "scalar")
                .Add("stateTier", "B"),
        };
    }

    private static bool IsDocumentNumber(string fieldName, string ownerTypeName) =>
        (ContainsAnyWord(fieldName, BusinessDocumentWords) || ContainsAnyWord(ownerTypeName, BusinessDocumentWords))
        && !ContainsAnyWord(fieldName, StatisticWords)
        && !ContainsAnyWord(ownerTypeName, StatisticWords);

    private static bool ContainsAnyWord(string name, string[] words) =>
        Array.Exists(words, w => name.IndexOf(w, StringComparison.OrdinalIgnoreCase) >= 0);
}

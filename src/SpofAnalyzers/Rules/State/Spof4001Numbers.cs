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

    public override bool MayApplyToNode(SyntaxNode node, FactContext context, CancellationToken cancellationToken)
    {
        if (node is not InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax method } call)
        {
            return false;
        }

        var isInterlockedCall = method.Expression is IdentifierNameSyntax { Identifier.ValueText: "Interlocked" };
        var isResultUsed = call.Parent is not ExpressionStatementSyntax;
        if (!isInterlockedCall || !isResultUsed || call.ArgumentList.Arguments is not [{ Expression: var target }])
        {
            return false;
        }

        var fieldName = target is MemberAccessExpressionSyntax access ? access.Name : target as SimpleNameSyntax;
        if (fieldName is null)
        {
            return false;
        }

        var typeName = call.FirstAncestorOrSelf<TypeDeclarationSyntax>()?.Identifier.ValueText ?? "";
        return IsBusinessDocumentNumber(fieldName.Identifier.ValueText, typeName);
    }

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            operation is not IInvocationOperation { TargetMethod.ContainingType.Name: "Interlocked" } call
            || call.Arguments is not [{ Value: IFieldReferenceOperation { Field: var field } }]
        )
        {
            return null;
        }

        if (!MayApplyToNode(operation.Syntax, context, cancellationToken) || field.ContainingType is not { } owner)
        {
            return null;
        }

        var isLongLived = field.IsStatic || StateIndex.GetOrCreate(context).GetSingletonTypes(owner, cancellationToken).Count > 0;
        if (!isLongLived)
        {
            return null;
        }

        if (
            context.Options.IgnoredStateTypes.Contains(owner.Name, StringComparer.Ordinal)
            || context.Options.MinReportedStateTier == StateTier.A
        )
        {
            return null;
        }

        // If the type also has a collection field, it is an in-memory store, and SPOF4001 reports that collection instead.
        if (owner.GetMembers().OfType<IFieldSymbol>().Any(f => StateContainer.FromType(f.Type) is not null))
        {
            return null;
        }

        // A counter that other code assigns, for example from a database at startup, does not begin at zero after a restart.
        if (SourceOperations.Get(context).GetAssignedValues(field, cancellationToken).Any())
        {
            return null;
        }

        if (
            DevelopmentOnlyCode.IsDevelopmentOnly(operation)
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

    private static bool IsBusinessDocumentNumber(string fieldName, string ownerTypeName) =>
        (ContainsAnyWord(fieldName, BusinessDocumentWords) || ContainsAnyWord(ownerTypeName, BusinessDocumentWords))
        && !ContainsAnyWord(fieldName, StatisticWords)
        && !ContainsAnyWord(ownerTypeName, StatisticWords);

    private static bool ContainsAnyWord(string name, string[] words) =>
        Array.Exists(words, w => name.IndexOf(w, StringComparison.OrdinalIgnoreCase) >= 0);
}

using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>
/// Reports SPOF4001 for counters, such as the next invoice number. Only the name distinguishes such a counter from a correlation
/// ID, so the finding is informational.
/// </summary>
internal sealed class Spof4001Numbers() : OperationRule(Spof4001.Rule)
{
    /// <summary>The words that name business records whose numbers must be unique.</summary>
    private static readonly string[] Documents =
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
    private static readonly string[] Figures =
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

    public override IReadOnlyList<string> Calls => ["Increment"];

    public override bool MayConcern(SyntaxNode node, FactContext context, CancellationToken cancellationToken) =>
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

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            operation
                is not IInvocationOperation
                {
                    TargetMethod.ContainingType.Name: "Interlocked",
                    Arguments: [{ Value: IFieldReferenceOperation { Field: var field } }]
                }
            || !MayConcern(operation.Syntax, context, cancellationToken)
            || field.ContainingType is not { } owner
            || (!field.IsStatic && StateIndex.StateInCompilation(context).SingletonForms(owner, cancellationToken).Count == 0)
            || Array.IndexOf(context.Options.StateTypesIgnored.ToArray(), owner.Name) >= 0
            || context.Options.StateMinTier == StateTier.A
            // An in-memory store gets its own finding. A counter that is assigned elsewhere resumes from that value.
            || owner.GetMembers().OfType<IFieldSymbol>().Any(f => StateContainer.ContainerOfType(f.Type) is not null)
            || SourceBodies.BodiesInCompilation(context).Assignments(field, cancellationToken).Any()
            || DevelopmentOnly.Covers(operation)
            || WriteThrough.IsIn(operation.Root())
        )
        {
            return null;
        }

        return Finding(field.Locations[0], Spof4001.Fix, owner.Name + "." + field.Name, "the last issued number") with
        {
            Severity = DiagnosticSeverity.Info,
            AdditionalLocations = ImmutableArray.Create(operation.NameLocation()),
            Properties = ImmutableDictionary<string, string?>
                .Empty.Add("dependencyKind", "inProcessState")
                .Add("stateShape", "scalar")
                .Add("stateTier", "B"),
        };
    }

    private static bool IsDocumentNumber(string field, string owner) =>
        (Speaks(field, Documents) || Speaks(owner, Documents)) && !Speaks(field, Figures) && !Speaks(owner, Figures);

    private static bool Speaks(string name, string[] words) =>
        Array.Exists(words, w => name.IndexOf(w, StringComparison.OrdinalIgnoreCase) >= 0);
}

using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF4001 for bare numbers: the next invoice number. A correlation id looks the same, so that names decide, and names are no proof: it is information.
/// </summary>
internal sealed class Spof4001Numbers() : OperationRule(Spof4001.Rule)
{
    /// <summary>What people number, and must not number twice.</summary>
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

    /// <summary>What makes a name one of figures that are only shown.</summary>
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
            // A store in memory is reported itself; a number that something else sets continues from there.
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

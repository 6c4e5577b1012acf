namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF4007: Reports clustering, storage and reminder providers that are meant for development. They keep essential cluster state
/// in one process, so the cluster fails with that process regardless of the number of nodes.
/// </summary>
internal sealed class Spof4007() : OperationRule(Rule)
{
    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF4007",
        DiagnosticSeverity.Warning,
        "Cluster runs in development mode",
        "'{0}' {1}.",
        "Development clustering, in-memory storage, in-memory reminders and a single seed node each make a cluster depend on one process."
    );

    public override IReadOnlyList<string> Calls => [.. Spof4007Marks.Names];

    public override IReadOnlyList<string> Assignments => ["SeedNodes"];

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken) =>
        operation switch
        {
            ISimpleAssignmentOperation assignment => Seeds(assignment, context, cancellationToken),
            IInvocationOperation { TargetMethod.ContainingType: var type } call when type.IsInNamespace("Orleans") => Orleans(
                call,
                context,
                cancellationToken
            ),
            IInvocationOperation { TargetMethod.ContainingType: var type } call when type.IsInNamespace("Aspire") => Aspire(call),
            _ => null,
        };

    private RuleFinding? Orleans(IInvocationOperation call, FactContext context, CancellationToken cancellationToken)
    {
        if (
            Spof4007Marks.MarkOfMethod(call.TargetMethod.Name) is not { } mark
            || (call.TargetMethod.Name == "UseStaticClustering" && !IsOneEndpoint(call))
            || DevelopmentOnly.Covers(call)
            || RegistrationBranch.AsksForMemory(call.Syntax)
        )
        {
            return null;
        }

        // The last registration wins, so any other provider may replace this one. Grain storage and stream providers coexist
        // under different names.
        var isReplaced = mark.IsNamed
            ? (
                RegistrationBranch.IsConditional(call.Syntax)
                && CallSearch.AnyName(mark.IsAlternative, context, cancellationToken)
            ) || Spof4007Marks.IsRegisteredAgain(call, mark, context, cancellationToken)
            : CallSearch.AnyName(mark.IsAlternative, context, cancellationToken);
        return isReplaced ? null : FindingAt(call, mark);
    }

    /// <summary>Reports unconditional calls only. In an AppHost, a condition separates local runs from publishing.</summary>
    private RuleFinding? Aspire(IInvocationOperation call) =>
        Spof4007Marks.MarkOfMethod(call.TargetMethod.Name) is { } mark
        && !RegistrationBranch.IsConditional(call.Syntax)
        && !DevelopmentOnly.Covers(call)
            ? FindingAt(call, mark)
            : null;

    /// <summary>Reports an Akka.NET seed node list that has one entry.</summary>
    private RuleFinding? Seeds(ISimpleAssignmentOperation assignment, FactContext context, CancellationToken cancellationToken)
    {
        if (
            assignment is not { Target: IPropertyReferenceOperation { Property.ContainingType: { Name: "ClusterOptions" } type } }
            || !type.IsInNamespace("Akka")
            || !IsOne(assignment.Value.Core())
            || DevelopmentOnly.Covers(assignment)
            || CallSearch.Mentions(context, cancellationToken, "WithClusterBootstrap", "WithAkkaManagement")
        )
        {
            return null;
        }

        return Finding(
            assignment.Value.Syntax.GetLocation(),
            "List several seed nodes, or discover them with Cluster Bootstrap (package Akka.Management).",
            "SeedNodes",
            "lists a single node. While it is down, no other node can join the cluster. List several seed nodes or use package Akka.Management"
        );
    }

    private RuleFinding FindingAt(IInvocationOperation call, Spof4007Mark mark) =>
        Finding(call.NameLocation(), mark.Fix, call.TargetMethod.Name, mark.Loss) with
        {
            Severity =
                mark.IsNamed
                && Spof4007Marks.NameOf(call) is { } name
                && name.IndexOf("cache", StringComparison.OrdinalIgnoreCase) >= 0
                    ? DiagnosticSeverity.Info
                    : DiagnosticSeverity.Warning,
            Properties = ImmutableDictionary<string, string?>.Empty.Add("dependencyKind", "cluster"),
        };

    private static bool IsOneEndpoint(IInvocationOperation call) =>
        call.Arguments.Any(a => a.Parameter?.Type is IArrayTypeSymbol && IsOne(a.Value.Core()));

    private static bool IsOne(IOperation value) =>
        value switch
        {
            IArrayCreationOperation { Initializer.ElementValues.Length: 1 } => true,
            _ => value.Syntax is CollectionExpressionSyntax { Elements: [ExpressionElementSyntax] },
        };
}

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF4007: the clustering, storage and reminders that libraries offer for development keep in one process what the cluster stands on.
/// When that process is lost, so is the cluster, however many nodes it has.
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

        // The last registration wins, so any other provider may replace this one; grain storages and streams stand side by side by name.
        var isReplaced = mark.IsNamed
            ? (
                RegistrationBranch.IsConditional(call.Syntax)
                && CallSearch.AnyName(mark.IsAlternative, context, cancellationToken)
            ) || Spof4007Marks.IsRegisteredAgain(call, mark, context, cancellationToken)
            : CallSearch.AnyName(mark.IsAlternative, context, cancellationToken);
        return isReplaced ? null : FindingAt(call, mark);
    }

    /// <summary>In an AppHost a condition asks whether it runs on the developer's machine or is published.</summary>
    private RuleFinding? Aspire(IInvocationOperation call) =>
        Spof4007Marks.MarkOfMethod(call.TargetMethod.Name) is { } mark
        && !RegistrationBranch.IsConditional(call.Syntax)
        && !DevelopmentOnly.Covers(call)
            ? FindingAt(call, mark)
            : null;

    /// <summary>Akka.NET: a list of one seed node.</summary>
    private RuleFinding? Seeds(ISimpleAssignmentOperation assignment, FactContext context, CancellationToken cancellationToken) =>
        assignment is { Target: IPropertyReferenceOperation { Property.ContainingType: { Name: "ClusterOptions" } type } }
        && type.IsInNamespace("Akka")
        && IsOne(assignment.Value.Core())
        && !DevelopmentOnly.Covers(assignment)
        && !CallSearch.Mentions(context, cancellationToken, "WithClusterBootstrap", "WithAkkaManagement")
            ? Finding(
                assignment.Value.Syntax.GetLocation(),
                "List several seed nodes, or discover them with Cluster Bootstrap (package Akka.Management).",
                "SeedNodes",
                "lists a single node. While it is down, no other node can join the cluster. List several seed nodes or use package Akka.Management"
            )
            : null;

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

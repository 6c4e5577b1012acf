namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF2014: Reports a broker client whose connection recovery is disabled. Broker nodes are replaced routinely, and such a
/// client stays disconnected even if the broker is back within seconds.
/// </summary>
internal sealed class Spof2014() : OperationRule(Rule)
{
    private const string Fix = "Remove the setting. The client then reconnects automatically.";

    /// <summary>The names that indicate that the code reconnects or registers its consumers again on its own.</summary>
    private static readonly string[] OwnRecovery =
    [
        "ConnectionShutdown",
        "ConnectionShutdownAsync",
        "ConnectionDisconnected",
        "OnDisconnectedAsync",
        "ReconnectAsync",
        "Reconnect",
        "TryConnect",
        "TryConnectAsync",
        "IsOpen",
        "RecoverySucceeded",
        "RecoverySucceededAsync",
    ];

    private static readonly string[] Opening = ["CreateConnection", "CreateConnectionAsync"];

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF2014",
        DiagnosticSeverity.Warning,
        "Broker connection recovery is disabled",
        "Connection recovery is disabled through '{0}'. After a broker restart or failover, the client {1}. Remove the setting.",
        "Without connection recovery, a short broker outage lasts until the client's process restarts."
    );

    public override IReadOnlyList<string> Assignments =>
        ["AutomaticRecoveryEnabled", "TopologyRecoveryEnabled", "MaxReconnectRetry"];

    public override IReadOnlyList<string> Assemblies => ["RabbitMQ.Client", "NATS.Client.Core"];

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            operation is not ISimpleAssignmentOperation { Target: IPropertyReferenceOperation target, Value: var value }
            || Loss(target.Property, value.Core().ConstantValue, context) is not { } consequence
            || DevelopmentOnly.Covers(operation)
        )
        {
            return null;
        }

        var tree = operation.Syntax.SyntaxTree;
        var reconnectsManually =
            OwnRecovery.Any(n => NameMentions.MentionsOfName(n, tree, cancellationToken).Any())
            || OpeningFiles(tree, context, cancellationToken).Any(t => IsOpenedForOneTask(t, cancellationToken));
        return reconnectsManually ? null : Finding(operation.Syntax.GetLocation(), Fix, target.Property.Name, consequence);
    }

    /// <summary>Returns the file with the setting if it opens connections; otherwise, all files that open connections.</summary>
    private static IEnumerable<SyntaxTree> OpeningFiles(
        SyntaxTree own,
        FactContext context,
        CancellationToken cancellationToken
    ) => Opens(own, cancellationToken) ? [own] : context.Compilation.SyntaxTrees.Where(t => Opens(t, cancellationToken));

    private static bool Opens(SyntaxTree tree, CancellationToken cancellationToken) =>
        Opening.Any(TreeSummary.SummaryOfFile(tree, cancellationToken).MayMention)
        && Opening.SelectMany(TreeNames.NamesInFile(tree, cancellationToken).Calls).Any();

    /// <summary>Returns true if the file opens a new connection for each task, either in a loop or in a using scope.</summary>
    private static bool IsOpenedForOneTask(SyntaxTree tree, CancellationToken cancellationToken) =>
        Opening
            .SelectMany(TreeNames.NamesInFile(tree, cancellationToken).Calls)
            .Any(call =>
            {
                var around = call.Ancestors().TakeWhile(n => n is not MemberDeclarationSyntax).ToArray();
                var isClosed = around.Any(n =>
                    n is UsingStatementSyntax or LocalDeclarationStatementSyntax { UsingKeyword.RawKind: not 0 }
                );
                return (around.Any(IsLoop) && !IsTriedAtStart(call, around, tree, cancellationToken))
                    || (isClosed && call.FirstAncestorOrSelf<MemberDeclarationSyntax>()?.DescendantNodes().Any(IsLoop) == false);
            });

    /// <summary>
    /// Returns true if the loop returns the first connection that succeeds and its method is not itself called in a loop. Such a
    /// loop does not reconnect later.
    /// </summary>
    private static bool IsTriedAtStart(
        SyntaxNode call,
        IReadOnlyCollection<SyntaxNode> around,
        SyntaxTree tree,
        CancellationToken cancellationToken
    ) =>
        around.Any(n => n is ReturnStatementSyntax)
        && call.FirstAncestorOrSelf<MethodDeclarationSyntax>() is { Identifier.ValueText: var method }
        && !TreeNames
            .NamesInFile(tree, cancellationToken)
            .Calls(method)
            .Any(c => c.Ancestors().TakeWhile(n => n is not MemberDeclarationSyntax).Any(IsLoop));

    private static bool IsLoop(SyntaxNode node) => node is WhileStatementSyntax or DoStatementSyntax or ForStatementSyntax;

    private static string? Loss(IPropertySymbol property, Optional<object?> value, FactContext context) =>
        value switch
        {
            { HasValue: true, Value: false } when context.Is(property.ContainingType, "RabbitMQ.Client.ConnectionFactory") =>
                property.Name == "AutomaticRecoveryEnabled"
                    ? "stays disconnected"
                    : "reconnects without its queues and consumers",
            { HasValue: true, Value: 0 }
                when property.Name == "MaxReconnectRetry" && context.Is(property.ContainingType, "NATS.Client.Core.NatsOpts") =>
                "stays disconnected",
            _ => null,
        };
}

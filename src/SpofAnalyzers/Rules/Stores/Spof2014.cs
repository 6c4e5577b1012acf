namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF2014: a broker's node is replaced now and then. A client that does not connect again stays deaf from then on, although the broker is
/// back within seconds.
/// </summary>
internal sealed class Spof2014() : OperationRule(Rule)
{
    private const string Fix = "Remove the setting. The client then reconnects automatically.";

    /// <summary>What code uses that connects again by itself, or registers its consumers anew.</summary>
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

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken) =>
        operation is ISimpleAssignmentOperation { Target: IPropertyReferenceOperation target, Value: var value }
        && Loss(target.Property, value.Core().ConstantValue, context) is { } loss
        && !DevelopmentOnly.Covers(operation)
        && !OwnRecovery.Any(n => NameMentions.MentionsOfName(n, operation.Syntax.SyntaxTree, cancellationToken).Any())
        && !OpeningFiles(operation.Syntax.SyntaxTree, context, cancellationToken)
            .Any(t => IsOpenedForOneTask(t, cancellationToken))
            ? Finding(operation.Syntax.GetLocation(), Fix, target.Property.Name, loss)
            : null;

    /// <summary>The file of the setting where it opens connections itself; else those of the program that do, to which the settings are handed.</summary>
    private static IEnumerable<SyntaxTree> OpeningFiles(
        SyntaxTree own,
        FactContext context,
        CancellationToken cancellationToken
    ) => Opens(own, cancellationToken) ? [own] : context.Compilation.SyntaxTrees.Where(t => Opens(t, cancellationToken));

    private static bool Opens(SyntaxTree tree, CancellationToken cancellationToken) =>
        Opening.Any(TreeSummary.SummaryOfFile(tree, cancellationToken).MayMention)
        && Opening.SelectMany(TreeNames.NamesInFile(tree, cancellationToken).Calls).Any();

    /// <summary>True where the file opens connections in a loop, or for one task that closes them: each task connects anew.</summary>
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

    /// <summary>A loop that hands back the first connection it gets is left for good, unless its method is itself called in a loop.</summary>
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

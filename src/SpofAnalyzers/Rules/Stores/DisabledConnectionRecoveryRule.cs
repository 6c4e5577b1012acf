namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF2014: Reports a broker client whose connection recovery is disabled. Broker nodes are replaced routinely, and such a
/// client stays disconnected even if the broker is back within seconds.
/// </summary>
internal sealed class DisabledConnectionRecoveryRule() : OperationRule(Rule)
{
    private const string FixText = "Remove the setting. The client then reconnects automatically.";

    /// <summary>The names that indicate that the code reconnects or registers its consumers again on its own.</summary>
    private static readonly string[] CustomRecoveryIndicatorNames =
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

    private static readonly string[] CreateConnectionMethodNames = ["CreateConnection", "CreateConnectionAsync"];

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.DisabledConnectionRecovery,
        DiagnosticSeverity.Warning,
        "Broker connection recovery is disabled",
        "Connection recovery is disabled through '{0}'.\nAfter a broker restart or failover, the client {1}.\nRemove the setting.",
        "Without connection recovery, a short broker outage lasts until the client's process restarts."
    );

    public override RuleTraits Traits { get; } = new(RuleSubject.Client, RequiredUse.None, "slow recovery", "make it reconnect");

    public override IReadOnlyList<string> AssignedMemberNames =>
        ["AutomaticRecoveryEnabled", "TopologyRecoveryEnabled", "MaxReconnectRetry"];

    public override IReadOnlyList<string> TriggerAssemblies => ["RabbitMQ.Client", "NATS.Client.Core"];

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            operation is not ISimpleAssignmentOperation { Target: IPropertyReferenceOperation target, Value: var value }
            || DescribeConsequence(target.Property, value.UnwrapConversionsAndAwaits().ConstantValue, context)
                is not { } consequence
            || DevelopmentOnlyCode.IsDevelopmentOnly(operation)
        )
        {
            return null;
        }

        var tree = operation.Syntax.SyntaxTree;
        var reconnectsManually =
            CustomRecoveryIndicatorNames.Any(n => IdentifierSearch.FindIdentifiers(n, tree, cancellationToken).Any())
            || FindFilesThatOpenConnections(tree, context, cancellationToken)
                .Any(t => OpensConnectionPerTask(t, cancellationToken));
        return reconnectsManually
            ? null
            : CreateFinding(operation.Syntax.GetLocation(), FixText, target.Property.Name, consequence);
    }

    /// <summary>Returns the file with the setting if it opens connections; otherwise, all files that open connections.</summary>
    private static IEnumerable<SyntaxTree> FindFilesThatOpenConnections(
        SyntaxTree settingFile,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        OpensConnection(settingFile, cancellationToken)
            ? [settingFile]
            : context.Trees.Where(t => OpensConnection(t, cancellationToken));

    private static bool OpensConnection(SyntaxTree tree, CancellationToken cancellationToken) =>
        CreateConnectionMethodNames.Any(FileWordFilter.Get(tree, cancellationToken).MayMention)
        && CreateConnectionMethodNames.SelectMany(SyntaxNameIndex.Get(tree, cancellationToken).GetCalls).Any();

    /// <summary>Returns true if the file opens a new connection for each task, either in a loop or in a using scope.</summary>
    private static bool OpensConnectionPerTask(SyntaxTree tree, CancellationToken cancellationToken)
    {
        var connectCalls = CreateConnectionMethodNames.SelectMany(SyntaxNameIndex.Get(tree, cancellationToken).GetCalls);
        return connectCalls.Any(call => IsPerTaskConnection(call, tree, cancellationToken));
    }

    private static bool IsPerTaskConnection(SyntaxNode call, SyntaxTree tree, CancellationToken cancellationToken)
    {
        var ancestors = call.Ancestors().TakeWhile(n => n is not MemberDeclarationSyntax).ToArray();
        if (ancestors.Any(IsLoop) && !IsInitialConnectRetryLoop(call, ancestors, tree, cancellationToken))
        {
            return true;
        }

        // A disposed connection is short-lived only if its method has no loop that keeps it open.
        var isDisposed = ancestors.Any(n =>
            n is UsingStatementSyntax or LocalDeclarationStatementSyntax { UsingKeyword.RawKind: not 0 }
        );
        return isDisposed && call.FirstAncestorOrSelf<MemberDeclarationSyntax>()?.DescendantNodes().Any(IsLoop) == false;
    }

    /// <summary>
    /// Returns true if the loop returns the first connection that succeeds and its method is not itself called in a loop. Such a
    /// loop does not reconnect later.
    /// </summary>
    private static bool IsInitialConnectRetryLoop(
        SyntaxNode call,
        IReadOnlyCollection<SyntaxNode> ancestors,
        SyntaxTree tree,
        CancellationToken cancellationToken
    ) =>
        ancestors.Any(n => n is ReturnStatementSyntax)
        && call.FirstAncestorOrSelf<MethodDeclarationSyntax>() is { Identifier.ValueText: var method }
        && !SyntaxNameIndex
            .Get(tree, cancellationToken)
            .GetCalls(method)
            .Any(c => c.Ancestors().TakeWhile(n => n is not MemberDeclarationSyntax).Any(IsLoop));

    private static bool IsLoop(SyntaxNode node) => node is WhileStatementSyntax or DoStatementSyntax or ForStatementSyntax;

    private static string? DescribeConsequence(IPropertySymbol property, Optional<object?> value, FactContext context) =>
        value switch
        {
            { HasValue: true, Value: false } when context.IsType(property.ContainingType, "RabbitMQ.Client.ConnectionFactory") =>
                property.Name == "AutomaticRecoveryEnabled"
                    ? "stays disconnected"
                    : "reconnects without its queues and consumers",
            { HasValue: true, Value: 0 }
                when property.Name == "MaxReconnectRetry"
                    && context.IsType(property.ContainingType, "NATS.Client.Core.NatsOpts") => "stays disconnected",
            _ => null,
        };
}

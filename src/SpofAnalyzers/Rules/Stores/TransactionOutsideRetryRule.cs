using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF2004: Reports a transaction outside the execution strategy of a context that retries. The strategy cannot retry such a
/// transaction and rejects it, so every call throws.
/// </summary>
internal sealed class TransactionOutsideRetryRule() : OperationRule(Rule)
{
    /// <summary>The diagnostic property that is set for a rejected transaction, but not for a retried block.</summary>
    public const string RejectedPropertyKey = "isRejected";

    private const string FixText =
        "Use an execution strategy that does not retry inside transactions. Repeating a transaction on the same context can lose or repeat its writes.";

    public static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.TransactionOutsideRetry,
        DiagnosticSeverity.Warning,
        "Retries break a transaction",
        "{0} uses retries, but {1}.\n{2}.\n{3}.",
        "A retrying execution strategy rejects a transaction outside it, and does not reset the change tracker for one inside it."
    );

    public override RuleTraits Traits { get; } = new() { IsHarmful = true };

    public override IReadOnlyList<string> TriggerAssemblies => ["Microsoft.EntityFrameworkCore"];

    public override IReadOnlyList<string> CalledMethodNames =>
        ["BeginTransaction", "BeginTransactionAsync", "UseTransaction", "UseTransactionAsync", "EnableRetryOnFailure"];

    public override IReadOnlyList<string> CreatedTypeNames => ["TransactionScope"];

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (operation is IInvocationOperation { TargetMethod.Name: "EnableRetryOnFailure" })
        {
            return AnalyzeFramework(operation, context, cancellationToken);
        }

        var retrying = RetryingDbContexts.GetOrCreate(context, cancellationToken);
        if (retrying.Registrations.Count == 0 || DevelopmentOnlyCode.IsDevelopmentOnly(operation))
        {
            return null;
        }

        var registrations = FindContextTypes(operation, context, cancellationToken)
            .Select(type => retrying.Find(type).FindAll(registration => registration.RejectsTransactions))
            .FirstOrDefault(found => found.Count > 0);
        return
            registrations is null
            || ExecutionStrategyScopes.GetOrCreate(context, cancellationToken).MayContain(operation)
            || HasStrategyInOtherProject(context, cancellationToken)
            ? null
            : Report(operation, "this transaction starts outside the execution strategy", registrations);
    }

    /// <summary>Returns true if a project whose code is not analyzed with this one may run the transaction in its strategy.</summary>
    private static bool HasStrategyInOtherProject(FactContext context, CancellationToken cancellationToken) =>
        CallSearch
            .FindMentions("CreateExecutionStrategy", context, cancellationToken)
            .Any(name => !context.Sources.IsAnalyzed(name.SyntaxTree));

    /// <summary>Returns the context that begins or joins a transaction, or the contexts that save within a <c>TransactionScope</c>.</summary>
    private static IEnumerable<ITypeSymbol?> FindContextTypes(
        IOperation transaction,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (transaction is IInvocationOperation call)
        {
            var endsTransaction = call.Arguments.FindArgument("transaction") is { ConstantValue.HasValue: true };
            return
                !endsTransaction
                && call.GetReceiver()?.UnwrapConversions()
                    is IPropertyReferenceOperation { Property.Name: "Database", Instance.Type: var type }
                ? [type]
                : [];
        }

        if (
            !context.IsType(transaction.Type, "System.Transactions.TransactionScope")
            || transaction.Descendants().Any(value => value is IFieldReferenceOperation { Field.Name: "Suppress" })
        )
        {
            return [];
        }

        var scope = transaction.GetAncestors().FirstOrDefault(ancestor => ancestor is IUsingOperation or IBlockOperation);
        var statements = scope?.ChildOperations.Where(statement => statement.Syntax.SpanStart > transaction.Syntax.SpanStart)
            ?? [];
        return Callees
            .Get(context)
            .Search(statements, Callees.GetCalls, cancellationToken)
            .GetNodes()
            .SelectMany(Callees.GetCalls)
            .Where(RetriedWritesRule.IsSave)
            .Select(save => save.Instance?.Type);
    }

    /// <summary>Reports retries for a context whose transactions a framework begins.</summary>
    private RuleFinding? AnalyzeFramework(IOperation retries, FactContext context, CancellationToken cancellationToken)
    {
        var findings =
            from library in context.Options.Models.Libraries
            from method in library.UnitOfWorkMethods
            from name in CallSearch.FindMentions(method, context, cancellationToken).OfType<GenericNameSyntax>()
            from registration in RetryingDbContexts.GetOrCreate(context, cancellationToken).Registrations
            where
                registration.Call.Syntax == retries.Syntax
                && registration.ContextType?.Name == SyntaxNameIndex.GetSimpleName(name.TypeArgumentList.Arguments[0])
            select Report(
                    retries,
                    $"the unit of work of {method} begins a transaction",
                    [registration with { IsCertain = !UnconditionalCode.IsConditional(retries) }]
                )
                .WithCaveat(
                    "the code may disable these transactions",
                    CallSearch.ContainsAnyIdentifier(context, cancellationToken, library.UnitOfWorkOptions)
                );
        return findings.FirstOrDefault();
    }

    private RuleFinding Report(IOperation operation, string problem, List<RetryRegistration> registrations)
    {
        var name = registrations[0].ContextType!.Name;
        return CreateFinding(
                operation.GetNameLocation(),
                FixText,
                name,
                problem,
                "Its first query or save throws",
                "Retry only outside transactions"
            )
            .WithHostCaveat(
                "the context is not known to retry",
                !registrations.TrueForAll(registration => registration.IsCertain)
            )
            .WithAdditionalLocations([.. registrations.Select(registration => registration.Call.Syntax.GetLocation())])
            .WithProperty(FindingKeys.DependencyKind, "database")
            .WithClient(name)
            .WithProperty(RejectedPropertyKey, "true");
    }
}

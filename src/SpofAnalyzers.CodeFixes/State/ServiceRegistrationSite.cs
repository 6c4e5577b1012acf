namespace SpofAnalyzers.CodeFixes;

/// <summary>A statement that registers services, beside which an edit can register more.</summary>
/// <param name="Statement">The statement.</param>
/// <param name="Services">The expression of its <c>IServiceCollection</c>.</param>
internal sealed record ServiceRegistrationSite(StatementSyntax Statement, string Services)
{
    /// <summary>Returns the statement of the diagnostic; null if it is not of this kind.</summary>
    public static ServiceRegistrationSite? Find(FixContext context)
    {
        if (
            context.Node.FirstAncestorOrSelf<InvocationExpressionSyntax>() is not { } call
            || call.FirstAncestorOrSelf<StatementSyntax>() is not { Parent: BlockSyntax or GlobalStatementSyntax } statement
        )
        {
            return null;
        }

        var services = BuilderChainSyntax.GetFirstReceiver(call);
        return context.GetTypeOf(services)?.Name == "IServiceCollection"
            ? new(statement, $"{services.WithoutTrivia().NormalizeWhitespace()}")
            : null;
    }

    /// <summary>Inserts lines after the statement, or before it if it returns.</summary>
    public SourceChange Insert(params string[] lines) =>
        Statement is ReturnStatementSyntax
            ? TextEdits.InsertLinesBefore(Statement, lines)
            : TextEdits.InsertLinesAfter(Statement, lines);
}

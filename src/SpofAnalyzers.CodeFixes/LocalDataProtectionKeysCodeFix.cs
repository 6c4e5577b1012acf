using Spof.Shared;

namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Fixes SPOF4004 by storing the Data Protection keys in Redis. It uses the Redis connection string that the file already reads,
/// or else one named <c>Redis</c>.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(LocalDataProtectionKeysCodeFix))]
public sealed class LocalDataProtectionKeysCodeFix() : SpofCodeFix(RuleIds.LocalDataProtectionKeys)
{
    private const string ExtensionsNamespace = "Microsoft.AspNetCore.DataProtection";
    private const string ExtensionsTypeName = "StackExchangeRedisDataProtectionBuilderExtensions";

    protected override async Task RegisterFixesForDiagnosticAsync(
        CodeFixContext context,
        Diagnostic diagnostic,
        SyntaxNode root,
        SyntaxNode node
    )
    {
        if (
            !diagnostic.Properties.ContainsKey(FindingKeys.UsesDefaultKeys)
            || node.FirstAncestorOrSelf<StatementSyntax>() is not { Parent: BlockSyntax or GlobalStatementSyntax } statement
            || node.FirstAncestorOrSelf<InvocationExpressionSyntax>() is not { } call
        )
        {
            return;
        }

        var model = await context.Document.GetSemanticModelAsync(context.CancellationToken).ConfigureAwait(false);
        if (model?.Compilation.GetTypeByMetadataName($"{ExtensionsNamespace}.{ExtensionsTypeName}") is null)
        {
            return;
        }

        var name = FindRedisConnectionName(root, model) ?? "Redis";
        var services = GetReceiver(call);
        if (
            model.GetTypeInfo(services).Type?.Name != "IServiceCollection"
            || ConfigurationAccessGenerator.FormatConnectionStringRead(name, call, model) is not { } connection
        )
        {
            return;
        }

        RegisterFix(context, diagnostic, $"Store the Data Protection keys in Redis (connection string '{name}')", () =>
        {
            var changed = InsertAfter(statement, CreateRegistration(services, connection, statement, model), root);
            return UsingDirectiveEditor.AddUsingIfMissing(
                changed,
                model,
                statement.SpanStart,
                ExtensionsNamespace,
                ExtensionsTypeName
            );
        });
    }

    /// <summary>Returns the expression that a chain of calls starts with.</summary>
    private static ExpressionSyntax GetReceiver(ExpressionSyntax expression) =>
        expression is InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax access }
            ? GetReceiver(access.Expression)
            : expression;

    /// <summary>Returns the connection string name in the arguments of a Redis library, if all such calls use the same one.</summary>
    private static string? FindRedisConnectionName(SyntaxNode root, SemanticModel model)
    {
        var names =
            from call in root.DescendantNodes().OfType<InvocationExpressionSyntax>()
            where model.GetSymbolInfo(call).Symbol?.ContainingAssembly?.Name.Contains("Redis") == true
            from read in call.ArgumentList.DescendantNodes().OfType<InvocationExpressionSyntax>()
            where model.GetSymbolInfo(read).Symbol?.Name == "GetConnectionString"
            select model.GetConstantValue(read.ArgumentList.Arguments.Last().Expression).Value as string;
        var distinctNames = names.Distinct().ToList();
        return distinctNames.Count == 1 ? distinctNames[0] : null;
    }

    private static StatementSyntax CreateRegistration(
        ExpressionSyntax services,
        string connection,
        StatementSyntax previous,
        SemanticModel model
    )
    {
        var indent = previous.GetLeadingTrivia().LastOrDefault(trivia => trivia.IsKind(SyntaxKind.WhitespaceTrivia)).ToString();
        var newLine = previous.GetTrailingTrivia().LastOrDefault(trivia => trivia.IsKind(SyntaxKind.EndOfLineTrivia)).ToString();
        var options = CodeSnippets.FindUnusedName("redis", model, previous.SpanStart);
        var key = SymbolDisplay.FormatLiteral(model.Compilation.AssemblyName + ".DataProtection", quote: true);
        string[] lines =
        [
            $"{services.WithoutTrivia()}.AddDataProtection().PersistKeysToStackExchangeRedis(",
            $"    StackExchange.Redis.ConnectionMultiplexer.Connect({connection}!, {options} => {options}.AbortOnConnectFail = false),",
            $"    {key});",
        ];
        return SyntaxFactory.ParseStatement(string.Concat(lines.Select(line => indent + line + newLine)));
    }

    private static SyntaxNode InsertAfter(StatementSyntax previous, StatementSyntax added, SyntaxNode root) =>
        previous.Parent is GlobalStatementSyntax global
            ? root.InsertNodesAfter(global, [SyntaxFactory.GlobalStatement(added)])
            : root.InsertNodesAfter(previous, [added]);
}

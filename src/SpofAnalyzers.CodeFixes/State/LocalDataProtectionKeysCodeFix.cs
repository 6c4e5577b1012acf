using Spof.Shared;
using SpofAnalyzers.Code;

namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Fixes SPOF4004 by storing the Data Protection keys in Redis. It uses the Redis connection string that the file already reads.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(LocalDataProtectionKeysCodeFix))]
public sealed class LocalDataProtectionKeysCodeFix() : SpofCodeFix(RuleIds.LocalDataProtectionKeys)
{
    private const string ExtensionsNamespace = "Microsoft.AspNetCore.DataProtection";
    private const string ExtensionsTypeName = "StackExchangeRedisDataProtectionBuilderExtensions";

    private protected override async ValueTask<CodeEdit?> CreateEditAsync(FixContext context)
    {
        var (root, node, model) = (context.Root, context.Node, context.Model);
        if (
            !context.Diagnostic.Properties.ContainsKey(FindingKeys.UsesDefaultKeys)
            || node.FirstAncestorOrSelf<StatementSyntax>() is not { Parent: BlockSyntax or GlobalStatementSyntax } statement
            || node.FirstAncestorOrSelf<InvocationExpressionSyntax>() is not { } call
        )
        {
            return null;
        }

        if (model.Compilation.GetTypeByMetadataName($"{ExtensionsNamespace}.{ExtensionsTypeName}") is null)
        {
            return null;
        }

        // Stored data that the old keys protect would become unreadable.
        if (
            FindRedisConnectionName(root, model) is not { } name
            || CallSearch.ContainsAnyIdentifier(
                context.Application,
                context.CancellationToken,
                "CreateProtector",
                "GetDataProtector"
            )
        )
        {
            return null;
        }

        var services = BuilderChainSyntax.GetFirstReceiver(call);
        if (
            model.GetTypeInfo(services).Type?.Name != "IServiceCollection"
            || ConfigurationAccessGenerator.FormatConnectionStringRead(name, call, model) is not { } connection
        )
        {
            return null;
        }

        var changed = InsertAfter(statement, CreateRegistration(services, connection, statement, model), root);
        changed = UsingDirectiveEditor.AddUsingIfMissing(
            changed,
            model,
            statement.SpanStart,
            ExtensionsNamespace,
            ExtensionsTypeName
        );
        return new(
            $"Store the Data Protection keys in Redis (connection string '{name}')",
            [await TextEdits.ReplaceRootAsync(context, changed).ConfigureAwait(false)]
        )
        {
            UnsafeReason = "Users are signed out once, and other data that the existing keys protect becomes unreadable.",
            Caution = "Redis then holds the keys unencrypted, and must persist them.",
        };
    }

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
        var application = SymbolDisplay.FormatLiteral(model.Compilation.AssemblyName!, quote: true);
        var key = SymbolDisplay.FormatLiteral(model.Compilation.AssemblyName + ".DataProtection", quote: true);
        string[] lines =
        [
            $"{services.WithoutTrivia()}.AddDataProtection().SetApplicationName({application}).PersistKeysToStackExchangeRedis(",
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

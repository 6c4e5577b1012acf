using Spof.Shared;
using SpofAnalyzers.Code;

namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Fixes SPOF1001 and SPOF1002 by reading the address from a new configuration key. The address stays as the default, because a
/// program can start without its settings file.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(HardCodedEndpointCodeFix))]
public sealed class HardCodedEndpointCodeFix() : SpofCodeFix(RuleIds.HardCodedEndpoint, RuleIds.FixedIpAddress)
{
    private protected override async ValueTask<CodeEdit?[]> CreateEditsAsync(FixContext context) =>
        [await CreateEditAsync(context).ConfigureAwait(false)];

    private static async Task<CodeEdit?> CreateEditAsync(FixContext context)
    {
        if (context.GetProperty(FindingKeys.Host) is not { } host || FindAddress(host, context) is not { } address)
        {
            return null;
        }

        var key = await AddressKeys.FindUnusedAsync(host, context).ConfigureAwait(false);
        var changes = new List<SourceChange>();
        foreach (var use in FindUses(address, context))
        {
            if (ConfigurationAccessGenerator.FindConfigurationExpression(use, context.GetModel(use)) is not { } configuration)
            {
                return null;
            }

            // Without annotations, the compiler has not checked that a variable is set.
            var mayBeNull =
                !configuration.Contains('.') && !context.GetModel(use).GetNullableContext(use.SpanStart).AnnotationsEnabled();
            var read = $"{configuration}{(mayBeNull ? "?" : "")}[\"{key}\"] ?? {use}";
            var needsParentheses = use.Parent is InterpolationSyntax or (ExpressionSyntax and not AssignmentExpressionSyntax);
            changes.Add(TextEdits.Replace(use, needsParentheses ? $"({read})" : read));
        }

        return new($"Read the address from '{key}', with the current value as the default", changes)
        {
            UnsafeReason = PassesNullConfiguration(context) ? "Some code may pass null as a configuration." : null,
        };
    }

    private static bool PassesNullConfiguration(FixContext context) =>
        context
            .Application.Trees.SelectMany(tree => tree.GetRoot(context.CancellationToken).DescendantNodes())
            .Where(node =>
                node.Kind()
                    is SyntaxKind.NullLiteralExpression
                        or SyntaxKind.DefaultLiteralExpression
                        or SyntaxKind.SuppressNullableWarningExpression
            )
            .Where(node =>
                (node.Parent is PostfixUnaryExpressionSyntax ? node.Parent.Parent : node.Parent)
                    is ArgumentSyntax
                        or AssignmentExpressionSyntax
            )
            .Any(node =>
                context.Application.IsOrInherits(
                    context.GetModel(node).GetTypeInfo(node).ConvertedType,
                    "Microsoft.Extensions.Configuration.IConfiguration"
                )
            );

    /// <summary>Returns the literal or constant that contains the host. The diagnostic can span a concatenation.</summary>
    private static ExpressionSyntax? FindAddress(string host, FixContext context) =>
        context
            .Node.DescendantNodesAndSelf()
            .OfType<ExpressionSyntax>()
            .Where(node => node is LiteralExpressionSyntax or IdentifierNameSyntax or MemberAccessExpressionSyntax)
            .FirstOrDefault(node =>
                context.Model.GetConstantValue(node).Value is string text
                && text.IndexOf(host, StringComparison.OrdinalIgnoreCase) >= 0
            );

    /// <summary>Returns a literal itself, or all references to the constant that holds the address.</summary>
    private static IEnumerable<ExpressionSyntax> FindUses(ExpressionSyntax address, FixContext context)
    {
        var constant = address.Parent?.Parent is VariableDeclaratorSyntax variable
            ? context.Model.GetDeclaredSymbol(variable)
            : context.Model.GetSymbolInfo(address).Symbol;
        if (
            constant
            is not (
                ILocalSymbol { IsConst: true }
                or IFieldSymbol { IsConst: true }
                or IFieldSymbol { IsStatic: true, IsReadOnly: true }
            )
        )
        {
            return [address];
        }

        return from SimpleNameSyntax name in CallSearch.FindMentions(
                constant.Name,
                context.Application,
                context.CancellationToken
            )
            where !SyntaxNameIndex.IsInNameOf(name)
            where CrossCompilationSymbolComparer.Instance.Equals(context.GetModel(name).GetSymbolInfo(name).Symbol, constant)
            select SyntaxNameIndex.GetMemberAccessOrSelf(name);
    }
}

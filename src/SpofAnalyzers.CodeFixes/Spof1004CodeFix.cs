using System.Text.RegularExpressions;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Fixes SPOF1004 by reading the AWS region from configuration, with the hard-coded region as the default.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(Spof1004CodeFix))]
public sealed class Spof1004CodeFix() : SpofCodeFix("SPOF1004")
{
    private const string Title = "Read the region from configuration, with the current value as the default";

    private const string RegionKey = "AWS:Region";

    /// <summary>
    /// Matches the parts of a <c>RegionEndpoint</c> field name. For example, <c>EUWest1</c> is <c>eu-west-1</c>.
    /// </summary>
    private static readonly Regex RegionFieldPattern = new(
        "^(?<area>US|EU|AP|SA|CA|AF|ME|IL|MX)(?<side>North|South|East|West|Central|Northeast|Northwest|Southeast|Southwest)(?<number>[0-9])$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant,
        TimeSpan.FromSeconds(1)
    );

    protected override async Task RegisterFixesForDiagnosticAsync(
        CodeFixContext context,
        Diagnostic diagnostic,
        SyntaxNode root,
        SyntaxNode node
    )
    {
        if (node is ArgumentSyntax argument)
        {
            node = argument.Expression;
        }

        if (
            await context.Document.GetSemanticModelAsync(context.CancellationToken).ConfigureAwait(false) is not { } model
            || ConfigurationAccessGenerator.FindConfigurationExpression(node, model) is not { } configuration
        )
        {
            return;
        }

        switch (node)
        {
            case MemberAccessExpressionSyntax { Name.Identifier.ValueText: var field }
                when GetRegionSystemName(field) is { } name:
                var read = ConfigurationAccessGenerator.FormatReadWithDefault(configuration, RegionKey, "\"" + name + "\"");
                RegisterNodeReplacement(context, diagnostic, Title, root, node, () =>
                    CodeSnippets
                        .ParseExpression("global::Amazon.RegionEndpoint.GetBySystemName(" + read + ")")
                        .WithTriviaFrom(node)
                );
                break;
            case LiteralExpressionSyntax literal
                when literal.FirstAncestorOrSelf<InvocationExpressionSyntax>()
                    is { Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "GetBySystemName" } }:
                RegisterNodeReplacement(context, diagnostic, Title, root, node, () =>
                    ConfigurationAccessGenerator.CreateReadWithDefault(RegionKey, literal, model).WithTriviaFrom(node)
                );
                break;
        }
    }

    private static string? GetRegionSystemName(string field)
    {
        var match = RegionFieldPattern.Match(field);
        if (!match.Success)
        {
            return null;
        }

        var parts = match.Groups;
        return $"{parts["area"].Value}-{parts["side"].Value}-{parts["number"].Value}".ToLowerInvariant();
    }
}

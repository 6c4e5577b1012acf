using Microsoft.CodeAnalysis;
using SpofAnalyzers.Code;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Http;

namespace SpofAnalyzers.Tests.Harness;

/// <summary>Runs a rule without an analyzer, to test what diagnostics omit, such as the fix and the caveat.</summary>
internal static class RuleFindings
{
    public static RuleFinding[] Analyze(this FactRule rule, string source, FactOptions? options = null) =>
        rule.Analyze(ClientCode.CreateContext(options ?? FactOptions.Default, source).Context);

    public static RuleFinding[] Analyze(this FactRule rule, FactContext context) =>
        [.. context.Trees.SelectMany(tree => rule.AnalyzeFile(tree, context, TestContext.Current.CancellationToken))];

    /// <summary>Creates the context that a scan has for a project and the programs that reference it.</summary>
    public static FactContext CreateScanContext(Compilation project, params Compilation[] hosts) =>
        new(project, ConfigurationView.Empty, FactOptions.Default, hosts) { ReferencedPackageIds = [] };
}

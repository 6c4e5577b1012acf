using SpofAnalyzers.Facts;

namespace SpofAnalyzers.Rules;

/// <summary>Runs the rule catalog over a whole compilation for the tool. Only syntax that matches a rule by name is bound.</summary>
internal static class CatalogRuleRunner
{
    /// <summary>Returns the findings of all applicable rules.</summary>
    /// <param name="context">The compilation and its options.</param>
    /// <param name="facts">The dependencies and state that were extracted from the compilation.</param>
    /// <param name="trees">The files to analyze. The caller excludes generated files.</param>
    /// <param name="settingsPaths">The paths of the configuration files.</param>
    /// <param name="cancellationToken">Cancels the analysis.</param>
    public static IEnumerable<RuleFinding> AnalyzeCompilation(
        FactContext context,
        CompilationFacts facts,
        IReadOnlyList<SyntaxTree> trees,
        IEnumerable<string> settingsPaths,
        CancellationToken cancellationToken
    )
    {
        foreach (
            var finding in RuleCatalog
                .All.OfType<FactRule>()
                .Where(r => IsEnabled(r, context) && r.AppliesTo(context))
                .SelectMany(r => r.AnalyzeFacts(facts, context))
        )
        {
            yield return finding;
        }

        var table = new RuleTable(
            [
                .. RuleCatalog.All.Where(r =>
                    r.AppliesTo(context)
                    && (r.IsEnabledForMultipleReplicas || IsEnabled(r, context))
                    && r.HasTriggerAssembly(context)
                ),
            ],
            context.Options.Models
        );
        foreach (var tree in trees)
        {
            cancellationToken.ThrowIfCancellationRequested();
            foreach (
                var (node, rules) in FindNodesMatchingRules(table, SyntaxNameIndex.Get(tree, cancellationToken))
                    .OrderBy(p => p.Node.SpanStart)
            )
            {
                var applicableRules = Array.FindAll(rules, r => r.MayApplyToNode(node, context, cancellationToken));
                if (
                    applicableRules.Length > 0
                    && context.GetSemanticModel(tree).GetOperation(node, cancellationToken) is { } operation
                )
                {
                    foreach (
                        var finding in applicableRules
                            .Select(r => r.AnalyzeOperation(operation, context, cancellationToken))
                            .OfType<RuleFinding>()
                    )
                    {
                        yield return finding;
                    }
                }
            }

            foreach (var finding in AnalyzeTypes(table, tree, context, cancellationToken))
            {
                yield return finding;
            }
        }

        foreach (
            var finding in from path in settingsPaths
            from rule in table.SettingsRules
            from finding in rule.AnalyzeSettings(path, context)
            select finding
        )
        {
            yield return finding;
        }
    }

    /// <summary>Returns true if the rule is enabled by default, or if the configuration of the compilation enables it.</summary>
    private static bool IsEnabled(CodeRule rule, FactContext context)
    {
        if (rule.Descriptor.IsEnabledByDefault)
        {
            return true;
        }

        var id = rule.Descriptor.Id;
        var options = context.Compilation.Options;
        if (options.SpecificDiagnosticOptions.TryGetValue(id, out var severity) && IsReported(severity))
        {
            return true;
        }

        if (options.SyntaxTreeOptionsProvider is not { } provider)
        {
            return false;
        }

        if (
            provider.TryGetGlobalDiagnosticValue(id, CancellationToken.None, out var globalSeverity) && IsReported(globalSeverity)
        )
        {
            return true;
        }

        return context.Compilation.SyntaxTrees.Any(tree =>
            provider.TryGetDiagnosticValue(tree, id, CancellationToken.None, out var treeSeverity) && IsReported(treeSeverity)
        );
    }

    /// <summary>
    /// Marks the finding of a disabled rule as dependent on the deployment. The finding gets an enabled descriptor, because the compiler's
    /// filter would otherwise drop it. A rule that the user disables explicitly stays disabled.
    /// </summary>
    private static RuleFinding? DeferIfRuleIsDisabled(RuleFinding? finding, CodeRule rule, FactContext context) =>
        finding is not { Rule: var descriptor } || IsEnabled(rule, context)
            ? finding
            : finding with
            {
                DependsOnDeployment = true,
                Rule = new(
                    descriptor.Id,
                    descriptor.Title,
                    descriptor.MessageFormat,
                    descriptor.Category,
                    descriptor.DefaultSeverity,
                    isEnabledByDefault: true
                ),
            };

    private static bool IsReported(ReportDiagnostic severity) =>
        severity is not (ReportDiagnostic.Suppress or ReportDiagnostic.Default or ReportDiagnostic.Hidden);

    private static IEnumerable<(ExpressionSyntax Node, OperationRule[] Rules)> FindNodesMatchingRules(
        RuleTable table,
        SyntaxNameIndex names
    ) =>
        from named in new (
            IEnumerable<KeyValuePair<string, OperationRule[]>> Names,
            Func<string, IEnumerable<ExpressionSyntax>> Nodes
        )[]
        {
            (table.RulesByCalledMethod, names.GetCalls),
            (table.RulesByCreatedType, names.GetObjectCreations),
            (table.RulesByAssignedMember, names.GetAssignments),
        }
        from rules in named.Names
        from node in named.Nodes(rules.Key)
        select (node, rules.Value);

    private static IEnumerable<RuleFinding> AnalyzeTypes(
        RuleTable table,
        SyntaxTree tree,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (!table.HasTypeRules)
        {
            yield break;
        }

        foreach (
            var declaration in tree.GetCompilationUnitRoot(cancellationToken)
                .DescendantNodes(n => n is not MemberDeclarationSyntax or BaseNamespaceDeclarationSyntax or TypeDeclarationSyntax)
                .OfType<TypeDeclarationSyntax>()
                .Where(d => d is ClassDeclarationSyntax or RecordDeclarationSyntax && d.BaseList is not null)
        )
        {
            if (
                context.GetSemanticModel(tree).GetDeclaredSymbol(declaration, cancellationToken) is INamedTypeSymbol
                {
                    TypeKind: TypeKind.Class
                } type
            )
            {
                foreach (
                    var finding in table
                        .GetRulesForType(type)
                        .Select(r => DeferIfRuleIsDisabled(r.AnalyzeType(type, context, cancellationToken), r, context))
                        .OfType<RuleFinding>()
                )
                {
                    yield return finding;
                }
            }
        }
    }
}

using SpofAnalyzers.Facts;

namespace SpofAnalyzers.Rules;

/// <summary>Runs the rule catalog over a whole compilation for the tool. Only syntax that matches a rule by name is bound.</summary>
internal static class CatalogueJudge
{
    /// <summary>Returns the findings of all applicable rules.</summary>
    /// <param name="context">The compilation and its options.</param>
    /// <param name="facts">The dependencies and state that were extracted from the compilation.</param>
    /// <param name="trees">The files to analyze. The caller excludes generated files.</param>
    /// <param name="settings">The paths of the configuration files.</param>
    /// <param name="cancellationToken">Cancels the analysis.</param>
    public static IEnumerable<RuleFinding> JudgeCompilation(
        FactContext context,
        CompilationFacts facts,
        IReadOnlyList<SyntaxTree> trees,
        IEnumerable<string> settings,
        CancellationToken cancellationToken
    )
    {
        foreach (
            var finding in RuleCatalogue
                .All.OfType<FactRule>()
                .Where(r => IsOn(r, context) && r.AppliesTo(context))
                .SelectMany(r => r.JudgeFacts(facts, context))
        )
        {
            yield return finding;
        }

        var table = new RuleTable(
            [
                .. RuleCatalogue.All.Where(r =>
                    r.AppliesTo(context) && (r.IsOnWithSeveralInstances || IsOn(r, context)) && r.IsReferenced(context)
                ),
            ],
            context.Options.Models
        );
        foreach (var tree in trees)
        {
            cancellationToken.ThrowIfCancellationRequested();
            foreach (
                var (node, rules) in Named(table, TreeNames.NamesInFile(tree, cancellationToken)).OrderBy(p => p.Node.SpanStart)
            )
            {
                var concerned = Array.FindAll(rules, r => r.MayConcern(node, context, cancellationToken));
                if (concerned.Length > 0 && context.Model(tree).GetOperation(node, cancellationToken) is { } operation)
                {
                    foreach (
                        var finding in concerned
                            .Select(r => r.JudgeOperation(operation, context, cancellationToken))
                            .OfType<RuleFinding>()
                    )
                    {
                        yield return finding;
                    }
                }
            }

            foreach (var finding in OfTypes(table, tree, context, cancellationToken))
            {
                yield return finding;
            }
        }

        foreach (
            var finding in from path in settings
            from rule in table.Settings
            from finding in rule.JudgeSettings(path, context)
            select finding
        )
        {
            yield return finding;
        }
    }

    /// <summary>Returns true if the rule is enabled by default, or if the configuration of the compilation enables it.</summary>
    private static bool IsOn(CodeRule rule, FactContext context) =>
        rule.Descriptor.IsEnabledByDefault
        || (
            context.Compilation.Options.SpecificDiagnosticOptions.TryGetValue(rule.Descriptor.Id, out var given)
            && IsReported(given)
        )
        || (
            context.Compilation.Options.SyntaxTreeOptionsProvider is { } provider
            && (
                (provider.TryGetGlobalDiagnosticValue(rule.Descriptor.Id, default, out var global) && IsReported(global))
                || context.Compilation.SyntaxTrees.Any(t =>
                    provider.TryGetDiagnosticValue(t, rule.Descriptor.Id, default, out var local) && IsReported(local)
                )
            )
        );

    /// <summary>
    /// Marks the finding of a disabled rule as dependent on the deployment. The finding gets an enabled descriptor, because the compiler's
    /// filter would otherwise drop it. A rule that the user disables explicitly stays disabled.
    /// </summary>
    private static RuleFinding? OpenWhereOff(RuleFinding? finding, CodeRule rule, FactContext context) =>
        finding is not { Rule: var off } || IsOn(rule, context)
            ? finding
            : finding with
            {
                IsOpen = true,
                Rule = new(off.Id, off.Title, off.MessageFormat, off.Category, off.DefaultSeverity, isEnabledByDefault: true),
            };

    private static bool IsReported(ReportDiagnostic severity) =>
        severity is not (ReportDiagnostic.Suppress or ReportDiagnostic.Default or ReportDiagnostic.Hidden);

    private static IEnumerable<(ExpressionSyntax Node, OperationRule[] Rules)> Named(RuleTable table, TreeNames names) =>
        from named in new (
            IEnumerable<KeyValuePair<string, OperationRule[]>> Names,
            Func<string, IEnumerable<ExpressionSyntax>> Nodes
        )[]
        {
            (table.CallNames, names.Calls),
            (table.CreationNames, names.Creations),
            (table.AssignmentNames, names.Assignments),
        }
        from rules in named.Names
        from node in named.Nodes(rules.Key)
        select (node, rules.Value);

    private static IEnumerable<RuleFinding> OfTypes(
        RuleTable table,
        SyntaxTree tree,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (!table.HasTypes)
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
                context.Model(tree).GetDeclaredSymbol(declaration, cancellationToken) is INamedTypeSymbol
                {
                    TypeKind: TypeKind.Class
                } type
            )
            {
                foreach (
                    var finding in table
                        .OfType(type)
                        .Select(r => OpenWhereOff(r.JudgeType(type, context, cancellationToken), r, context))
                        .OfType<RuleFinding>()
                )
                {
                    yield return finding;
                }
            }
        }
    }
}

using SpofAnalyzers.Facts;

namespace SpofAnalyzers.Rules;

/// <summary>An exception that a rule threw for one file.</summary>
internal sealed record RuleFailure(CodeRule Rule, SyntaxTree File, Exception Exception);

/// <summary>
/// Runs the rule catalog for the <c>spof</c> tool, and on the files of an application. Only syntax that matches a rule by name
/// is analyzed semantically.
/// </summary>
internal static class CatalogRuleRunner
{
    /// <summary>Returns the findings of the rules that analyze the extracted facts of a whole compilation.</summary>
    public static IEnumerable<RuleFinding> AnalyzeFacts(
        FactContext context,
        CompilationFacts facts,
        CancellationToken cancellationToken
    ) =>
        RuleCatalog
            .All.OfType<FactRule>()
            .Where(rule => IsEnabled(rule, context) && rule.AppliesTo(context))
            .SelectMany(rule => rule.AnalyzeFacts(facts, context, cancellationToken));

    /// <summary>Returns the findings that the code of one file causes. Facts are extracted on demand.</summary>
    /// <remarks>The caller applies <see cref="ReportedConstants"/>. A rule that throws is passed to the callback, and the others continue.</remarks>
    public static List<RuleFinding> AnalyzeFile(
        FactContext context,
        SyntaxTree tree,
        Action<RuleFailure> onFailure,
        CancellationToken cancellationToken
    )
    {
        List<RuleFinding> findings = [];
        var factChecks = GetRuleTable(context)
            .FactRules.Select(rule => new RuleCheck(rule, () => rule.AnalyzeFile(tree, context, cancellationToken)));
        foreach (var check in factChecks.Concat(FindSyntaxChecks(context, tree, cancellationToken)))
        {
            try
            {
                findings.AddRange(check.Run().OfType<RuleFinding>());
            }
            catch (Exception exception) when (exception is not OperationCanceledException)
            {
                onFailure(new(check.Rule, tree, exception));
            }
        }

        return findings;
    }

    /// <summary>Returns the part of <see cref="AnalyzeFile"/> that is based on facts.</summary>
    public static IEnumerable<RuleFinding> AnalyzeFactsOfFile(
        FactContext context,
        SyntaxTree tree,
        CancellationToken cancellationToken
    ) => GetRuleTable(context).FactRules.SelectMany(rule => rule.AnalyzeFile(tree, context, cancellationToken));

    /// <summary>Returns the findings of the rules that need no facts about the whole compilation.</summary>
    /// <param name="context">The compilation and its options.</param>
    /// <param name="trees">The files to analyze. The caller excludes generated files.</param>
    /// <param name="settingsPaths">The paths of the configuration files.</param>
    /// <param name="cancellationToken">Cancels the analysis.</param>
    public static IEnumerable<RuleFinding> AnalyzeFiles(
        FactContext context,
        IReadOnlyList<SyntaxTree> trees,
        IEnumerable<string> settingsPaths,
        CancellationToken cancellationToken
    )
    {
        var table = GetRuleTable(context);
        var settingsFindings = settingsPaths.SelectMany(path =>
            table.SettingsRules.SelectMany(rule => rule.AnalyzeSettings(path, context))
        );
        return trees
            .SelectMany(tree => FindSyntaxChecks(context, tree, cancellationToken))
            .SelectMany(check => check.Run())
            .OfType<RuleFinding>()
            .Where(ReportedConstants.Get(context).IsFirstUse)
            .Concat(settingsFindings);
    }

    private static IEnumerable<RuleCheck> FindSyntaxChecks(
        FactContext context,
        SyntaxTree tree,
        CancellationToken cancellationToken
    )
    {
        cancellationToken.ThrowIfCancellationRequested();
        var table = GetRuleTable(context);
        return FindOperationChecks(table, tree, context, cancellationToken)
            .Concat(FindTypeChecks(table, tree, context, cancellationToken))
            .Concat(
                table.FileRules.Select(rule => new RuleCheck(rule, () => rule.AnalyzeFile(tree, context, cancellationToken)))
            );
    }

    private static RuleTable GetRuleTable(FactContext context) => context.GetOrCreate(CreateRuleTable);

    private static RuleTable CreateRuleTable(FactContext context)
    {
        var activeRules = RuleCatalog.All.Where(rule =>
            rule.AppliesTo(context)
            && ((rule.IsEnabledForMultipleReplicas && context.IsScan) || IsEnabled(rule, context))
            && rule.HasTriggerAssembly(context)
        );
        return new([.. activeRules], context.Options.Models);
    }

    /// <summary>Returns true if the rule is enabled by default, or if the configuration of an analyzed project enables it.</summary>
    private static bool IsEnabled(CodeRule rule, FactContext context) =>
        rule.Descriptor.IsEnabledByDefault
        || context.Sources.AnalyzedCompilations.Any(compilation => IsEnabledByConfiguration(rule.Descriptor.Id, compilation));

    private static bool IsEnabledByConfiguration(string id, Compilation compilation)
    {
        var options = compilation.Options;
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

        return compilation.SyntaxTrees.Any(tree =>
            provider.TryGetDiagnosticValue(tree, id, CancellationToken.None, out var treeSeverity) && IsReported(treeSeverity)
        );
    }

    /// <summary>
    /// If the rule is not enabled, marks its finding to be reported only when the deployment makes it relevant (several
    /// replicas). The finding gets a descriptor that is enabled by default, because the compiler's filter would otherwise drop
    /// it. A rule that the user disables explicitly stays disabled.
    /// </summary>
    private static RuleFinding? DeferIfRuleIsDisabled(RuleFinding? finding, CodeRule rule, FactContext context)
    {
        if (finding is not { Rule: var descriptor } || IsEnabled(rule, context))
        {
            return finding;
        }

        var enabledDescriptor = new DiagnosticDescriptor(
            descriptor.Id,
            descriptor.Title,
            descriptor.MessageFormat,
            descriptor.Category,
            descriptor.DefaultSeverity,
            isEnabledByDefault: true
        );
        return finding with { DependsOnDeployment = true, Rule = enabledDescriptor };
    }

    private static bool IsReported(ReportDiagnostic severity) =>
        severity is not (ReportDiagnostic.Suppress or ReportDiagnostic.Default or ReportDiagnostic.Hidden);

    private static IEnumerable<(ExpressionSyntax Node, OperationRule[] Rules)> FindNodesMatchingRules(
        RuleTable table,
        SyntaxNameIndex names
    )
    {
        return Match(table.RulesByCalledMethod, names.GetCalls)
            .Concat(Match(table.RulesByCreatedType, names.GetObjectCreations))
            .Concat(Match(table.RulesByAssignedMember, names.GetAssignments));

        static IEnumerable<(ExpressionSyntax Node, OperationRule[] Rules)> Match(
            IEnumerable<KeyValuePair<string, OperationRule[]>> rulesByName,
            Func<string, IReadOnlyList<ExpressionSyntax>> findNodes
        ) =>
            rulesByName
                .Where(pair => findNodes(pair.Key).Count > 0)
                .SelectMany(pair => findNodes(pair.Key).Select(node => (node, pair.Value)));
    }

    /// <summary>Matches each <c>new(…)</c> whose type only the compiler knows, such as one that is assigned to a field.</summary>
    private static IEnumerable<(ExpressionSyntax Node, OperationRule[] Rules)> FindTargetTypedCreations(
        RuleTable table,
        SyntaxTree tree,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        from ExpressionSyntax creation in SyntaxNameIndex.Get(tree, cancellationToken).GetObjectCreations(name: "")
        where table.HasCreationRules
        let type = context.GetSemanticModel(tree).GetTypeInfo(creation, cancellationToken).Type
        where type is not null
        select (creation, table.GetRulesForCreation(type.Name));

    private static IEnumerable<RuleCheck> FindOperationChecks(
        RuleTable table,
        SyntaxTree tree,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var matches = CodeAccessLog.RunCandidateSearch(() =>
            FindNodesMatchingRules(table, SyntaxNameIndex.Get(tree, cancellationToken))
                .Concat(FindTargetTypedCreations(table, tree, context, cancellationToken))
        );
        return from match in matches
            orderby match.Node.SpanStart
            from rule in match.Rules
            select new RuleCheck(rule, () => [DeferIfRuleIsDisabled(AnalyzeNode(rule, match.Node), rule, context)]);

        RuleFinding? AnalyzeNode(OperationRule rule, SyntaxNode node) =>
            rule.MayApplyToNode(node, context, cancellationToken)
            && context.GetSemanticModel(tree).GetOperation(CodeAccessLog.MarkAsRead(node), cancellationToken) is { } operation
                ? rule.AnalyzeOperation(operation, context, cancellationToken)
                : null;
    }

    private static IEnumerable<RuleCheck> FindTypeChecks(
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

        var derivedClasses = tree.GetCompilationUnitRoot(cancellationToken)
            .DescendantNodes(node =>
                node is not MemberDeclarationSyntax or BaseNamespaceDeclarationSyntax or TypeDeclarationSyntax
            )
            .OfType<TypeDeclarationSyntax>()
            .Where(declaration =>
                declaration is ClassDeclarationSyntax or RecordDeclarationSyntax && declaration.BaseList is not null
            );
        foreach (var declaration in derivedClasses)
        {
            var symbol = context.GetSemanticModel(tree).GetDeclaredSymbol(declaration, cancellationToken);
            if (symbol is not INamedTypeSymbol { TypeKind: TypeKind.Class } type)
            {
                continue;
            }

            foreach (var rule in table.GetRulesForType(type))
            {
                yield return new(rule, () =>
                    [DeferIfRuleIsDisabled(rule.AnalyzeType(type, context, cancellationToken), rule, context)]
                );
            }
        }
    }

    /// <summary>One rule with the code that it applies to. A null item stands for no finding.</summary>
    private sealed record RuleCheck(CodeRule Rule, Func<IEnumerable<RuleFinding?>> Run);
}

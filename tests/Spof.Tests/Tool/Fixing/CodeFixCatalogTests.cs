using Microsoft.CodeAnalysis.CodeFixes;
using Spof.Fixing.Code;
using Spof.Reporting;

namespace Spof.Tool.Tests.Fixing;

public sealed class CodeFixCatalogTests
{
    [Fact]
    public void The_tool_lists_every_complete_code_fix_of_the_package()
    {
        var providers = typeof(SpofAnalyzers.CodeFixes.SpofCodeFix)
            .Assembly.GetTypes()
            .Where(type => !type.IsAbstract && type.IsAssignableTo(typeof(CodeFixProvider)))
            .Except([typeof(SpofAnalyzers.CodeFixes.MissingFallbackCodeFix)]);

        Assert.Equal(providers.ToHashSet(), CodeFixCatalog.Entries.Select(entry => entry.Provider.GetType()).ToHashSet());
    }

    [Fact]
    public void The_page_of_each_rule_with_a_fix_says_so()
    {
        var fixedRules = CodeFixCatalog.Entries.SelectMany(entry => entry.Provider.FixableDiagnosticIds);

        Assert.Empty(fixedRules.Except(RuleBook.All.Where(page => page.HasCodeFix).Select(page => page.Id)));
    }
}

using Microsoft.CodeAnalysis.CodeFixes;
using Spof.Fixing.Code;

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
}

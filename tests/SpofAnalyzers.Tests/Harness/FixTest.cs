using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Testing;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Testing;

namespace SpofAnalyzers.Tests.Harness;

/// <summary>
/// Applies a fix to the diagnostics of one rule and compares the text. The code must compile before and after, and the
/// diagnostic must be gone. <see cref="FixSolution"/> tests Fix All.
/// </summary>
internal sealed class FixTest<TAnalyzer, TFix>(string rule) : CSharpCodeFixTest<TAnalyzer, TFix, DefaultVerifier>
    where TAnalyzer : DiagnosticAnalyzer, new()
    where TFix : CodeFixProvider, new()
{
    /// <param name="before">The program, with <c>[|spans|]</c> where the rule reports.</param>
    /// <param name="after">The fixed program. If no fix is expected, the same text as before, including the markup.</param>
    public async Task VerifyAsync(string before, string after)
    {
        // This check analyzes the program again, only to verify that the compiler honors "#pragma warning disable".
        TestBehaviors |= TestBehaviors.SkipSuppressionCheck;
        TestCode = AddRuleIdToMarkup(before);
        FixedCode = AddRuleIdToMarkup(after);
        ReferenceAssemblies = new ReferenceAssemblies("net11.0");
        foreach (var state in new SolutionState[] { TestState, FixedState })
        {
            state.AdditionalReferences.AddRange(ReferenceBag.All);

            state.Sources.Add(("Usings.cs", RuleTest.Usings));
        }

        CodeFixTestBehaviors |= CodeFixTestBehaviors.SkipFixAllCheck;
        DisabledDiagnostics.AddRange(new TAnalyzer().SupportedDiagnostics.Select(d => d.Id).Where(id => id != rule));
        TestState.OutputKind = before.Contains("CreateBuilder(args)", StringComparison.Ordinal)
            ? Microsoft.CodeAnalysis.OutputKind.ConsoleApplication
            : Microsoft.CodeAnalysis.OutputKind.DynamicallyLinkedLibrary;
        TestState.AnalyzerConfigFiles.Add(("/.globalconfig", "is_global = true\nspof.application_kind = server\n"));
        SolutionTransforms.Add(
            (solution, id) =>
                solution.WithProjectParseOptions(
                    id,
                    new CSharpParseOptions(LanguageVersion.CSharp11, preprocessorSymbols: ["NET5_0_OR_GREATER"])
                )
        );
        await RunAsync(TestContext.Current.CancellationToken);
    }

    /// <summary>Adds the rule ID to every marked span, because the analyzer supports many rules.</summary>
    private string AddRuleIdToMarkup(string source) =>
        source.Replace("[|", "{|" + rule + ":", StringComparison.Ordinal).Replace("|]", "|}", StringComparison.Ordinal);
}

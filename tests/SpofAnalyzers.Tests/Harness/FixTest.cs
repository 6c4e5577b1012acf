using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Testing;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Testing;

namespace SpofAnalyzers.Tests.Harness;

/// <summary>
/// Applies a fix to the diagnostics of one rule and compares the text. The code must compile before and after, the diagnostic
/// must be gone, and Fix All must give the same result.
/// </summary>
internal sealed class FixTest<TAnalyzer, TFix>(string rule) : CSharpCodeFixTest<TAnalyzer, TFix, DefaultVerifier>
    where TAnalyzer : DiagnosticAnalyzer, new()
    where TFix : CodeFixProvider, new()
{
    /// <summary>Additional files with their text before and after the fix.</summary>
    public IReadOnlyList<(string Path, string Before, string After)> Files { get; init; } = [];

    /// <summary>Further source files, before and after the fix.</summary>
    public IReadOnlyList<(string Name, string Before, string After)> Sources { get; init; } = [];

    /// <summary>
    /// Stubs for libraries that no registry has, each with its assembly name and the declarations that the test needs.
    /// </summary>
    public IReadOnlyList<(string Assembly, string Declarations)> Libraries { get; init; } = [];

    /// <summary>
    /// True if the user must complete the fix. The markup in the fixed program then shows the remaining diagnostics.
    /// </summary>
    public bool Remains { get; init; }

    /// <param name="before">The program, with <c>[|spans|]</c> where the rule reports.</param>
    /// <param name="after">The fixed program. If no fix is expected, the same text as before, including the markup.</param>
    public async Task VerifyAsync(string before, string after)
    {
        // This check analyzes the program again, only to verify that the compiler honors "#pragma warning disable".
        TestBehaviors |= TestBehaviors.SkipSuppressionCheck;
        TestCode = AddRuleIdToMarkup(before);
        FixedCode = AddRuleIdToMarkup(after);
        ReferenceAssemblies = new ReferenceAssemblies("net10.0");
        foreach (var state in new SolutionState[] { TestState, FixedState })
        {
            state.AdditionalReferences.AddRange(ReferenceBag.All);
            state.AdditionalReferences.AddRange(
                Libraries.Select(l => DeclaredLibrary.CreateReference(l.Assembly, l.Declarations))
            );
            state.Sources.Add(("Usings.cs", RuleTest.Usings));
        }

        if (Remains)
        {
            FixedState.MarkupHandling = MarkupMode.Allow;
        }

        foreach (var (name, textBefore, textAfter) in Sources)
        {
            TestState.Sources.Add((name, AddRuleIdToMarkup(textBefore)));
            FixedState.Sources.Add((name, AddRuleIdToMarkup(textAfter)));
        }

        foreach (var (path, textBefore, textAfter) in Files)
        {
            TestState.AdditionalFiles.Add((path, textBefore));
            FixedState.AdditionalFiles.Add((path, textAfter));
        }

        DisabledDiagnostics.AddRange(new TAnalyzer().SupportedDiagnostics.Select(d => d.Id).Where(id => id != rule));
        TestState.OutputKind = before.Contains("CreateBuilder(args)", StringComparison.Ordinal)
            ? Microsoft.CodeAnalysis.OutputKind.ConsoleApplication
            : Microsoft.CodeAnalysis.OutputKind.DynamicallyLinkedLibrary;
        TestState.AnalyzerConfigFiles.Add(("/.globalconfig", "is_global = true\nspof.application_kind = server\n"));
        SolutionTransforms.Add(
            (solution, id) => solution.WithProjectParseOptions(id, new CSharpParseOptions(LanguageVersion.CSharp11))
        );
        await RunAsync(TestContext.Current.CancellationToken);
    }

    /// <summary>Adds the rule ID to every marked span, because the analyzer supports many rules.</summary>
    private string AddRuleIdToMarkup(string source) =>
        source.Replace("[|", "{|" + rule + ":", StringComparison.Ordinal).Replace("|]", "|}", StringComparison.Ordinal);
}

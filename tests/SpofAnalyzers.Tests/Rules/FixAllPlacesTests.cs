using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using SpofAnalyzers.CodeFixes;
using SpofAnalyzers.Rules;

namespace SpofAnalyzers.Tests.Rules;

/// <summary>
/// Tests Fix All when the first diagnostic has no fix and there is no equivalence key, as with <c>dotnet format</c>.
/// </summary>
public sealed class FixAllPlacesTests
{
    [Theory]
    [InlineData("class Broken; class Old; class Old2;", null, "class Broken; class New; class New2;")]
    [InlineData("class Alone; class Old;", SpofFixAllProvider.SingleUseEquivalenceKey, "class Alone; class New;")]
    [InlineData("class Alone; class Old;", SpofFixAllProvider.RepeatableEquivalenceKey, "class Alone; class New;")]
    [InlineData("class Broken; class Alone;", null, null)]
    public async Task Fix_All_applies_only_fixes_that_support_it(string before, string? key, string? after)
    {
        var document = new AdhocWorkspace().AddProject("Shop", LanguageNames.CSharp).AddDocument("A.cs", before);
        foreach (var scope in new[] { FixAllScope.Document, FixAllScope.Project, FixAllScope.Solution })
        {
            var fix = new RenameFix();
            var context = new FixAllContext(
                document,
                fix,
                scope,
                key!,
                fix.FixableDiagnosticIds,
                new ClassDiagnosticProvider(),
                TestContext.Current.CancellationToken
            );
            var action = await fix.GetFixAllProvider()!.GetFixAsync(context);
            Assert.Equal(after, action is null ? null : await GetFixedTextAsync(action, document));
        }
    }

    private static async Task<string> GetFixedTextAsync(CodeAction action, Document document)
    {
        var operations = await action.GetOperationsAsync(TestContext.Current.CancellationToken);
        var changed = operations.OfType<ApplyChangesOperation>().Single().ChangedSolution.GetDocument(document.Id)!;
        return (await changed.GetTextAsync(TestContext.Current.CancellationToken)).ToString();
    }

    /// <summary>
    /// Renames <c>Old</c>. The fix for <c>Alone</c> can only be applied individually, and <c>Broken</c> has no fix.
    /// </summary>
    private sealed class RenameFix() : SpofCodeFix("SPOF3006")
    {
        protected override Task RegisterFixesForDiagnosticAsync(
            CodeFixContext context,
            Diagnostic diagnostic,
            SyntaxNode root,
            SyntaxNode node
        )
        {
            var type = (ClassDeclarationSyntax)node;
            var name = type.Identifier.Text;
            if (name != "Broken")
            {
                var renamed = SyntaxFactory
                    .Identifier(name.Replace("Old", "New", StringComparison.Ordinal))
                    .WithTriviaFrom(type.Identifier);
                RegisterFix(
                    context,
                    diagnostic,
                    "Rename",
                    () => root.ReplaceNode(type, type.WithIdentifier(renamed)),
                    supportsFixAll: name != "Alone"
                );
            }

            return Task.CompletedTask;
        }
    }

    private sealed class ClassDiagnosticProvider : FixAllContext.DiagnosticProvider
    {
        private static readonly DiagnosticDescriptor Rule = new DefaultRulesAnalyzer().SupportedDiagnostics.Single(r =>
            r.Id == "SPOF3006"
        );

        public override async Task<IEnumerable<Diagnostic>> GetDocumentDiagnosticsAsync(
            Document document,
            CancellationToken cancellationToken
        ) =>
            (await document.GetSyntaxRootAsync(cancellationToken))!
                .DescendantNodes()
                .OfType<ClassDeclarationSyntax>()
                .Select(c => Diagnostic.Create(Rule, c.GetLocation()));

        public override Task<IEnumerable<Diagnostic>> GetAllDiagnosticsAsync(
            Project project,
            CancellationToken cancellationToken
        ) => GetDocumentDiagnosticsAsync(project.Documents.Single(), cancellationToken);

        public override Task<IEnumerable<Diagnostic>> GetProjectDiagnosticsAsync(
            Project project,
            CancellationToken cancellationToken
        ) => Task.FromResult<IEnumerable<Diagnostic>>([]);
    }
}

using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using SpofAnalyzers.Corpus.PublicExamples;
using SpofAnalyzers.Projects;
using SpofAnalyzers.Tests.Harness;
using SpofAnalyzers.Tests.Rules;

namespace SpofAnalyzers.Corpus.Layers;

/// <summary>
/// A build that reuses its last analysis reports what a clean build does. This fails if a rule reads a method without recording it.
/// </summary>
public sealed class IncrementalLawTests
{
    private const int SampleInterval = 40;
    private const string Host = ProgramSplitter.Host;

    private readonly List<string> _staleResults = [];
    private int _reusedCount;
    private int _changedCount;

    [Fact]
    public void Removing_or_adding_any_statement_leaves_no_stale_finding()
    {
        foreach (var example in PublicExampleRunner.All.Where(IsInSample))
        {
            using var application = new ApplicationTest();
            ProgramSplitter.Split(example, Layout.RegistrationsInLibrary, application);
            EditEachStatement(application, $"{example.Rule} {example.Title}");
        }

        foreach (var example in CriticalStateCriticalCases.All.Concat(CriticalStateBenignCases.All).Where(IsInSample))
        {
            using var application = new ApplicationTest();
            application.Add(Host, ProjectRole.Host, MarkedSource.Parse(example.Source).Text);
            EditEachStatement(application, example.Title);
        }

        TestContext.Current.TestOutputHelper!.WriteLine(
            $"{_reusedCount} edits reused a record, and {_changedCount} changed the findings."
        );
        Assert.True(_staleResults.Count == 0, string.Join("\n", _staleResults));

        Assert.NotEqual(0, _changedCount);
    }

    private static bool IsInSample(object example, int index) => RandomCases.IsLongRun || index % SampleInterval == 0;

    private static IEnumerable<(string Removed, string Text)> RemoveEachStatement(string text) =>
        from method in CSharpSyntaxTree.ParseText(text).GetRoot().DescendantNodes().OfType<BaseMethodDeclarationSyntax>()
        from node in method.DescendantNodes()
        where node.Parent is BlockSyntax or ArrowExpressionClauseSyntax || node == method.Body
        let replacement = node is StatementSyntax ? "{ }" : "throw null"
        select (node.ToString(), text[..node.SpanStart] + replacement + text[node.Span.End..]);

    private void EditEachStatement(ApplicationTest application, string title)
    {
        var original = application.Analyze(Host);
        Assert.Equal(original, application.TryReuse(Host));
        var record = File.ReadAllText(application[Host].RecordPath);
        foreach (var path in application.Projects.SelectMany(project => project.Sources))
        {
            var text = File.ReadAllText(path);
            foreach (var (removed, editedText) in RemoveEachStatement(text))
            {
                File.WriteAllText(application[Host].RecordPath, record);
                ApplicationTest.Write(path, editedText);
                var reused = application.TryReuse(Host);
                var edited = application.Analyze(Host);
                Compare(edited, reused, $"{title}, removing {removed}");

                ApplicationTest.Write(path, text);
                Compare(original, application.TryReuse(Host), $"{title}, adding {removed}");
                _changedCount += edited.Length == original.Length ? 0 : 2;
            }
        }
    }

    private void Compare(BuildFinding[] clean, BuildFinding[]? reused, string edit)
    {
        _reusedCount += reused is null ? 0 : 1;
        if (reused is not null && !clean.SequenceEqual(reused))
        {
            _staleResults.Add(
                $"{edit}: lacks [{string.Join(", ", clean.Except(reused))}], adds [{string.Join(", ", reused.Except(clean))}]"
            );
        }
    }
}

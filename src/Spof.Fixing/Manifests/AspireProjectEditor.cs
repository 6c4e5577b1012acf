using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Manifests.Values;

namespace Spof.Fixing.Manifests;

/// <summary>Edits the replica count of a project in an Aspire AppHost.</summary>
/// <param name="declaration">The call that adds the project.</param>
/// <param name="replicas">The count that the publisher deploys. It has no position if it is the default.</param>
internal sealed class AspireProjectEditor(SourcePosition declaration, Value replicas) : IWorkloadEditor
{
    public EditAlternatives? Propose(EditKind kind, Func<string, string?> readText)
    {
        if (kind != EditKind.AddInstance || replicas is not { Unknown: null, Text: { } count })
        {
            return null;
        }

        var description = new ProposedEdit("run 2 replicas");
        return replicas.At is { } at
            ? new(description, TextEdit.ReplaceLiteral(at.ValuePosition ?? at, count, "2"))
            : new(
                description,
                [
                    [new(declaration, AddReplicasCall)],
                ]
            );
    }

    private string? AddReplicasCall(string text)
    {
        var tree = CSharpSyntaxTree.ParseText(text);
        var source = tree.GetText();
        var calls = tree.GetRoot().DescendantNodes().OfType<InvocationExpressionSyntax>();
        if (calls.FirstOrDefault(IsDeclaration) is not { } call)
        {
            return null;
        }

        // If the chain has one call per line, the new call gets its own line too.
        const string Call = ".WithReplicas(2)";
        if (
            call.Parent is MemberAccessExpressionSyntax { OperatorToken: var dot }
            && GetLine(dot.SpanStart) > GetLine(call.Span.End)
        )
        {
            var lines = new SourceLines(text);
            return lines.InsertAfter(GetLine(call.Span.End), [lines.GetIndent(GetLine(dot.SpanStart)) + Call]).ToString();
        }

        return text.Insert(call.Span.End, Call);

        int GetLine(int offset) => source.Lines.GetLinePosition(offset).Line + 1;

        bool IsDeclaration(InvocationExpressionSyntax candidate) =>
            candidate.Expression is MemberAccessExpressionSyntax { Name: { Identifier.ValueText: "AddProject" } name }
            && (GetLine(name.SpanStart) == declaration.Line || GetLine(candidate.SpanStart) == declaration.Line);
    }
}

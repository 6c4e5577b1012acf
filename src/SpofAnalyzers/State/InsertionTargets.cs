using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis.Text;

namespace SpofAnalyzers.State;

/// <summary>
/// Lists the names in a file that may be the target of an insertion, based on syntax. The list is cached per syntax tree, so all
/// types share one traversal and an edit rescans only the changed file.
/// </summary>
internal sealed class InsertionTargets
{
    private static readonly ConditionalWeakTable<SyntaxTree, InsertionTargets> TargetsByTree = new();

    private readonly (string Name, int Position)[] _targets;

    private InsertionTargets(SyntaxNode root) =>
        _targets = [
            .. root.DescendantNodes()
                .OfType<IdentifierNameSyntax>()
                .Where(InsertionSyntax.MayInsert)
                .Select(n => (n.Identifier.ValueText, n.SpanStart)),
        ];

    public static InsertionTargets GetOrCreate(SyntaxTree tree, CancellationToken cancellationToken)
    {
        if (!TargetsByTree.TryGetValue(tree, out var targets))
        {
            var created = new InsertionTargets(tree.GetRoot(cancellationToken));
            targets = TargetsByTree.GetValue(tree, _ => created);
        }

        return targets;
    }

    /// <summary>Returns the target names that are inside the span.</summary>
    public IEnumerable<string> GetNamesInSpan(TextSpan span)
    {
        foreach (var (name, position) in _targets)
        {
            if (span.Contains(position))
            {
                yield return name;
            }
        }
    }
}

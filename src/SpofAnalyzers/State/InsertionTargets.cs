using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis.Text;

namespace SpofAnalyzers.State;

/// <summary>
/// The names in a file that syntax shows as the possible target of an insertion. Many types ask for them, and trees never change: one walk
/// serves all, and every keystroke costs one file.
/// </summary>
internal sealed class InsertionTargets
{
    private static readonly ConditionalWeakTable<SyntaxTree, InsertionTargets> Known = new();

    private readonly (string Name, int Position)[] _targets;

    private InsertionTargets(SyntaxNode root) =>
        _targets = [
            .. root.DescendantNodes()
                .OfType<IdentifierNameSyntax>()
                .Where(InsertionSyntax.MayInsert)
                .Select(n => (n.Identifier.ValueText, n.SpanStart)),
        ];

    public static InsertionTargets TargetsInFile(SyntaxTree tree, CancellationToken cancellationToken)
    {
        if (!Known.TryGetValue(tree, out var targets))
        {
            var made = new InsertionTargets(tree.GetRoot(cancellationToken));
            targets = Known.GetValue(tree, _ => made);
        }

        return targets;
    }

    /// <summary>The names that stand inside of the span.</summary>
    public IEnumerable<string> Within(TextSpan span)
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

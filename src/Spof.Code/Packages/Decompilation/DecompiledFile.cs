using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Text;
using Spof.Code.Caching;

namespace Spof.Code.Packages;

/// <summary>Maps the decompiled source of one type to the user's code. The decompiled text never reaches a result.</summary>
/// <param name="PackageId">The ID of the package.</param>
/// <param name="Use">The user's code that leads to the type.</param>
/// <param name="CallsByMethod">The user's first call of each extension method of the type.</param>
internal sealed record DecompiledFile(
    string PackageId,
    SourcePosition Use,
    IReadOnlyDictionary<string, SourcePosition> CallsByMethod
)
{
    private static readonly ConditionalWeakTable<SyntaxTree, DecompiledFile> FilesByTree = [];

    /// <summary>Returns the mapping of a decompiled tree; null for the user's source.</summary>
    public static DecompiledFile? Find(SyntaxTree? tree) =>
        tree is not null && FilesByTree.TryGetValue(tree, out var file) ? file : null;

    /// <summary>Returns true for a symbol that is declared in decompiled source.</summary>
    public static bool Declares(ISymbol symbol) => Find(symbol.Locations.FirstOrDefault()?.SourceTree) is not null;

    public void AttachTo(SyntaxTree tree) => FilesByTree.AddOrUpdate(tree, this);

    /// <summary>Returns a comment that differs for each mapping. Caches identify a tree by its text.</summary>
    public string FormatComment() =>
        "// " + Fingerprints.HashTexts(CallsByMethod.Values.Prepend(Use).Select(position => $"{position}:{position.Column}"));

    /// <summary>Returns evidence at the user's code that names the package and the member.</summary>
    public Evidence CreateEvidence(SyntaxTree tree, TextSpan span)
    {
        var node = tree.GetRoot().FindToken(span.Start).Parent;
        var type = node?.FirstAncestorOrSelf<BaseTypeDeclarationSyntax>()?.Identifier.ValueText;
        var method = node?.FirstAncestorOrSelf<MethodDeclarationSyntax>()?.Identifier.ValueText;
        var start = tree.GetLineSpan(span).StartLinePosition;
        var position = CallsByMethod.GetValueOrDefault(method ?? "", Use) with
        {
            InPackage = new(PackageId, tree.FilePath, start.Line + 1, start.Character + 1),
        };
        return new(EvidenceLayer.Code, position, $"{type}.{method}".Trim('.') + $" in package {PackageId}");
    }
}

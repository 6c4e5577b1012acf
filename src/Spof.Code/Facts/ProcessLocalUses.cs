using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using SpofAnalyzers.Code;
using SpofAnalyzers.Connections;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Search;

namespace Spof.Code.Facts;

/// <summary>
/// Finds the code that may rely on being the only process. It is often harmless, so no rule reports it. A second instance of
/// such a program is not known to be safe.
/// </summary>
internal sealed class ProcessLocalUses(FactContext context, IReadOnlyList<SyntaxTree> trees, CancellationToken cancellationToken)
{
    /// <summary>More than one use of a kind is kept, because a program may not run all code of a library.</summary>
    private const int MaxUsesOfKind = 8;

    private static readonly string[] FileWriteMethods = ["WriteAll*", "AppendAll*", "Create", "CreateText", "OpenWrite"];

    private readonly UnusedClassFinder _unusedClasses = new(context, trees, cancellationToken) { SearchesAllProjects = true };

    /// <summary>Returns the uses, each with a noun phrase that describes it.</summary>
    public List<(string Description, Location Location)> Find() =>
        [
            .. Describe("a lock around a write", FindLocks().Where(IsBesideStoreWrite)),
            .. Describe("a timer", FindTimers()),
            .. Describe("a write after startup", FindCalls("Register").Where(WritesWhenStarted).Select(call => call.Syntax)),
            .. Describe("a local file", FindFileWrites().Where(write => !IsTemporary(write))),
            .. Describe("a database file", FindEmbeddedDatabases()),
            .. Describe("a counter", FindCalls("Increment").Where(IsCounterRead).Select(call => call.Syntax)),
            .. Describe("an event", FindSyntax<EventFieldDeclarationSyntax>("event").Where(IsProcessWide)),
        ];

    private static bool IsCounterRead(IInvocationOperation call) =>
        call is { TargetMethod.ContainingType.Name: nameof(Interlocked), Parent: not IExpressionStatementOperation };

    private static bool IsStoreWrite(IOperation operation) =>
        operation is IInvocationOperation call && StoreWrites.IsPersistenceCall(call);

    /// <summary>Returns true if the method that writes a file also deletes one.</summary>
    private static bool IsTemporary(SyntaxNode write) =>
        write
            .FirstAncestorOrSelf<SyntaxNode>(outer => outer is MemberDeclarationSyntax)!
            .DescendantNodes()
            .OfType<InvocationExpressionSyntax>()
            .Any(call => SyntaxNameIndex.GetSimpleName(call) == nameof(File.Delete));

    private IEnumerable<(string, Location)> Describe(string description, IEnumerable<SyntaxNode> uses) =>
        uses.Where(use => _unusedClasses.FindUnusedContainingClass(use) is null)
            .Take(MaxUsesOfKind)
            .Select(use => (description, use.GetLocation()));

    private IEnumerable<SyntaxNode> FindLocks() =>
        FindCalls("Wait", "WaitAsync")
            .Where(call => call.TargetMethod.ContainingType.Name == nameof(SemaphoreSlim))
            .Select(call => call.Syntax)
            .Concat(FindSyntax<LockStatementSyntax>("lock"));

    private bool IsBesideStoreWrite(SyntaxNode use) =>
        GetOperation(use) is { } operation
        && (operation as ILockOperation ?? operation.GetEnclosingFunction()).Descendants().Any(IsStoreWrite);

    /// <summary>Omits the timers of hosted services, which are entry points, and of components, which belong to one client.</summary>
    private IEnumerable<SyntaxNode> FindTimers() =>
        from creation in FindCreations("Timer", "PeriodicTimer")
        let owner = creation.GetEnclosingSymbol()?.ContainingType
        where creation.Type.IsInNamespace("System") && !CodePhase.IsHostedService(owner)
        where !context.IsOrInherits(owner, "Microsoft.AspNetCore.Components.ComponentBase")
        select creation.Syntax;

    private bool WritesWhenStarted(IInvocationOperation call) =>
        call.Instance is IPropertyReferenceOperation { Property.Name: "ApplicationStarted" }
        && Callees
            .Get(context)
            .Search([call], Callees.GetCalls, cancellationToken)
            .Any(body => body.Descendants().Any(IsStoreWrite)) != false;

    private IEnumerable<SyntaxNode> FindFileWrites()
    {
        var streams = FindCreations("FileStream")
            .Where(stream => $"{stream.Arguments.FindArgument("mode")?.Syntax}" is not ("" or "FileMode.Open"));
        var calls = FindInFiles("File", index => index.FindMatchingCalls(FileWriteMethods))
            .OfType<IInvocationOperation>()
            .Where(call => context.IsType(call.TargetMethod.ContainingType, "System.IO.File"));
        return calls.Concat<IOperation>(streams).Select(write => write.Syntax);
    }

    /// <summary>SPOF2005 needs the path of the file, and the package of its client.</summary>
    private IEnumerable<SyntaxNode> FindEmbeddedDatabases() =>
        from name in LocalDatabaseFileRule.EmbeddedClientTypeNames
        from tree in FindFiles(name)
        from creation in SyntaxNameIndex.Get(tree, cancellationToken).GetObjectCreations(name)
        select creation;

    private bool IsProcessWide(EventFieldDeclarationSyntax declaration)
    {
        if (declaration.Modifiers.Any(modifier => modifier.ValueText == "static"))
        {
            return true;
        }

        return declaration.Parent is ClassDeclarationSyntax type
            && CallSearch
                .FindMentions(type.Identifier.ValueText, context, cancellationToken)
                .Select(mention => mention.FirstAncestorOrSelf<InvocationExpressionSyntax>())
                .Any(call => call is not null && SyntaxNameIndex.GetSimpleName(call) is "AddSingleton" or "TryAddSingleton");
    }

    private IEnumerable<IInvocationOperation> FindCalls(params string[] names) =>
        names.SelectMany(name => FindInFiles(name, index => index.GetCalls(name))).OfType<IInvocationOperation>();

    private IEnumerable<IObjectCreationOperation> FindCreations(params string[] typeNames) =>
        typeNames
            .SelectMany(name => FindInFiles(name, index => index.GetObjectCreations(name).Concat(index.GetObjectCreations(""))))
            .OfType<IObjectCreationOperation>()
            .Where(creation => typeNames.Contains(creation.Type?.Name));

    private IEnumerable<IOperation?> FindInFiles(string word, Func<SyntaxNameIndex, IEnumerable<SyntaxNode>> findNodes) =>
        FindFiles(word).SelectMany(tree => findNodes(SyntaxNameIndex.Get(tree, cancellationToken))).Select(GetOperation);

    private IEnumerable<TNode> FindSyntax<TNode>(string keyword) =>
        FindFiles(keyword).SelectMany(tree => tree.GetRoot(cancellationToken).DescendantNodes().OfType<TNode>());

    private IEnumerable<SyntaxTree> FindFiles(string word) =>
        trees.Where(tree => FileWordFilter.Get(tree, cancellationToken).MayMention(word));

    private IOperation? GetOperation(SyntaxNode node) =>
        context.GetSemanticModel(node.SyntaxTree).GetOperation(node, cancellationToken);
}

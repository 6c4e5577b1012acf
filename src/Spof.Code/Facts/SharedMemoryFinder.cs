using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Spof.Code.Packages;
using SpofAnalyzers.Code;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Search;
using SpofAnalyzers.State;

namespace Spof.Code.Facts;

/// <summary>
/// Finds the objects that outlive a request and can change. Unlike the state rules, it needs no proof of harm: it omits only
/// what is known to be harmless with two instances.
/// </summary>
internal sealed class SharedMemoryFinder(
    FactContext context,
    IReadOnlyList<SyntaxTree> trees,
    CancellationToken cancellationToken
)
{
    /// <summary>The namespaces of .NET whose objects coordinate work or hold a key.</summary>
    private static readonly string[] StatefulNamespaces = ["System.Threading", "System.Security.Cryptography", "System.Reactive"];

    /// <summary>The ends of the names of library types that are a client, a setting, or local to one flow of execution.</summary>
    private static readonly string[] StatelessTypeSuffixes =
    [
        "Client",
        "Connection",
        "DataSource",
        "Multiplexer",
        "Factory",
        "Options",
        "Settings",
        "Policy",
        "Pipeline",
        "Logger",
        "Serializer",
        "Local",
        "Certificate2",
    ];

    /// <summary>Returns the declarations or registrations of the objects. The search is lazy, because it binds much code.</summary>
    public IEnumerable<SyntaxNode> Find()
    {
        // Most packages have pools and locks of their own. Only the state rules apply to their code.
        if (trees.Any(tree => DecompiledFile.Find(tree) is not null))
        {
            return [];
        }

        var types = trees
            .SelectMany(tree => tree.GetRoot(cancellationToken).DescendantNodesAndSelf(MayContainType))
            .Select(FindDeclaredType)
            .OfType<INamedTypeSymbol>()
            .Distinct<INamedTypeSymbol>(SymbolEqualityComparer.Default);
        return types
            .SelectMany(type => FindStatefulMembers(type).Concat(FindChangedMemory(type)))
            .Concat(FindStatefulSingletons())
            .Where(location => location.IsInSource)
            .Select(location => location.SourceTree!.GetRoot(cancellationToken).FindNode(location.SourceSpan));
    }

    private static bool MayContainType(SyntaxNode node) =>
        node is CompilationUnitSyntax or BaseNamespaceDeclarationSyntax or TypeDeclarationSyntax;

    /// <summary>Returns true for a class of a library that may have state. The classes of the program are searched themselves.</summary>
    private static bool MayHaveState(ITypeSymbol? type)
    {
        if (
            type
            is not INamedTypeSymbol { TypeKind: TypeKind.Class or TypeKind.Error, DeclaringSyntaxReferences.IsEmpty: true } named
        )
        {
            return false;
        }

        if (named.Name == nameof(Lazy<>))
        {
            return named.TypeArguments.Any(MayHaveState);
        }

        var isPlatform = named.IsInNamespace("System") || named.IsInNamespace("Microsoft");
        var isMissingInterface = named is { TypeKind: TypeKind.Error, Name: ['I', >= 'A' and <= 'Z', ..] };
        return !isMissingInterface
            && (!isPlatform || StatefulNamespaces.Any(named.IsInNamespace))
            && !StatelessTypeSuffixes.Any(suffix => named.Name.EndsWith(suffix, StringComparison.Ordinal));
    }

    private INamedTypeSymbol? FindDeclaredType(SyntaxNode node) =>
        node switch
        {
            TypeDeclarationSyntax => GetDeclaredSymbol(node) as INamedTypeSymbol,
            CompilationUnitSyntax { Members: [GlobalStatementSyntax, ..] } => GetDeclaredSymbol(node)?.ContainingType,
            _ => null,
        };

    private ISymbol? GetDeclaredSymbol(SyntaxNode node) =>
        context.GetSemanticModel(node.SyntaxTree).GetDeclaredSymbol(node, cancellationToken);

    private IEnumerable<Location> FindStatefulMembers(INamedTypeSymbol type) =>
        from member in type.GetMembers()
        where member is IEventSymbol { IsAbstract: false } || (member is IFieldSymbol field && MayHaveState(field.Type))
        where member.IsStatic || ObjectLifetimes.Get(context).IsLongLived(type, cancellationToken)
        from location in member.Locations.Take(1)
        select location;

    private IEnumerable<Location> FindChangedMemory(INamedTypeSymbol type) =>
        from memory in new LongLivedMemoryFinder(type, context, cancellationToken).FindAll()
        where !memory.CanExpire && (MayHaveState(memory.Type) || (IsChanged(memory) && !IsReported(type, memory)))
        select memory.Location;

    /// <summary>Reported state is an obstacle, unless the user denies that.</summary>
    private bool IsReported(INamedTypeSymbol owner, LongLivedMemory memory) =>
        CriticalStateRule.FindEvidence(owner, memory, context, cancellationToken) is not null;

    /// <summary>Each instance can have its own cache, unless a refresh passes the old value on, as for a rotating token.</summary>
    private bool IsChanged(LongLivedMemory memory)
    {
        var writes = memory.Writes.Where(write => CodeTriggers.Find(write.Site) != CodeTrigger.Initialization).ToList();
        if (writes.Count == 0 || !memory.Reads.Any())
        {
            return false;
        }

        var usage = new MemoryUsage(memory, context, cancellationToken);
        return !(usage.IsReloaded || usage.IsRecomputed)
            || writes.Exists(write => memory.Reads.Any(read => IsPassedOnBefore(read.Site, write.Site)));
    }

    private static bool IsPassedOnBefore(IOperation read, IOperation write) =>
        read is IMemberReferenceOperation { Type.SpecialType: SpecialType.System_String }
        && read.Syntax.Span.End < write.Syntax.SpanStart
        && read.GetEnclosingFunction() == write.GetEnclosingFunction()
        && read.GetAncestors().OfType<IAwaitOperation>().Any();

    private IEnumerable<Location> FindStatefulSingletons() =>
        from tree in trees
        from name in ServiceRegistrations.SingletonMethods
        where FileWordFilter.Get(tree, cancellationToken).MayMention(name)
        from call in SyntaxNameIndex.Get(tree, cancellationToken).GetCalls(name)
        let registration = context.GetSemanticModel(tree).GetOperation(call, cancellationToken) as IInvocationOperation
        where MayHaveState(registration?.TargetMethod.TypeArguments.LastOrDefault())
        select call.GetLocation();
}

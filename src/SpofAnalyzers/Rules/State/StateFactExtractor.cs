using System.Collections.Concurrent;
using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>Applies <see cref="CriticalStateRule.FindEvidence"/> to the memory of a compilation. Results are cached per type.</summary>
internal static class StateFactExtractor
{
    /// <summary>Returns the state facts of the given files.</summary>
    public static IReadOnlyList<StateFact> Extract(
        FactContext context,
        IReadOnlyList<SyntaxTree> trees,
        CancellationToken cancellationToken
    )
    {
        if (!ShouldAnalyze(context))
        {
            return [];
        }

        var requestedTrees = new HashSet<SyntaxTree?>(trees);
        return
        [
            .. from type in GetTypes(context.Compilation.Assembly.GlobalNamespace)
            where type.DeclaringSyntaxReferences.Any(reference => requestedTrees.Contains(reference.SyntaxTree))
            from fact in ExtractFromType(type, context, cancellationToken)
            let location = fact.Memory.Location
            where requestedTrees.Contains(location.SourceTree)
            select fact,
        ];
    }

    /// <summary>
    /// Returns true if in-process state is analyzed for this compilation. Client applications are excluded, as are programs
    /// without a host, a service container or a web server. A library is included if a server project is known to use it.
    /// </summary>
    public static bool ShouldAnalyze(FactContext context)
    {
        var kind = context.Options.ApplicationKind;
        if (kind == ApplicationKind.Client)
        {
            return false;
        }

        if (kind == ApplicationKind.Tool)
        {
            return ExtensionsUsage.UsesHost(context.Compilation);
        }

        var isUsedByServer = kind == ApplicationKind.Server && context.Sources.ReferencingCompilations.Count > 0;
        return isUsedByServer
            || context.GetTypeByMetadataName("Microsoft.AspNetCore.Http.HttpContext") is not null
            || ExtensionsUsage.UsesContainer(context.Compilation);
    }

    /// <summary>Returns the state that one type declares or registers.</summary>
    public static IReadOnlyList<StateFact> ExtractFromType(
        INamedTypeSymbol type,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (type.TypeKind != TypeKind.Class)
        {
            return [];
        }

        var cache = context.GetOrCreate(_ => new ConcurrentDictionary<ISymbol, List<StateFact>>(SymbolEqualityComparer.Default));
        return cache.GetOrAdd(type, _ => FindFacts(type, context, cancellationToken));
    }

    private static List<StateFact> FindFacts(INamedTypeSymbol owner, FactContext context, CancellationToken cancellationToken)
    {
        var facts = new List<StateFact>();
        foreach (var memory in new LongLivedMemoryFinder(owner, context, cancellationToken).FindAll())
        {
            if (CriticalStateRule.FindEvidence(owner, memory, context, cancellationToken) is { } evidence)
            {
                var assemblies = memory.Member is { IsStatic: false }
                    ? ObjectLifetimes.Get(context).GetExternalRegisteringAssemblies(owner, cancellationToken)
                    : [];
                var writer = EntryPointNames.Find(evidence.Write, context, cancellationToken, isWrite: true).First();
                var reader = EntryPointNames
                    .Find(evidence.Read, context, cancellationToken)
                    .FirstOrDefault(name => name != writer);
                facts.Add(
                    new(owner, memory, evidence)
                    {
                        RegisteringAssemblies = assemblies,
                        IsAlternative =
                            memory.Member is { IsStatic: false }
                            && ObjectLifetimes.Get(context).IsAlternative(owner, cancellationToken),
                        Writer = writer,
                        Reader = reader ?? writer,
                    }
                );
            }
        }

        if (facts.Count > 0 && IsItemOfReportedStore(owner, context, cancellationToken))
        {
            facts.RemoveAll(fact => fact.Memory.Member is { IsStatic: false });
        }

        var ordered = facts
            .OrderByDescending(fact =>
                (fact.Evidence.IsCertain, fact.IsPendingWork, fact.Memory.Shape != StateShape.Scalar, fact.Evidence.Harm)
            )
            .ToList();
        return [.. ordered.Where((fact, index) => !ordered.Take(index).Any(earlier => IsPartOf(earlier, fact)))];
    }

    /// <summary>Returns true if the objects of a type are kept in a collection that has a finding of its own.</summary>
    private static bool IsItemOfReportedStore(INamedTypeSymbol type, FactContext context, CancellationToken cancellationToken)
    {
        var lifetimes = ObjectLifetimes.Get(context);
        return !lifetimes.IsLongLived(type, cancellationToken)
            && lifetimes.FindHoldingCollection(type, cancellationToken) is { ContainingType: var holder } items
            && lifetimes.FindHoldingCollection(holder, cancellationToken) is null
            && ExtractFromType(holder, context, cancellationToken)
                .Any(fact => fact.Memory.Member?.Name == (items.AssociatedSymbol ?? items).Name);
    }

    /// <summary>Returns true for an index, count or flag that must move with a store, and so is not reported separately.</summary>
    private static bool IsPartOf(StateFact store, StateFact other) =>
        (other.Memory is { Shape: StateShape.Scalar, Member: not null } && other.Evidence.Harm <= store.Evidence.Harm)
        || (
            other.Memory.CanExpire == store.Memory.CanExpire
            && other.Evidence.Write.GetEnclosingFunction() == store.Evidence.Write.GetEnclosingFunction()
        );

    private static IEnumerable<INamedTypeSymbol> GetTypes(INamespaceOrTypeSymbol container)
    {
        var types = container.GetTypeMembers();
        var namespaces = (container as INamespaceSymbol)?.GetNamespaceMembers() ?? [];
        return types.Concat(types.Concat<INamespaceOrTypeSymbol>(namespaces).SelectMany(GetTypes));
    }
}

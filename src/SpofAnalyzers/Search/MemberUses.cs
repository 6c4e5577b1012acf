using System.Collections.Concurrent;

namespace SpofAnalyzers.Search;

/// <summary>Finds the operations that use a member, in all related compilations. Results are cached. The class is thread-safe.</summary>
internal sealed class MemberUses
{
    private readonly FactContext _context;
    private readonly ConcurrentDictionary<ISymbol, IReadOnlyList<IOperation>> _uses = new(
        CrossCompilationSymbolComparer.Instance!
    );

    private MemberUses(FactContext context) => _context = context;

    public static MemberUses Get(FactContext context) => context.GetOrCreate(c => new MemberUses(c));

    /// <summary>
    /// Returns the calls and method groups of a method, or the references to a field, property, accessor or parameter. Uses of the
    /// members that it overrides or implements are included, and so are calls that do not bind but have it as a candidate.
    /// </summary>
    public IReadOnlyList<IOperation> Find(ISymbol member, CancellationToken cancellationToken) =>
        _uses.GetOrAdd(member.OriginalDefinition, definition => [.. Search(definition, cancellationToken)]);

    /// <summary>Returns the names in source that may refer to a member, without binding them.</summary>
    /// <remarks>The conditions of <see cref="CodeAccessLog.RunCandidateSearch"/> apply.</remarks>
    public IEnumerable<SimpleNameSyntax> FindMentions(ISymbol member, CancellationToken cancellationToken) =>
        from tree in FindFiles(member, cancellationToken)
        from name in IdentifierSearch.FindCandidates(member.Name, tree, cancellationToken)
        where !SyntaxNameIndex.IsInNameOf(name)
        select name;

    private IEnumerable<IOperation> Search(ISymbol member, CancellationToken cancellationToken)
    {
        if (member is IMethodSymbol { AssociatedSymbol: IPropertySymbol property } accessor)
        {
            return Find(property, cancellationToken)
                .Where(use => Callees.GetTargets(use).Any(target => target.MethodKind == accessor.MethodKind));
        }

        // Most calls of a framework interface, such as ICollection<T>, go to the framework's own implementations.
        var targets = Callers.GetDispatchTargets(member).Where(target => !target.ContainingType.IsInNamespace("System")).ToList();
        return from name in targets.SelectMany(target => FindMentions(target, cancellationToken)).Distinct()
            where Callers.Get(_context).RefersTo(name, targets, cancellationToken)
            let call = member is IMethodSymbol ? SyntaxNameIndex.GetInvocation(name) : null
            let use = SourceOperations
                .Get(_context)
                .GetOperation(CodeAccessLog.MarkAsRead(call ?? SyntaxNameIndex.GetMemberAccessOrSelf(name)), cancellationToken)
            where use is not null && MayReach(use, member)
            select use;
    }

    private static bool MayReach(IOperation use, ISymbol member) =>
        use is not IInvocationOperation call
        || CrossCompilationSymbolComparer.Instance.Equals(call.TargetMethod.GetDefinition(), member)
        || (member is IMethodSymbol method && Callers.MayDispatchTo(call, method));

    /// <summary>Returns the files to search. If the name is common, these are only the files that also name the type.</summary>
    private IEnumerable<SyntaxTree> FindFiles(ISymbol member, CancellationToken cancellationToken)
    {
        if (member.ContainingType is not { } type)
        {
            return [];
        }

        if (member.DeclaredAccessibility is Accessibility.Private or Accessibility.NotApplicable)
        {
            return type
                .DeclaringSyntaxReferences.Select(r => r.SyntaxTree)
                .Distinct()
                .Where(tree => _context.Sources.FindContainingCompilation(tree) is not null);
        }

        var files = _context
            .Sources.GetCompilationsThatCanReference(member)
            .SelectMany(c => FileWordFilter.FindFiles(c, member.Name, cancellationToken))
            .ToList();
        var isCommonName = files.Count > FlowLimits.MaxCandidates && member is not IMethodSymbol { IsExtensionMethod: true };
        return isCommonName ? files.Where(tree => FileWordFilter.Get(tree, cancellationToken).MayMention(type.Name)) : files;
    }
}

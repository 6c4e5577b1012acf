namespace SpofAnalyzers.State;

/// <summary>
/// Groups the memory cache calls of a program by the entries that they access. One cache can hold both copies and state, which
/// differ in the constant part of their keys.
/// </summary>
internal sealed class MemoryCacheEntries
{
    private static readonly string[] MethodNames =
    [
        "Set",
        "CreateEntry",
        "GetOrCreate",
        "GetOrCreateAsync",
        "Get",
        "TryGetValue",
        "Remove",
    ];

    private static readonly char[] KeySeparators = [':', '-', '_', '.', '/', '|', ' '];

    private readonly List<CacheCall> _calls;
    private readonly ILookup<ISymbol?, CacheCall> _writesByType;

    private MemoryCacheEntries(FactContext context, CancellationToken cancellationToken)
    {
        var directCalls =
            from compilation in context.Sources.AllCompilations
            from tree in compilation.SyntaxTrees
            where MayBeUsedIn(tree, cancellationToken)
            from syntax in MethodNames.SelectMany(SyntaxNameIndex.Get(tree, cancellationToken).GetCalls)
            where syntax.ArgumentList.Arguments.Count > 0
            let call = SourceOperations.Get(context).GetOperation(syntax, cancellationToken) as IInvocationOperation
            where call is not null && IsCacheMethod(call.TargetMethod) && call.Arguments.FindArgument("key") is not null
            group MemoryAccess.CreateForCall(call) by call.Syntax.FirstAncestorOrSelf<TypeDeclarationSyntax>();
        _calls =
        [
            .. from accesses in directCalls
            from access in FindWrapperCalls(accesses, context, cancellationToken) ?? accesses
            let call = (IInvocationOperation)access.Site
            select new CacheCall(
                call,
                access,
                FindKeyConstant(access.Key!, context, cancellationToken),
                FindPrivateCache(call, context, cancellationToken)
            ),
        ];
        _writesByType = _calls
            .Where(call => call.Access.IsWrite)
            .ToLookup(call => (ISymbol?)call.Call.GetEnclosingSymbol()?.ContainingType, SymbolEqualityComparer.Default);
    }

    public static MemoryCacheEntries Get(FactContext context, CancellationToken cancellationToken) =>
        context.GetOrCreate(c => new MemoryCacheEntries(c, cancellationToken));

    private static bool MayBeUsedIn(SyntaxTree tree, CancellationToken cancellationToken)
    {
        var words = FileWordFilter.Get(tree, cancellationToken);
        return words.MayMention("IMemoryCache") || words.MayMention("MemoryCache") || words.MayMention("Caching");
    }

    public static bool IsCacheMethod(IMethodSymbol method) =>
        method.ContainingType.IsInNamespace("Microsoft.Extensions.Caching.Memory")
        || method.ContainingType.IsInNamespace("System.Runtime.Caching");

    /// <summary>Returns the groups of entries whose first write is in a type.</summary>
    public IEnumerable<LongLivedMemory> FindWrittenBy(INamedTypeSymbol type) =>
        _writesByType[type].Select(FindByFirstWrite).OfType<LongLivedMemory>();

    /// <summary>Returns the calls of a class that only wraps the cache in generic methods, or null for any other class.</summary>
    private static IEnumerable<MemoryAccess>? FindWrapperCalls(
        IEnumerable<MemoryAccess> accesses,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var calls = new List<MemoryAccess>();
        foreach (
            var function in accesses
                .Where(access => access.Kind != ContainerOperation.Remove)
                .GroupBy(access => access.Site.GetRootOperation())
        )
        {
            if (
                function.First().Key!.UnwrapConversions()
                is not IParameterReferenceOperation
                {
                    Parameter: { ContainingSymbol: IMethodSymbol { IsGenericMethod: true } method } key
                }
            )
            {
                return null;
            }

            var kind = function.Select(access => access.Kind).Distinct().ToList() is [var only]
                ? only
                : ContainerOperation.GetOrAdd;
            foreach (var use in MemberUses.Get(context).Find(method, cancellationToken))
            {
                // Another implementation of the wrapper's interface may use a shared store.
                if (
                    use is not IInvocationOperation call
                    || Callees.Get(context).FindBody(call.TargetMethod, cancellationToken) is null
                    || Callers.GetArgument(call, key) is not { } keyValue
                )
                {
                    return null;
                }

                var values = call.Arguments.Where(a =>
                    a.Parameter?.OriginalDefinition.Type.TypeKind is TypeKind.TypeParameter or TypeKind.Delegate
                );
                calls.Add(new(call, kind, keyValue, [.. values.Select(argument => argument.Value)]));
            }
        }

        return calls.Concat(accesses.SelectMany(access => FindWrappedRemovals(access, context, cancellationToken)));
    }

    private static IEnumerable<MemoryAccess> FindWrappedRemovals(
        MemoryAccess access,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (access.Kind != ContainerOperation.Remove || access.Key!.UnwrapConversions() is not IParameterReferenceOperation key)
        {
            return [];
        }

        return from call in MemberUses
                .Get(context)
                .Find(key.Parameter.ContainingSymbol, cancellationToken)
                .OfType<IInvocationOperation>()
            let keyValue = Callers.GetArgument(call, key.Parameter)
            where keyValue is not null
            select new MemoryAccess(call, ContainerOperation.Remove, keyValue, []);
    }

    private LongLivedMemory? FindByFirstWrite(CacheCall first)
    {
        var related = _calls.FindAll(first.MayAccessSameEntries);
        if (
            related.Find(call => call.Access.IsWrite) != first
            || first.Call.GetReceiver()?.UnwrapConversions() is not { Type: { } type } cache
        )
        {
            return null;
        }

        var member = (cache as IMemberReferenceOperation)?.Member;
        var key = first.KeyConstant is { } text ? $"[{RouteNames.Redact("/" + text).Substring(1).Trim(KeySeparators)}]" : "";
        var name = (member?.Name ?? type.Name) + key;
        return new(name, type, first.Call.GetNameLocation(), [.. related.Select(call => call.Access)])
        {
            Shape = StateShape.Map,
            ElementType = first.EntryType ?? first.Access.Values.FirstOrDefault()?.UnwrapConversions().Type ?? type,
            Member = member,
            CanExpire = true,
        };
    }

    /// <summary>Returns the expression that creates the cache, or null for the cache of the service container.</summary>
    private static SyntaxNode? FindPrivateCache(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        call.GetReceiver() is { } cache
            ? ValueFlow.GetSources(cache, context, cancellationToken).OfType<IObjectCreationOperation>().FirstOrDefault()?.Syntax
            : null;

    /// <summary>Returns the first constant text that a key is built from, or null if there is none.</summary>
    private static string? FindKeyConstant(IOperation key, FactContext context, CancellationToken cancellationToken)
    {
        var parts = new FlowSearch<IOperation>([key], GetParts);
        return parts
            .GetNodes()
            .Select(part => part.ConstantValue.Value)
            .OfType<string>()
            .FirstOrDefault(text => text.Any(char.IsLetter));

        IEnumerable<IOperation> GetParts(IOperation part) =>
            part switch
            {
                IConversionOperation
                or IBinaryOperation
                or IInterpolatedStringOperation
                or IInterpolatedStringTextOperation
                or ITupleOperation => part.ChildOperations,
                IInterpolationOperation hole => [hole.Expression],
                IInvocationOperation
                {
                    TargetMethod: { IsStatic: true, ContainingType.SpecialType: SpecialType.System_String }
                } call => call.Arguments.Select(a => a.Value),
                _ => ValueFlow.GetOnlySource(part, context, cancellationToken) is { } source ? [source] : [],
            };
    }

    private sealed record CacheCall(IInvocationOperation Call, MemoryAccess Access, string? KeyConstant, SyntaxNode? PrivateCache)
    {
        public ITypeSymbol? EntryType => Call.TargetMethod.TypeArguments.FirstOrDefault();

        public bool MayAccessSameEntries(CacheCall other)
        {
            if (PrivateCache != other.PrivateCache)
            {
                return false;
            }

            if (KeyConstant is not null && other.KeyConstant is not null)
            {
                return KeyConstant == other.KeyConstant;
            }

            var isInSameType = Call.GetContainingTypeName() == other.Call.GetContainingTypeName();
            var hasSameEntryType =
                EntryType is not null && CrossCompilationSymbolComparer.Instance.Equals(EntryType, other.EntryType);
            return KeyConstant == other.KeyConstant
                ? PrivateCache is not null || isInSameType || hasSameEntryType
                : isInSameType && hasSameEntryType;
        }
    }
}

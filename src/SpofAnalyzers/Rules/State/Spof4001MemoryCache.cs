using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>
/// Reports SPOF4001 for request data that is stored only in an <c>IMemoryCache</c>. Most cache entries are copies that can be
/// reloaded, so any evidence that the data also has another source suppresses the finding.
/// </summary>
internal sealed class Spof4001MemoryCache() : OperationRule(Spof4001.Rule)
{
    private const string MemoryCacheInterfaceName = "IMemoryCache";

    public override IReadOnlyList<string> CalledMethodNames => ["Set"];

    public override bool MayApplyToNode(SyntaxNode node, FactContext context, CancellationToken cancellationToken)
    {
        var fileWords = FileWordFilter.Get(node.SyntaxTree, cancellationToken);
        return fileWords.MayMention(MemoryCacheInterfaceName) || fileWords.MayMention("MemoryCache");
    }

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (operation is not IInvocationOperation call || !IsMemoryCacheSet(call))
        {
            return null;
        }

        var isUnrecoverable = IsUnrecoverableEntry(call, context, cancellationToken);
        var tier = isUnrecoverable ? StateTier.A : StateTier.B;
        if (tier > context.Options.MinReportedStateTier)
        {
            return null;
        }

        var storedValue = isUnrecoverable
            ? call.Arguments.FindArgument("value")?.UnwrapConversionsAndAwaits()
            : GetCachedParameter(call);
        if (storedValue is not { Type: { } type })
        {
            return null;
        }

        var itemType = StateIndex.GetOrCreate(context).DomainTypes.FindDomainType(type) ?? (isUnrecoverable ? type : null);
        if (itemType is null || context.Options.IgnoredStateTypes.Contains(itemType.Name))
        {
            return null;
        }

        if (!isUnrecoverable && !CodePhase.RunsWhileServing(operation, context))
        {
            return null;
        }

        if (
            DevelopmentOnlyCode.IsDevelopmentOnly(operation)
            || WriteThroughDetector.ContainsPersistenceCall(Callbacks.GetEnclosingExecutionUnit(operation))
        )
        {
            return null;
        }

        if (!isUnrecoverable && HasOtherSource(type, context, cancellationToken))
        {
            return null;
        }

        var severity = isUnrecoverable ? DiagnosticSeverity.Warning : DiagnosticSeverity.Info;
        var cache = call.GetReceiver();
        var cacheName = cache?.Syntax.ToString() ?? "cache";
        var cacheField = (cache?.UnwrapConversionsAndAwaits() as IFieldReferenceOperation)?.Field;
        return CreateFinding(call.GetNameLocation(), Spof4001.FixText, cacheName, itemType.Name) with
        {
            Severity = severity,
            AdditionalLocations = cacheField?.Locations ?? ImmutableArray<Location>.Empty,
            MultiReplicaImpact = isUnrecoverable ? (Spof4001.MultiReplicaConsequenceText, null) : null,
            Properties = ImmutableDictionary<string, string?>
                .Empty.Add("dependencyKind", "inProcessState")
                .Add("stateShape", "map")
                .Add("stateTier", tier.ToString()),
        };
    }

    private static bool IsMemoryCacheSet(IInvocationOperation call) =>
        call.TargetMethod is { Name: "Set", ContainingType: { Name: "CacheExtensions" } type } && type.IsInNamespace("Microsoft");

    /// <summary>
    /// Returns true if the entry cannot be reloaded from another source: its key is random, its value is a random code, or it is
    /// removed when it is read.
    /// </summary>
    private static bool IsUnrecoverableEntry(IInvocationOperation call, FactContext context, CancellationToken cancellationToken)
    {
        var key = call.Arguments.FindArgument("key");
        var value = call.Arguments.FindArgument("value")?.UnwrapConversionsAndAwaits();
        if (GetLocalInitializerOperations(key).Any(GeneratesRandomValue))
        {
            return true;
        }

        if (
            key?.UnwrapConversionsAndAwaits() is not { ConstantValue.HasValue: false }
            || ReadsFromCache(Callbacks.GetEnclosingExecutionUnit(call))
        )
        {
            return false;
        }

        var isRandomCode =
            value?.Type is { SpecialType: SpecialType.System_String or SpecialType.System_Int32 }
            && GetLocalInitializerOperations(value).Concat(value.DescendantsAndSelf()).Any(GeneratesRandomValue);
        return isRandomCode || IsRemovedWhenRead(call, context, cancellationToken);

        IEnumerable<IOperation> GetLocalInitializerOperations(IOperation? expression) =>
            expression
                .DescendantsAndSelf()
                .OfType<ILocalReferenceOperation>()
                .SelectMany(local =>
                    SourceOperations.Get(context).GetInitializer(local.Local, cancellationToken).DescendantsAndSelf()
                );
    }

    private static bool GeneratesRandomValue(IOperation operation) =>
        operation is IInvocationOperation { TargetMethod: var method }
        && (method.Name == "NewGuid" || method.ContainingType.Name.StartsWith("Random", StringComparison.Ordinal));

    /// <summary>
    /// Returns true if other code in the same class reads and removes an entry without adding one. A removal without a read is
    /// ordinary cache invalidation.
    /// </summary>
    private static bool IsRemovedWhenRead(IInvocationOperation call, FactContext context, CancellationToken cancellationToken)
    {
        var removals = CallSearch
            .FindCallsByName("Remove", context, cancellationToken)
            .Where(removal => IsCacheCall(removal, "Remove") && AreInSameType(removal.Syntax, call.Syntax));
        return removals.Select(Callbacks.GetEnclosingExecutionUnit).Any(ReadsCacheWithoutStoring);
    }

    private static bool AreInSameType(SyntaxNode first, SyntaxNode second) =>
        first.SyntaxTree == second.SyntaxTree
        && first.FirstAncestorOrSelf<TypeDeclarationSyntax>() == second.FirstAncestorOrSelf<TypeDeclarationSyntax>();

    private static bool ReadsCacheWithoutStoring(IOperation scope) =>
        ReadsFromCache(scope)
        && !WriteThroughDetector.ContainsPersistenceCall(scope)
        && !scope.Descendants().Any(o => IsCacheCall(o, "Set"));

    private static bool ReadsFromCache(IOperation scope) =>
        scope.Descendants().Any(o => IsCacheCall(o, "TryGetValue") || IsCacheCall(o, "Get"));

    private static bool IsCacheCall(IOperation operation, string methodName) =>
        operation
            is IInvocationOperation
            {
                TargetMethod: { ContainingType.Name: MemoryCacheInterfaceName or "CacheExtensions" } called
            }
        && called.Name == methodName;

    /// <summary>Returns the cached value if it is a parameter of the enclosing code; otherwise, null.</summary>
    private static IParameterReferenceOperation? GetCachedParameter(IInvocationOperation call) =>
        call.Arguments.FindArgument("value")?.UnwrapConversionsAndAwaits() as IParameterReferenceOperation;

    /// <summary>
    /// Returns true if cached values of the type can also come from somewhere other than a request: a <c>GetOrCreate</c> factory
    /// creates them, or another <c>Set</c> call stores one that is not a parameter.
    /// </summary>
    private static bool HasOtherSource(ITypeSymbol type, FactContext context, CancellationToken cancellationToken) =>
        new[] { "GetOrCreate", "GetOrCreateAsync" }
            .SelectMany(n => CallSearch.FindCallsByName(n, context, cancellationToken))
            .Any(c => HasEntryType(c, type))
        || CallSearch
            .FindCallsByName("Set", context, cancellationToken)
            .Any(c => IsMemoryCacheSet(c) && HasEntryType(c, type) && GetCachedParameter(c) is null);

    private static bool HasEntryType(IInvocationOperation call, ITypeSymbol type) =>
        call.TargetMethod.TypeArguments is [var entry] && SymbolEqualityComparer.Default.Equals(entry, type);
}

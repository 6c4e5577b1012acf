using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>
/// Reports SPOF4001 for request data that is stored only in an <c>IMemoryCache</c>. Other entries are copies that can be
/// reloaded, so any evidence of another source suppresses the finding.
/// </summary>
internal sealed class Spof4001MemoryCache() : OperationRule(Spof4001.Rule)
{
    private const string Cache = "IMemoryCache";

    public override IReadOnlyList<string> Calls => ["Set"];

    public override bool MayConcern(SyntaxNode node, FactContext context, CancellationToken cancellationToken) =>
        TreeSummary.SummaryOfFile(node.SyntaxTree, cancellationToken) is var summary
        && (summary.MayMention(Cache) || summary.MayMention("MemoryCache"));

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (operation is not IInvocationOperation call || !IsCache(call) || context.Options.StateMinTier == StateTier.A)
        {
            return null;
        }

        var isUnrecoverable = IsHandedOver(call, context, cancellationToken);
        var storedValue = isUnrecoverable ? call.Arguments.Argument("value")?.Core() : Brought(call);
        if (storedValue is not { Type: { } type })
        {
            return null;
        }

        var item = StateIndex.StateInCompilation(context).Content.Find(type) ?? (isUnrecoverable ? type : null);
        if (
            item is null
            || context.Options.StateTypesIgnored.Contains(item.Name)
            || !(isUnrecoverable || CodePhase.IsServing(operation, context))
            || DevelopmentOnly.Covers(operation)
            || WriteThrough.IsIn(Callbacks.GetScope(operation))
            || (!isUnrecoverable && HasOtherSource(type, context, cancellationToken))
        )
        {
            return null;
        }

        var severity = isUnrecoverable ? DiagnosticSeverity.Warning : DiagnosticSeverity.Info;
        return Finding(call.NameLocation(), Spof4001.Fix, call.Receiver()?.Syntax.ToString() ?? "cache", item.Name) with
        {
            Severity = severity,
            AdditionalLocations = (call.Receiver()?.Core() as IFieldReferenceOperation)?.Field.Locations
                ?? ImmutableArray<Location>.Empty,
            Replicated = isUnrecoverable ? (Spof4001.Consequence, null) : null,
            Properties = ImmutableDictionary<string, string?>
                .Empty.Add("dependencyKind", "inProcessState")
                .Add("stateShape", "map")
                .Add("stateTier", "B"),
        };
    }

    private static bool IsCache(IInvocationOperation call) =>
        call.TargetMethod is { Name: "Set", ContainingType: { Name: "CacheExtensions" } type } && type.IsInNamespace("Microsoft");

    /// <summary>
    /// Returns true if the entry cannot be reloaded from another source: its key is random, its value is a random code, or it is
    /// removed when it is read.
    /// </summary>
    private static bool IsHandedOver(IInvocationOperation call, FactContext context, CancellationToken cancellationToken)
    {
        var (key, value) = (call.Arguments.Argument("key"), call.Arguments.Argument("value")?.Core());
        if (MakingOf(key).Any(IsDrawn))
        {
            return true;
        }

        if (key?.Core() is not { ConstantValue.HasValue: false } || Reads(Callbacks.GetScope(call)))
        {
            return false;
        }

        var isRandomCode =
            value?.Type is { SpecialType: SpecialType.System_String or SpecialType.System_Int32 }
            && MakingOf(value).Concat(value.DescendantsAndSelf()).Any(IsDrawn);
        return isRandomCode || IsTakenOut(call, context, cancellationToken);

        IEnumerable<IOperation> MakingOf(IOperation? used) =>
            used.DescendantsAndSelf()
                .OfType<ILocalReferenceOperation>()
                .SelectMany(local =>
                    SourceBodies.BodiesInCompilation(context).Initializer(local.Local, cancellationToken).DescendantsAndSelf()
                );
    }

    private static bool IsDrawn(IOperation made) =>
        made is IInvocationOperation { TargetMethod: var method }
        && (method.Name == "NewGuid" || method.ContainingType.Name.StartsWith("Random", StringComparison.Ordinal));

    /// <summary>
    /// Returns true if other code in the same class reads and removes an entry without adding one. A removal without a read is
    /// ordinary cache invalidation.
    /// </summary>
    private static bool IsTakenOut(IInvocationOperation call, FactContext context, CancellationToken cancellationToken) =>
        CallSearch
            .CallsByName("Remove", context, cancellationToken)
            .Where(removal =>
                IsOn(removal, "Remove")
                && removal.Syntax.SyntaxTree == call.Syntax.SyntaxTree
                && removal.Syntax.FirstAncestorOrSelf<TypeDeclarationSyntax>()
                    == call.Syntax.FirstAncestorOrSelf<TypeDeclarationSyntax>()
            )
            .Select(Callbacks.GetScope)
            .Any(scope => Reads(scope) && !WriteThrough.IsIn(scope) && !scope.Descendants().Any(o => IsOn(o, "Set")));

    private static bool Reads(IOperation scope) => scope.Descendants().Any(o => IsOn(o, "TryGetValue") || IsOn(o, "Get"));

    private static bool IsOn(IOperation operation, string method) =>
        operation is IInvocationOperation { TargetMethod: { ContainingType.Name: Cache or "CacheExtensions" } called }
        && called.Name == method;

    /// <summary>Returns the cached value if it is a parameter of the enclosing code; otherwise, null.</summary>
    private static IParameterReferenceOperation? Brought(IInvocationOperation call) =>
        call.Arguments.Argument("value")?.Core() as IParameterReferenceOperation;

    /// <summary>
    /// Returns true if a cache factory creates entries of the type, or other code caches a non-parameter value of it.
    /// </summary>
    private static bool HasOtherSource(ITypeSymbol type, FactContext context, CancellationToken cancellationToken) =>
        new[] { "GetOrCreate", "GetOrCreateAsync" }
            .SelectMany(n => CallSearch.CallsByName(n, context, cancellationToken))
            .Any(c => IsOf(c, type))
        || CallSearch.CallsByName("Set", context, cancellationToken).Any(c => IsCache(c) && IsOf(c, type) && Brought(c) is null);

    private static bool IsOf(IInvocationOperation call, ITypeSymbol type) =>
        call.TargetMethod.TypeArguments is [var entry] && SymbolEqualityComparer.Default.Equals(entry, type);
}

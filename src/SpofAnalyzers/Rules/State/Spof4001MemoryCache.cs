using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF4001 for <c>IMemoryCache</c>: what a request brings and nothing else keeps. Any other entry is a copy that can be read again, so that one sign of
/// another source silences it.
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
        if (
            operation is not IInvocationOperation call
            || !IsCache(call)
            || context.Options.StateMinTier == StateTier.A
            || (
                IsHandedOver(call, context, cancellationToken) is var isHandedOver && isHandedOver
                    ? call.Arguments.Argument("value")?.Core()
                    : Brought(call)
            )
                is not { Type: { } type }
            || (StateIndex.StateInCompilation(context).Content.Find(type) ?? (isHandedOver ? type : null)) is not { } item
            || context.Options.StateTypesIgnored.Contains(item.Name)
            || !(isHandedOver || CodePhase.IsServing(operation, context))
            || DevelopmentOnly.Covers(operation)
            || WriteThrough.IsIn(Callbacks.GetScope(operation))
            || (!isHandedOver && HasOtherSource(type, context, cancellationToken))
        )
        {
            return null;
        }

        return Finding(call.NameLocation(), Spof4001.Fix, call.Receiver()?.Syntax.ToString() ?? "cache", item.Name) with
        {
            Severity = isHandedOver ? DiagnosticSeverity.Warning : DiagnosticSeverity.Info,
            AdditionalLocations = (call.Receiver()?.Core() as IFieldReferenceOperation)?.Field.Locations
                ?? ImmutableArray<Location>.Empty,
            Replicated = isHandedOver ? (Spof4001.Consequence, null) : null,
            Properties = ImmutableDictionary<string, string?>
                .Empty.Add("dependencyKind", "inProcessState")
                .Add("stateShape", "map")
                .Add("stateTier", "B"),
        };
    }

    private static bool IsCache(IInvocationOperation call) =>
        call.TargetMethod is { Name: "Set", ContainingType: { Name: "CacheExtensions" } type } && type.IsInNamespace("Microsoft");

    /// <summary>What lies under a key that was just drawn can be read again from nowhere, nor can a code that was drawn for a key, or what is good for one reading.</summary>
    private static bool IsHandedOver(IInvocationOperation call, FactContext context, CancellationToken cancellationToken)
    {
        var (key, value) = (call.Arguments.Argument("key"), call.Arguments.Argument("value")?.Core());
        return MakingOf(key).Any(IsDrawn)
            || (
                key?.Core() is { ConstantValue.HasValue: false }
                && !Reads(Callbacks.GetScope(call))
                && (
                    (
                        value?.Type is { SpecialType: SpecialType.System_String or SpecialType.System_Int32 }
                        && MakingOf(value).Concat(value.DescendantsAndSelf()).Any(IsDrawn)
                    ) || IsTakenOut(call, context, cancellationToken)
                )
            );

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

    /// <summary>True where other code of the same class reads an entry and removes it, and puts none in. Who only removes one takes a copy for stale.</summary>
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

    /// <summary>The value, where it is a parameter of the code that answers.</summary>
    private static IParameterReferenceOperation? Brought(IInvocationOperation call) =>
        call.Arguments.Argument("value")?.Core() as IParameterReferenceOperation;

    /// <summary>True when a factory makes such entries, or another place puts in what it got elsewhere.</summary>
    private static bool HasOtherSource(ITypeSymbol type, FactContext context, CancellationToken cancellationToken) =>
        new[] { "GetOrCreate", "GetOrCreateAsync" }
            .SelectMany(n => CallSearch.CallsByName(n, context, cancellationToken))
            .Any(c => IsOf(c, type))
        || CallSearch.CallsByName("Set", context, cancellationToken).Any(c => IsCache(c) && IsOf(c, type) && Brought(c) is null);

    private static bool IsOf(IInvocationOperation call, ITypeSymbol type) =>
        call.TargetMethod.TypeArguments is [var entry] && SymbolEqualityComparer.Default.Equals(entry, type);
}

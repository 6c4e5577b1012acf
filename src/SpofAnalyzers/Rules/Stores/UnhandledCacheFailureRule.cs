using SpofAnalyzers.Clients;
using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF2018: Reports cache-aside code that does not handle a cache failure. When the cache is unavailable, the code throws before
/// it reads the underlying data source.
/// </summary>
internal sealed class UnhandledCacheFailureRule() : OperationRule(Rule)
{
    private const string FixText =
        "Treat a cache failure as a miss. Do so for both reads and writes, or use HybridCache (package Microsoft.Extensions.Caching.Hybrid), whose local copies can be stale on other replicas.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.UnhandledCacheFailure,
        DiagnosticSeverity.Warning,
        "Cache failure is not treated as a cache miss",
        "A failure of '{0}' is not handled.\nA cache outage fails the request, although '{1}' has the data.\nCatch the exception and treat it as a cache miss.",
        "A cache in front of a data store is an additional single point of failure unless its failures are treated as cache misses."
    );

    private static readonly string[] CacheInterfaceNames = [DistributedCaches.InterfaceName, "IDatabase", "IDatabaseAsync"];
    private static readonly string[] CacheWriteVerbs = ["Set", "StringSet", "HashSet"];

    public override RuleTraits Traits { get; } =
        new(RuleSubject.Client, RequiredUse.None, "no fallback", "treat errors as a miss");

    public override IReadOnlyList<string> TriggerAssemblies =>
        ["StackExchange.Redis", "Microsoft.Extensions.Caching.StackExchangeRedis", "Microsoft.Extensions.Caching.SqlServer"];

    public override IReadOnlyList<string> CalledMethodNames =>
        [
            "Get",
            "GetAsync",
            "GetString",
            "GetStringAsync",
            "StringGet",
            "StringGetAsync",
            "HashGet",
            "HashGetAsync",
            "HashGetAll",
            "HashGetAllAsync",
        ];

    public override bool MayApplyToNode(SyntaxNode node, FactContext context, CancellationToken cancellationToken) =>
        DeclaredReceivers.Get(context).MayHaveType(node, CacheInterfaceNames, cancellationToken)
        && context
            .GetOrCreate(c => FindCacheNames(c, cancellationToken))
            .Names.Any(FileWordFilter.Get(node.SyntaxTree, cancellationToken).MayMention);

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            operation is not IInvocationOperation { TargetMethod.DeclaringSyntaxReferences.IsEmpty: true } cacheRead
            || !IsCacheCall(cacheRead)
            || HasCatchThatSwallowsFailure(cacheRead, context)
        )
        {
            return null;
        }

        var aside = FlowSearch
            .CreateAcrossMethods([cacheRead], read => FindCallsOfWrapper(read, context, cancellationToken))
            .GetNodes()
            .Select(read => FindCacheAside(read, context, cancellationToken))
            .FirstOrDefault(found => found is not null && !IsFailureHandled(found.Read, cacheRead, context, cancellationToken));
        if (
            aside is not var (read, dataSourceCall, cacheWrite)
            || (read != cacheRead && IsFailureHandled(cacheRead, cacheRead, context, cancellationToken))
            || DevelopmentOnlyCode.IsDevelopmentOnly(cacheRead)
        )
        {
            return null;
        }

        var sourceName = SyntaxNameIndex.GetSimpleName((InvocationExpressionSyntax)dataSourceCall.Syntax)
            ?? dataSourceCall.TargetMethod.Name;
        var registrations = DistributedCaches
            .FindRegistrations(context, cancellationToken)
            .Select(call => call.GetNameLocation());
        return CreateFinding(cacheRead.GetNameLocation(), FixText, cacheRead.TargetMethod.Name, sourceName)
            .WithAdditionalLocations([dataSourceCall.GetNameLocation(), cacheWrite.GetNameLocation(), .. registrations])
            .WithProperty(FindingKeys.DependencyKind, "cache");
    }

    /// <summary>Returns the calls of the method around a read, if that method returns a value and has no other source for it.</summary>
    private static IEnumerable<IInvocationOperation> FindCallsOfWrapper(
        IInvocationOperation read,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        read.GetEnclosingSymbol() is IMethodSymbol { MethodKind: MethodKind.Ordinary, ReturnsVoid: false } wrapper
        && !GetLaterCalls(read).Exists(IsDataSourceCall)
            ? MemberUses.Get(context).Find(wrapper, cancellationToken).OfType<IInvocationOperation>()
            : [];

    private static CacheAside? FindCacheAside(IInvocationOperation read, FactContext context, CancellationToken cancellationToken)
    {
        var laterCalls = GetLaterCalls(read);
        if (laterCalls.Find(call => GetCacheCalls(call).Any(IsCacheWrite)) is not { } write)
        {
            return null;
        }

        var source = laterCalls.Find(call =>
            call.Syntax.SpanStart < write.Syntax.Span.End
            && IsDataSourceCall(call)
            && !GetCacheCalls(call).Any()
            && RunsOnlyOnCacheMiss(call, read, read.GetEnclosingFunction())
        );
        return source is null ? null : new(read, source, write);

        // The wrapper of the write is in the class of that of the read, or in the class of the read itself.
        IEnumerable<IInvocationOperation> GetCacheCalls(IInvocationOperation call)
        {
            var method = call.TargetMethod;
            var owner = IsCacheCall(read) ? read.GetEnclosingSymbol()?.ContainingType : read.TargetMethod.ContainingType;
            if (!SymbolEqualityComparer.Default.Equals(method.ContainingType.OriginalDefinition, owner?.OriginalDefinition))
            {
                return IsCacheCall(call) ? [call] : [];
            }

            var callees = Callees.Get(context);
            var bodies = callees
                .FindOverrides(method, cancellationToken)
                .Append(method)
                .Select(target => SourceOperations.Get(context).GetMethodBody(target, cancellationToken));
            return callees
                .Search(bodies.OfType<IOperation>(), GetCallsInSameType, cancellationToken)
                .GetNodes()
                .SelectMany(Callees.GetCalls)
                .Where(IsCacheCall);
        }
    }

    private static IEnumerable<IInvocationOperation> GetCallsInSameType(IOperation body) =>
        Callees.GetCalls(body).Where(call => call.Instance is IInstanceReferenceOperation);

    private static List<IInvocationOperation> GetLaterCalls(IOperation read) =>
        [
            .. read.GetEnclosingFunction()
                .GetOperationsInSameFunction()
                .OfType<IInvocationOperation>()
                .Where(call => call.Syntax.SpanStart >= read.Syntax.Span.End),
        ];

    private static bool IsCacheWrite(IInvocationOperation call) =>
        MethodNameVerbs.StartsWithWord(call.TargetMethod.Name, CacheWriteVerbs);

    private static bool IsCacheCall(IInvocationOperation call) => CacheInterfaceNames.Contains(call.GetReceiver()?.Type?.Name);

    /// <summary>
    /// Returns true if a catch clause around the read catches the cache client's exception and only logs it or does nothing. This is
    /// a quick check for the common case: the full exception analysis would cost the editor several milliseconds per read.
    /// </summary>
    private static bool HasCatchThatSwallowsFailure(IInvocationOperation read, FactContext context)
    {
        var catchClauses = LocalExceptionFlow.GetTryStatements(read).SelectMany(statement => statement.Catches);
        return catchClauses.Any(clause =>
            clause.Filter is null && !clause.Handler.Descendants().Any(MayEndInFailure) && CatchesCacheException(clause)
        );

        bool CatchesCacheException(ICatchClauseOperation clause)
        {
            var exceptionNames = CallFailureMode.GetForServerCall(read, context).Exceptions;
            var compilation = context.GetSemanticModel(read.Syntax.SyntaxTree).Compilation;
            return exceptionNames.Any(name =>
                compilation.HasImplicitConversion(compilation.GetTypeByMetadataName(name), clause.ExceptionType)
            );
        }
    }

    private static bool MayEndInFailure(IOperation operation) =>
        operation switch
        {
            IThrowOperation or IReturnOperation => true,
            IAssignmentOperation { Target.Type.SpecialType: SpecialType.System_Boolean } => true,
            IInvocationOperation call => !call.TargetMethod.DeclaringSyntaxReferences.IsEmpty,
            _ => false,
        };

    private static bool IsDataSourceCall(IInvocationOperation call)
    {
        if (call.Syntax is not InvocationExpressionSyntax || IsCacheCall(call))
        {
            return false;
        }

        var method = call.TargetMethod;
        if (method.MethodKind == MethodKind.DelegateInvoke && !IsRequestPipelineDelegate(method.ContainingType))
        {
            return true;
        }

        return MethodNameVerbs.IsReadMethod(method.Name) && CallProtection.IsTask(call.Type);
    }

    /// <summary>
    /// Returns true for an ASP.NET Core pipeline delegate. It is not a data source, because it can have side effects that an
    /// idempotency filter must not repeat.
    /// </summary>
    private static bool IsRequestPipelineDelegate(INamedTypeSymbol delegateType) =>
        delegateType.ContainingNamespace.ToDisplayString().StartsWith("Microsoft.AspNetCore", StringComparison.Ordinal);

    /// <summary>
    /// Returns true if a condition after the cache read leads to the source call or returns before it. A call that always runs
    /// only supplements the cached data and is not a fallback.
    /// </summary>
    private static bool RunsOnlyOnCacheMiss(IOperation source, IOperation read, IOperation function)
    {
        var operationsBetween = function
            .GetOperationsInSameFunction()
            .Where(o => o.Syntax.Span.End >= read.Syntax.Span.End && o.Syntax.SpanStart < source.Syntax.SpanStart);
        return operationsBetween.Any(GuardsSourceCall);

        bool GuardsSourceCall(IOperation operation) =>
            operation switch
            {
                IConditionalOperation branch => branch.Syntax.Contains(source.Syntax) || ReturnsLocal(branch),
                ICoalesceOperation or ICoalesceAssignmentOperation => operation.Syntax.Contains(source.Syntax),
                _ => false,
            };
    }

    private static bool ReturnsLocal(IConditionalOperation branch) =>
        SourceOperations
            .GetReturnedValues(branch)
            .Any(value => value.DescendantsAndSelf().Any(o => o is ILocalReferenceOperation));

    private static bool IsFailureHandled(
        IInvocationOperation read,
        IInvocationOperation cacheRead,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        CallProtection.Analyze(read, context, cancellationToken).Pipeline is { HasFallback: not false }
        || new CallFailureAnalysis(context, cancellationToken).MayAlwaysBeHandled(
            read,
            CallFailureMode.GetForServerCall(cacheRead, context)
        );

    /// <summary>Returns the words that a file with a cache call contains: a cache type, or a cache member of another file.</summary>
    private static CacheNames FindCacheNames(FactContext context, CancellationToken cancellationToken)
    {
        var members =
            from typeName in CacheInterfaceNames
            from tree in context.Trees
            from mention in IdentifierSearch.FindIdentifiers(typeName, tree, cancellationToken)
            let member = mention.FirstAncestorOrSelf<MemberDeclarationSyntax>()
            where member?.Modifiers.Any(SyntaxKind.PrivateKeyword) == false
            select member switch
            {
                FieldDeclarationSyntax field => field.Declaration.Variables[0].Identifier.ValueText,
                PropertyDeclarationSyntax property => property.Identifier.ValueText,
                _ => typeName,
            };
        return new([.. CacheInterfaceNames.Append("GetDatabase").Union(members)]);
    }

    /// <summary>The calls with which one function reads the cache, loads on a miss, and writes the result back.</summary>
    private sealed record CacheAside(IInvocationOperation Read, IInvocationOperation Source, IInvocationOperation Write);

    private sealed record CacheNames(string[] Names);
}

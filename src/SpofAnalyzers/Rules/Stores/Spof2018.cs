using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>SPOF2018: code asks a cache, and the source when the cache has no copy. When the cache is away, it fails before it gets to the source.</summary>
internal sealed class Spof2018() : OperationRule(Rule)
{
    private const string Fix =
        "Treat a cache failure as a miss. Do so for both reads and writes, or use HybridCache (package Microsoft.Extensions.Caching.Hybrid), which does it for you.";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF2018",
        DiagnosticSeverity.Info,
        "Cache failure is not treated as a cache miss",
        "A failure of '{0}' is not handled. A cache outage fails the request, although '{1}' has the data. Catch the exception and treat it as a cache miss.",
        "A cache in front of a data store is an additional single point of failure unless its failures are treated as cache misses."
    );

    private static readonly string[] Caches = ["IDistributedCache", "IDatabase", "IDatabaseAsync"];
    private static readonly string[] Writing = ["Set", "StringSet"];

    public override IReadOnlyList<string> Assemblies =>
        ["StackExchange.Redis", "Microsoft.Extensions.Caching.StackExchangeRedis", "Microsoft.Extensions.Caching.SqlServer"];

    public override IReadOnlyList<string> Calls =>
        ["Get", "GetAsync", "GetString", "GetStringAsync", "StringGet", "StringGetAsync"];

    public override bool MayConcern(SyntaxNode node, FactContext context, CancellationToken cancellationToken) =>
        Caches.Append("GetDatabase").Any(TreeSummary.SummaryOfFile(node.SyntaxTree, cancellationToken).MayMention);

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            operation is not IInvocationOperation { TargetMethod.DeclaringSyntaxReferences.IsEmpty: true } read
            || !IsOfCache(read)
            || HasObviousHandler(read, context)
        )
        {
            return null;
        }

        var function = read.Ancestors().FirstOrDefault(a => a is IAnonymousFunctionOperation or ILocalFunctionOperation)
            ?? read.Root();
        var later = function
            .InThisFunction()
            .OfType<IInvocationOperation>()
            .Where(c => c.Syntax.SpanStart >= read.Syntax.Span.End)
            .ToList();
        return
            later.Find(c => IsOfCache(c) && CallVerbs.StartsWithWord(c.TargetMethod.Name, Writing)) is { } write
            && later.Find(c => c.Syntax.SpanStart < write.Syntax.Span.End && IsSource(c) && IsOnMiss(c, read, function))
                is { } source
            && !IsHandled(read, context, cancellationToken)
            && !DevelopmentOnly.Covers(read)
            ? Finding(
                    read.NameLocation(),
                    Fix,
                    read.TargetMethod.Name,
                    TreeNames.NameOf((InvocationExpressionSyntax)source.Syntax) ?? source.TargetMethod.Name
                )
                .AlsoAt(source.NameLocation())
                .With("dependencyKind", "cache")
            : null;
    }

    private static bool IsOfCache(IInvocationOperation call) => Caches.Contains(call.Receiver()?.Type?.Name);

    /// <summary>
    /// Returns true if a handler of the client's exception neither throws nor returns. Most reads have one, and the exception flow
    /// would cost the editor several milliseconds for each.
    /// </summary>
    private static bool HasObviousHandler(IInvocationOperation read, FactContext context) =>
        LocalExceptionFlow
            .GetTryStatements(read)
            .SelectMany(statement => statement.Catches)
            .Any(clause =>
                !clause.Handler.Descendants().Any(operation => operation is IThrowOperation or IReturnOperation)
                && Failure
                    .GetForServerCall(read, context)
                    .Exceptions.Any(name => context.Compilation.HasImplicitConversion(context.Type(name), clause.ExceptionType))
            );

    private static bool IsSource(IInvocationOperation call) =>
        call.Syntax is InvocationExpressionSyntax
        && !IsOfCache(call)
        && (
            call.TargetMethod.MethodKind == MethodKind.DelegateInvoke
            || (CallVerbs.Reads(call.TargetMethod.Name) && CallProtection.IsTask(call.Type))
        );

    /// <summary>True when a choice after the read leads to the source or returns before it. What is always asked only adds to what the cache alone holds.</summary>
    private static bool IsOnMiss(IOperation source, IOperation read, IOperation function) =>
        function
            .InThisFunction()
            .Any(choice =>
                choice.Syntax.Span.End >= read.Syntax.Span.End
                && choice.Syntax.SpanStart < source.Syntax.SpanStart
                && choice switch
                {
                    IConditionalOperation branch => branch.Syntax.Contains(source.Syntax)
                        || SourceBodies.Returned(branch).Any(r => r.DescendantsAndSelf().Any(o => o is ILocalReferenceOperation)),
                    ICoalesceOperation or ICoalesceAssignmentOperation => choice.Syntax.Contains(source.Syntax),
                    _ => false,
                }
            );

    private static bool IsHandled(IInvocationOperation read, FactContext context, CancellationToken cancellationToken) =>
        CallProtection.MayBeHandled(read, context, cancellationToken)
        || CallProtection.ProtectionOfCall(read, context, cancellationToken)
            is { Outcome: CallOutcome.Substitutes or CallOutcome.Unknown }
                or { Pipeline.HasFallback: null }
        || (
            SourceBodies.BodiesInCompilation(context).EnclosingMethod(read, cancellationToken) is { } method
            && Callers.Get(context).FindAll(method, cancellationToken) is { } callers
            && callers.All(c => CallProtection.MayBeHandled(c, context, cancellationToken))
        );
}

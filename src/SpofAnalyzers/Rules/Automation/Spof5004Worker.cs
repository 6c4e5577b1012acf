using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF5004: Reports a worker whose loop is inside a <c>try</c> that swallows all exceptions, so the first exception ends the
/// loop.
/// </summary>
internal sealed class Spof5004Worker() : TypeRule(Spof5004.Rule)
{
    private const string Fix =
        "Catch expected failures inside the loop. Log them and wait before the next iteration. Let other exceptions stop the host.";

    public override IReadOnlyList<string> BaseTypeNames => ["BackgroundService"];

    public override RuleFinding? AnalyzeType(INamedTypeSymbol type, FactContext context, CancellationToken cancellationToken) =>
        BackgroundLoop.FindExecuteBody(type, context, cancellationToken) is { } body
        && FindSwallowingCatch(body) is { Syntax: CatchClauseSyntax clause }
            ? CreateFinding(clause.CatchKeyword.GetLocation(), Fix, $"'{type.Name}' swallows exceptions that end its loop")
            : null;

    /// <summary>Returns the catch clause that silently ends the loop and the method, or null.</summary>
    private static ICatchClauseOperation? FindSwallowingCatch(IBlockOperation body)
    {
        ITryOperation? trailingTry = null;
        foreach (var statement in body.Operations)
        {
            switch (statement)
            {
                case ITryOperation { Finally: null } tryStatement when trailingTry is null:
                    trailingTry = tryStatement;
                    break;
                case IReturnOperation:
                    break;
                default:
                    if (trailingTry is not null)
                    {
                        return null; // A later statement may report the failure.
                    }

                    break;
            }
        }

        var hasUnprotectedLoop =
            trailingTry is not null && trailingTry.Body.Operations.OfType<ILoopOperation>().Any(loop => !ContainsCatchAll(loop));
        return hasUnprotectedLoop
            ? trailingTry!.Catches.FirstOrDefault(clause => CatchesAll(clause) && DoesNothing(clause.Handler))
            : null;
    }

    private static bool ContainsCatchAll(ILoopOperation loop) =>
        loop.Descendants().OfType<ICatchClauseOperation>().Any(CatchesAll);

    private static bool CatchesAll(ICatchClauseOperation handler) =>
        ((CatchClauseSyntax)handler.Syntax).Declaration is null
        || handler.ExceptionType is { Name: "Exception", ContainingNamespace.Name: "System" };

    private static bool DoesNothing(IBlockOperation handler) =>
        !handler
            .Descendants()
            .Any(o =>
                o
                    is IInvocationOperation
                        or IThrowOperation
                        or IAssignmentOperation
                        or IObjectCreationOperation
                        or IAwaitOperation
            );
}

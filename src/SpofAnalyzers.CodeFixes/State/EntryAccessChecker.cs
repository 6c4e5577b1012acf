using Microsoft.CodeAnalysis.Operations;
using SpofAnalyzers.Code;
using SpofAnalyzers.Search;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Finds the uses of a dictionary that a distributed cache would break.</summary>
internal static class EntryAccessChecker
{
    /// <summary>
    /// Returns false if any caller both reads and writes, because concurrent updates would be lost. Also returns false for a flag,
    /// which would stay set after its process has ended.
    /// </summary>
    /// <param name="uses">The method calls and the indexer of each assignment.</param>
    /// <param name="context">The application.</param>
    public static bool AreIndependent(IReadOnlyList<IOperation> uses, FixContext context)
    {
        var chains = uses.SelectMany(use => CallerChain.FindAll(use, context.Application, context.CancellationToken)).ToList();
        var usesByCaller = chains
            .SelectMany(chain => chain.Calls, (chain, call) => (Call: call, Use: chain.Calls[0]))
            .Distinct()
            .GroupBy(pair => FindCaller(pair.Call), pair => pair.Use);
        return !chains.Exists(chain => chain.IsCutShort)
            && !uses.Any(SetsFlag)
            && usesByCaller.All(reached => reached.Count() == 1 || reached.All(IsRead));
    }

    /// <summary>Returns the request handler or else the member that contains a call.</summary>
    private static SyntaxNode FindCaller(IOperation call) =>
        (
            call.GetAncestors()
                .OfType<IAnonymousFunctionOperation>()
                .FirstOrDefault(lambda => CodeTriggers.FindForCallback(lambda) == CodeTrigger.Request)
            ?? call.GetRootOperation()
        ).Syntax;

    private static bool IsRead(IOperation use) =>
        use is IInvocationOperation { TargetMethod.Name: "TryGetValue" or "GetValueOrDefault" };

    private static bool SetsFlag(IOperation use) =>
        use.Parent is ISimpleAssignmentOperation assignment
        && assignment.Target == use
        && assignment.Value
            is { ConstantValue.HasValue: true }
                or { Type.SpecialType: SpecialType.System_Boolean }
                or { Type.TypeKind: TypeKind.Enum };
}

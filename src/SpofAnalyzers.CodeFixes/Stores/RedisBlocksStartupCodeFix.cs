using Microsoft.CodeAnalysis.Operations;
using Spof.Shared;
using SpofAnalyzers.Code;
using SpofAnalyzers.Search;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Fixes SPOF2008 by disabling <c>abortConnect</c> at the call, so that other users of the connection string keep it.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(RedisBlocksStartupCodeFix))]
public sealed class RedisBlocksStartupCodeFix() : SpofCodeFix(RuleIds.RedisBlocksStartup)
{
    /// <summary>The members with which code does nothing, and reports no error, while the client is not connected.</summary>
    private static readonly string[] SilentFailureNames = ["FireAndForget", "IsConnected"];

    private protected override ValueTask<CodeEdit?[]> CreateEditsAsync(FixContext context) => new([CreateEdit(context)]);

    private static CodeEdit? CreateEdit(FixContext context)
    {
        if (context.Node.FirstAncestorOrSelf<InvocationExpressionSyntax>() is not { ArgumentList.Arguments: [var settings] } call)
        {
            return null;
        }

        var name = context.FindUnusedName("redis", call);
        var changes = context.GetOperation(settings.Expression) is ILocalReferenceOperation { Type.Name: "ConfigurationOptions" }
            ? TextEdits.InsertStatementBefore(call, $"{settings.Expression}.AbortOnConnectFail = false;", context.Model)
            : [TextEdits.Append(settings, $", {name} => {name}.AbortOnConnectFail = false")];
        return new("Keep reconnecting until Redis is available (abortConnect=false)", changes)
        {
            UnsafeReason =
                IsOnlyRegistered(context.GetOperation(call)!)
                && AreAllUsesAwaitedInRequests(context)
                && !MayHandleFailedResolution(context)
                && !CallSearch.ContainsAnyIdentifier(context.Application, context.CancellationToken, SilentFailureNames)
                    ? null
                    : "Code outside requests, or code that ignores or handles a failure, may expect a connected client.",
        };
    }

    /// <summary>Returns true if the multiplexer goes only to the container.</summary>
    private static bool IsOnlyRegistered(IOperation connect) =>
        new FlowSearch<IOperation>([connect], ForwardFlow.GetLocalCopies)
            .GetLeaves()
            .All(use =>
                use.Parent is IReturnOperation
                    ? ServiceRegistrations.IsSingleton(
                        (use.GetEnclosingFunction() as IAnonymousFunctionOperation)?.GetReceivingCall()
                    )
                    : ServiceRegistrations.IsSingleton(use.Parent?.Parent)
            );

    /// <summary>Returns false for a task whose failure may go unnoticed.</summary>
    private static bool IsObserved(IInvocationOperation command) =>
        command.Type?.Name is not (nameof(Task) or nameof(ValueTask))
        || new FlowSearch<IOperation>([command], ForwardFlow.GetLocalCopies)
            .GetNodes()
            .Any(value => value.Parent is IAwaitOperation or IReturnOperation);

    private static bool MayHandleFailedResolution(FixContext context) =>
        new[] { "GetService", "GetRequiredService" }
            .SelectMany(name => CallSearch.FindMentions(name, context.Application, context.CancellationToken))
            .Any(name => name.Ancestors().Any(node => node is TryStatementSyntax { Catches.Count: > 0 }));

    private static bool AreAllUsesAwaitedInRequests(FixContext context)
    {
        var (application, token) = (context.Application, context.CancellationToken);
        var commands =
            from tree in application.Trees
            from syntax in SyntaxNameIndex.Get(tree, token).AllCalls
            let call = context.GetOperation(syntax) as IInvocationOperation
            where
                call
                    is {
                        Instance: not null,
                        TargetMethod.ContainingType.TypeKind: TypeKind.Interface,
                        TargetMethod.Name: not ("GetDatabase" or "GetSubscriber")
                    }
                && call.TargetMethod.ContainingType.IsInNamespace("StackExchange")
            select call;
        return commands.All(call =>
            IsObserved(call)
            && CodeTriggers
                .FindAll(call, application, token)
                .All(trigger => trigger is CodeTrigger.Request or CodeTrigger.Monitoring)
        );
    }
}

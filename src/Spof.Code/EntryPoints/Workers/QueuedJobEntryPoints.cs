using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using SpofAnalyzers.Code;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>
/// Finds jobs that are queued as expressions: <c>jobs.Enqueue&lt;Reminder&gt;(r =&gt; r.SendAsync(id))</c>. Each job depends on
/// the job store.
/// </summary>
internal static class QueuedJobEntryPoints
{
    /// <summary>Returns the jobs that the evaluated code queues, including those that other jobs queue.</summary>
    public static List<ProgramEntryPoint> Find(CallGraph graph)
    {
        var entries = new Dictionary<string, ProgramEntryPoint>(StringComparer.Ordinal);
        var seen = new HashSet<EvaluatedCall>();
        var areRetriesOff = new Lazy<bool>(() => MayTurnOffRetries(graph));

        // Evaluating a job can log further calls that queue jobs, so the log is searched until it has no new ones.
        while (FindNewEnqueueCalls() is [_, ..] calls)
        {
            foreach (var call in calls)
            {
                var store = (call.Receiver as Instance)?.Connection
                    ?? (call.ReceiverType is { } facade ? graph.Dependencies.FindByType(facade) : null);
                if (
                    store is not null
                    && call.Callback is Closure job
                    && GetJobName(call, job) is { } name
                    && !entries.ContainsKey(name)
                )
                {
                    var scope = graph.CreateScope(call.Syntax);
                    scope.AddRemoteCall(new(store, call.Syntax));
                    EvaluateJob(call, job, scope);
                    entries[name] = new(EntryKind.Job, ConsumerEntryPoints.FormatEntryPointName(EntryKind.Job, name), scope)
                    {
                        IsRepeated = call.Name == "AddOrUpdate" || !areRetriesOff.Value,
                    };
                }
            }
        }

        return [.. entries.Values];

        List<EvaluatedCall> FindNewEnqueueCalls() =>
            graph.Log.Find(ClientIntrinsics.EnqueueMethodNames).Where(seen.Add).Where(ClientIntrinsics.IsJobEnqueueCall).ToList();
    }

    /// <summary>Hangfire retries a job ten times, unless a filter on the job or on all jobs sets no attempts.</summary>
    private static bool MayTurnOffRetries(CallGraph graph)
    {
        var attributes =
            from type in graph.Types.SourceTypes
            from symbol in type.Symbol.GetMembers().Append(type.Symbol)
            from attribute in symbol.GetAttributes()
            where attribute.GetName() == "AutomaticRetry"
            select (attribute.ToCall(graph).FindArgument("Attempts") as Constant)?.Content?.ToString();
        var filters = graph.Program.GetAssignments("Attempts").Select(assignment => assignment.Right.ToString());
        return attributes.Concat(filters).Contains("0");
    }

    /// <summary>Evaluates a job. An unbound lambda would discard its task, so the method in it is called directly.</summary>
    private static void EvaluateJob(EvaluatedCall call, Closure job, CallScope scope)
    {
        var owner = call.TypeArguments is [var type] ? HandlerInvoker.CreateInstance(type, scope, isWorker: true) : Value.Unknown;
        if (
            !call.IsBound
            && !owner.IsUnknown
            && GetJobInvocation(job) is { } invocation
            && SyntaxNameIndex.GetSimpleName(invocation) is { } method
        )
        {
            scope.CallByName(owner, method);
        }
        else
        {
            scope.Invoke(job, owner);
        }
    }

    private static InvocationExpressionSyntax? GetJobInvocation(Closure job) =>
        (job.Body.Syntax as LambdaExpressionSyntax)?.ExpressionBody as InvocationExpressionSyntax;

    private static string? GetJobName(EvaluatedCall call, Closure job)
    {
        if (GetJobInvocation(job) is not { } invocation)
        {
            return null;
        }

        var owner = call.TypeArguments.FirstOrDefault()?.Name
            ?? job.Body.Model.GetSymbolInfo(invocation).Symbol?.ContainingType.Name;
        return owner is null ? null : $"{owner}.{SyntaxNameIndex.GetSimpleName(invocation)}";
    }
}

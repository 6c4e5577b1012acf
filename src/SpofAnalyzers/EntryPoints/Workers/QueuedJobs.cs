namespace SpofAnalyzers.EntryPoints;

/// <summary>
/// Finds jobs that are queued as expressions: <c>jobs.Enqueue&lt;Reminder&gt;(r =&gt; r.SendAsync(id))</c>. Each job depends on
/// the job store.
/// </summary>
internal static class QueuedJobs
{
    public static string[] MethodNames { get; } = ["Enqueue", "Schedule", "AddOrUpdate", "ContinueJobWith"];

    /// <summary>Returns the jobs that the evaluated code queues, including those that other jobs queue.</summary>
    public static List<Entry> Find(CallGraph graph)
    {
        var entries = new Dictionary<string, Entry>(StringComparer.Ordinal);
        var seen = new HashSet<Call>();
        while (graph.Log.Find(MethodNames).Where(seen.Add).Where(ClientIntrinsics.IsJob).ToList() is [_, ..] calls)
        {
            foreach (var call in calls)
            {
                var store = (call.Receiver as Instance)?.Connection
                    ?? (call.ReceiverType is { } facade ? graph.Dependencies.FindByType(facade) : null);
                if (
                    store is not null
                    && call.Callback is Closure job
                    && GetName(call, job) is { } name
                    && !entries.ContainsKey(name)
                )
                {
                    var scope = graph.CreateScope(call.Syntax);
                    scope.AddRemoteCall(new(store, call.Syntax));
                    Run(call, job, scope);
                    entries[name] = new(EntryCategory.Job, Consumers.GetName(EntryCategory.Job, name), scope);
                }
            }
        }

        return [.. entries.Values];
    }

    /// <summary>Evaluates a job. An unbound lambda would discard its task, so the method in it is called directly.</summary>
    private static void Run(Call call, Closure job, CallScope scope)
    {
        var owner = call.TypeArguments is [var type] ? Handlers.Create(type, scope, isWorker: true) : Value.Unknown;
        if (!call.IsBound && !owner.IsUnknown && GetWork(job) is { } work && TreeNames.NameOf(work) is { } method)
        {
            scope.CallByName(owner, method);
        }
        else
        {
            scope.Invoke(job, owner);
        }
    }

    private static InvocationExpressionSyntax? GetWork(Closure job) =>
        (job.Body.Syntax as LambdaExpressionSyntax)?.ExpressionBody as InvocationExpressionSyntax;

    private static string? GetName(Call call, Closure job)
    {
        if (GetWork(job) is not { } work)
        {
            return null;
        }

        var owner = call.TypeArguments.FirstOrDefault()?.Name ?? job.Body.Model.GetSymbolInfo(work).Symbol?.ContainingType.Name;
        return owner is null ? null : $"{owner}.{TreeNames.NameOf(work)}";
    }
}

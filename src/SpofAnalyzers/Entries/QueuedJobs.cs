namespace SpofAnalyzers.Entries;

/// <summary>Jobs that code gives to a store as an expression: <c>jobs.Enqueue&lt;Reminder>(r => r.SendAsync(id))</c>. The store is asked for each of them.</summary>
internal sealed class QueuedJobs(ProgramCode code, EntryWork work) : IEntrySource
{
    private static readonly string[] Calls = ["Enqueue", "Schedule", "AddOrUpdate", "ContinueJobWith"];

    public IEnumerable<Entry> Find()
    {
        var known = new HashSet<string>(StringComparer.Ordinal);
        return from name in Calls
            from call in code.Declared.CallsNamed(name)
            let entry = Read(call)
            where entry is not null && known.Add(entry.Name)
            select entry;
    }

    private Entry? Read(InvocationExpressionSyntax call)
    {
        var frame = work.FrameOf(call);
        if (
            call.ArgumentList.Arguments.Select(a => a.Expression).OfType<LambdaExpressionSyntax>().FirstOrDefault()
                is not { ExpressionBody: InvocationExpressionSyntax job } function
            || code.Calls.Find(call, frame) is not { Receiver.Client: { } store }
        )
        {
            return null;
        }

        var written = RegistrationReader.TypeArgumentsOf(call)?.Arguments.FirstOrDefault();
        var type = written is null ? null : code.Types.Read(written, frame.Arguments);
        var parameter = function switch
        {
            SimpleLambdaExpressionSyntax simple => simple.Parameter,
            ParenthesizedLambdaExpressionSyntax { ParameterList.Parameters: [var only] } => only,
            _ => null,
        };
        var inside = frame.Inner(function);
        inside =
            type is null || parameter is null
                ? inside
                : inside with
                {
                    Given = inside.Given.SetItem(parameter.Identifier.ValueText, type),
                };
        var target = code.Calls.Find(job, inside);
        var owner = type ?? target.Receiver;
        return owner is null
            ? null
            : new Entry(
                EntryForm.Job,
                $"job {owner.Name}.{TreeNames.NameOf(job)}",
                call,
                [new Work(null, owner), .. target.Bodies.Select(b => new Work(b.Body))]
            )
            {
                Asks = store.Split('|'),
            };
    }
}

namespace SpofAnalyzers.Entries;

/// <summary>Code of ours that a library runs while it is called: handlers of an HTTP client, validators, and handlers of requirements.</summary>
internal sealed class LibraryCallbacks(ProgramCode code)
{
    private readonly EntryWork _work = new(code);
    private ILookup<string, Work>? _handlers;
    private Work? _requirements;

    /// <summary>The links with those to the handlers that the registrations of their clients add.</summary>
    public Link[] WithHandlers(Link[] asking) =>
        (_handlers ??= FindHandlers()).Count == 0
            ? asking
            :
            [
                .. asking,
                .. asking.SelectMany(
                    link => _handlers[link.Dependency!],
                    (link, handler) => link with { Dependency = null, Next = handler }
                ),
            ];

    /// <summary>Null for a call that runs nothing of ours.</summary>
    public Link[]? OfCall(CodeType receiver, InvocationExpressionSyntax call, Frame frame) =>
        (receiver.Name, TreeNames.NameOf(call)) switch
        {
            ("IAuthorizationService", "AuthorizeAsync") => code.Expressions.TypeOf(
                call.ArgumentList.Arguments.LastOrDefault()?.Expression ?? call,
                frame
            )
                is { Declared: not null } required
            && Authorization.HandlersOf(required, code).Any()
                ? [.. StepsOf(Authorization.HandlersOf(required, code), call)]
                :
                [
                    new(
                        _requirements ??= new(Body: null)
                        {
                            Steps = [.. StepsOf(code.Hierarchy.ClassesBelowLibrary(Authorization.Handler), null)],
                        },
                        null,
                        Need.Unknown,
                        Authorization.Open,
                        call
                    ),
                ],
            ("IValidator", "Validate" or "ValidateAsync" or "ValidateAndThrow" or "ValidateAndThrowAsync")
                when receiver.Arguments is [{ Declared: not null }] =>
            [
                // Its rules stand in its constructor.
                .. code
                    .Hierarchy.Implementers(new CodeType("AbstractValidator", receiver.Arguments))
                    .SelectMany(new ServiceMaking(code).Bodies)
                    .Select(rules => new Link(new Work(rules), null, Need.Hard, null, call)),
            ],
            _ => null,
        };

    private IEnumerable<Link> StepsOf(IEnumerable<CodeType> handlers, SyntaxNode? at) =>
        handlers.SelectMany(
            type => _work.OfStep(type, Authorization.HandlerMethod),
            (type, step) => new Link(step, null, Need.Hard, null, at ?? type.Declared!.Parts[0])
        );

    private ILookup<string, Work> FindHandlers() =>
        (
            from added in _work.SetUpCalls("AddHttpMessageHandler")
            let steps = _work.OfStep(_work.TypesGivenTo(added).FirstOrDefault(), "SendAsync")
            from client in code.Clients.All
            where
                steps.Length > 0
                && client.MadeAt.SourceTree == added.SyntaxTree
                && added.Expression.Span.Contains(client.MadeAt.SourceSpan)
            select (client.Id, Work: _work.AddedBy(added, steps))
        ).ToLookup(h => h.Id, h => h.Work, StringComparer.Ordinal);
}

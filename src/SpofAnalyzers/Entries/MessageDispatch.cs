namespace SpofAnalyzers.Entries;

/// <summary>Follows a message that is given to a mediator to its handlers in the same process, through what runs around each message.</summary>
internal sealed class MessageDispatch(ProgramCode code)
{
    private const string HandlerMethod = "Handle";
    private const string Open = "the message type is known only at run time";

    private readonly Dictionary<(CodeType Taken, string Handler), CodeType[]> _handlers = [];
    private readonly Dictionary<DeclaredType, (string Parameter, CodeType Wanted)[]> _constraints = [];
    private readonly Dictionary<DeclaredType, bool> _registered = [];
    private readonly Dictionary<CodeType, Work[]> _sent = [];

    /// <summary>The interfaces of handlers that the program has classes for.</summary>
    private readonly string[] _allHandlers = [.. PassingCalls.Handlers.Where(name => code.Declared.Extending(name).Count > 0)];
    private readonly string[] _eventHandlers =
    [
        .. PassingCalls.EventHandlers.Where(name => code.Declared.Extending(name).Count > 0),
    ];
    private Work? _ofAnyRequest;

    public IEnumerable<Link> Read(InvocationExpressionSyntax call, Frame frame)
    {
        var message = call.ArgumentList.Arguments.Select(a => code.Expressions.TypeOf(a.Expression, frame)).FirstOrDefault();
        if (message?.Declared is null)
        {
            // The handlers of an event count where it is made.
            return TreeNames.NameOf(call) == "Send"
                ? [new(_ofAnyRequest ??= OfAnyRequest(), null, Need.Unknown, Open, call)]
                : [];
        }

        return _sent
            .GetOrAdd(message, WorkFor)
            .Select(work =>
                message.IsConcrete ? new Link(work, null, Need.Hard, null, call) : new Link(work, null, Need.Unknown, Open, call)
            );
    }

    private Work OfAnyRequest() =>
        new(Body: null)
        {
            Steps =
            [
                .. code
                    .Declared.ClassesBelow(PassingCalls.Handlers[0])
                    .SelectMany(
                        handler => Run(code.Types.Open(handler)),
                        (handler, step) => new Link(step, null, Need.Hard, null, handler.Parts[0])
                    ),
            ],
        };

    private Work[] WorkFor(CodeType message) =>
        !message.IsConcrete ? [.. _allHandlers.SelectMany(i => HandlersBelow(message, i)).SelectMany(Run)]
        : _allHandlers.SelectMany(i => HandlersOf(message, i)).ToArray() is [_, ..] handlers
            ? [.. handlers.Concat(BehavioursAround(message)).SelectMany(Run)]
        : [];

    /// <summary>
    /// The handlers of an event that is made here: it is told to them later, when the object that keeps it is saved, or at once.
    /// </summary>
    public IEnumerable<Work> OfEvent(CodeType made) => _eventHandlers.SelectMany(i => HandlersOf(made, i)).SelectMany(Run);

    private IEnumerable<CodeType> HandlersOf(CodeType message, string handler) =>
        code.Hierarchy.Supertypes(message).SelectMany(taken => _handlers.GetOrAdd((taken, handler), HandlersTaking));

    /// <summary>Those for just this type; many messages share their bases.</summary>
    private CodeType[] HandlersTaking((CodeType Taken, string Handler) asked) =>
        [
            .. code
                .Hierarchy.ClassesTaking(asked.Handler, asked.Taken)
                .Select(type => Closed(type, asked.Handler, asked.Taken))
                .OfType<CodeType>(),
        ];

    /// <summary>The handlers of all messages that are of a type.</summary>
    private IEnumerable<CodeType> HandlersBelow(CodeType message, string handler) =>
        from type in code.Declared.ClassesBelow(handler)
        where type.Arity == 0
        let made = code.Types.Open(type)
        where code.Hierarchy.As(made, handler) is { Arguments: [var taken, ..] } && code.Hierarchy.Is(taken, message)
        select made;

    private CodeType? Closed(DeclaredType type, string handler, CodeType message) =>
        code.Hierarchy.As(code.Types.Open(type), handler) is { Arguments: [var taken, ..] }
        && TypeHierarchy.Closing(taken, message, type.TypeParameters) is { } closing
        && (type.Arity == 0 || MeetsConstraints(type, closing))
            ? type.ClosedBy(closing)
            : null;

    private IEnumerable<CodeType> BehavioursAround(CodeType message) =>
        from type in code.Declared.ClassesBelow(PassingCalls.Behaviour)
        where IsRegistered(type)
        let closed = Closed(type, PassingCalls.Behaviour, message)
        where closed is not null
        select closed;

    /// <summary>A behaviour runs where some line names it to the library.</summary>
    private bool IsRegistered(DeclaredType type)
    {
        if (!_registered.TryGetValue(type, out var isNamed))
        {
            _registered.Add(
                type,
                isNamed = code.Declared.Trees.Any(t =>
                    NameMentions
                        .MentionsOfName(type.Name, t, code.CancellationToken)
                        .Any(name => !type.Parts.Exists(p => p.Contains(name)))
                )
            );
        }

        return isNamed;
    }

    private bool MeetsConstraints(DeclaredType type, Dictionary<string, CodeType> closing) =>
        Array.TrueForAll(_constraints.GetOrAdd(type, ConstraintsOf), c =>
            !closing.TryGetValue(c.Parameter, out var argument) || Meets(argument, c.Wanted)
        );

    private (string Parameter, CodeType Wanted)[] ConstraintsOf(DeclaredType type) =>
        [
            .. from clause in type.Parts.SelectMany(p => p.ConstraintClauses)
            from constraint in clause.Constraints.OfType<TypeConstraintSyntax>()
            let wanted = code.Types.Read(constraint.Type, ImmutableDictionary<string, CodeType>.Empty)
            where wanted is { Name: not "notnull" }
            select (clause.Name.Identifier.ValueText, wanted),
        ];

    /// <summary>Each module of a monolith may have an <c>ICommand</c> of its own, so the name alone does not tell.</summary>
    private bool Meets(CodeType argument, CodeType wanted) =>
        Array.Exists(code.Hierarchy.Supertypes(argument), s =>
            s.Name == wanted.Name && (s.Declared == wanted.Declared || s.Declared is null || wanted.Declared is null)
        );

    private IEnumerable<Work> Run(CodeType handler)
    {
        yield return new Work(null, handler);
        foreach (var (member, owner) in code.Hierarchy.Members(handler, HandlerMethod))
        {
            if (member is MethodDeclarationSyntax { Body: not null } or MethodDeclarationSyntax { ExpressionBody: not null })
            {
                yield return new Work(Frame.OfMember(member, owner, handler));
            }
        }
    }
}

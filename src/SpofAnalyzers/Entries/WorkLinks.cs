namespace SpofAnalyzers.Entries;

/// <summary>Reads what a body of code leads to: code of ours that it runs, services that it has made, messages that it sends, dependencies that it asks.</summary>
internal sealed class WorkLinks(ProgramCode code)
{
    private readonly ServiceMaking _making = new(code);
    private readonly MessageDispatch _messages = new(code);
    private readonly CalledRoutes _routes = new(code);

    public IEnumerable<Link> Read(Work work) => work.Body is { } body ? InBody(body) : _making.Read(work);

    private IEnumerable<Link> InBody(Frame frame)
    {
        var reachability = new Reachability(code, frame);
        var handlers = new FailureHandlers(code, frame);
        var asked = new HashSet<string>(StringComparer.Ordinal);
        var held = new Dictionary<string, SyntaxNode>(StringComparer.Ordinal);
        foreach (var node in frame.Code.DescendantNodes(n => n == frame.Code || !RunsElsewhere(n, frame)))
        {
            code.CancellationToken.ThrowIfCancellationRequested();
            if (node is IdentifierNameSyntax value && IsUsed(value, frame) && code.Expressions.TypeOf(value, frame)?.Client is { } own)
            {
                foreach (var id in own.Split('|'))
                {
                    held[id] = value;
                }
            }

            var links = node switch
            {
                InvocationExpressionSyntax call => OfCall(call, frame),
                BaseObjectCreationExpressionSyntax creation => OfCreation(creation, frame),
                SimpleNameSyntax name when code.Declared.HasComputedProperty(name.Identifier.ValueText) => OfProperty(name, frame),
                ArgumentSyntax { Expression: IdentifierNameSyntax handed } => OfMethodGroup(handed, frame),
                ForEachStatementSyntax loop when code.Expressions.TypeOf(loop.Expression, frame)?.Client is { } client => Asked(client, loop.Expression),
                _ => [],
            };
            var found = links as ICollection<Link> ?? [.. links];
            if (found.Count == 0 || !reachability.MayRun(node))
            {
                continue;
            }

            var (need, reason) = reachability.IsForSome(node) ? (Need.Unknown, "only some requests get there") : handlers.Around(node);
            asked.UnionWith(found.Select(l => l.Dependency).OfType<string>());
            var choice = code.Choices.Around(node, frame);
            foreach (var link in found)
            {
                yield return (link.Need <= need ? link : link with { Need = need, Reason = reason }) with
                {
                    When = choice?.And(link.When) ?? link.When,
                    Route = link.Dependency is { } id && node is InvocationExpressionSyntax request ? _routes.RouteOf(request, id, frame) : null,
                };
            }
        }

        foreach (var (id, at) in held.Where(h => !asked.Contains(h.Key)).Select(h => (h.Key, h.Value)))
        {
            if (reachability.MayRun(at))
            {
                yield return new Link(null, id, Need.Unknown, "the code has it at hand, and nothing that was read tells whether it asks it", at) { When = code.Choices.Around(at, frame) };
            }
        }
    }

    /// <summary>False for a client that is only kept, or handed to code of ours, which is read by itself.</summary>
    private bool IsUsed(IdentifierNameSyntax value, Frame frame) => value.Parent switch
    {
        MemberAccessExpressionSyntax { Name: var name } when name == value => false,
        MemberAccessExpressionSyntax { Parent: InvocationExpressionSyntax call } => code.Calls.Find(call, frame).Bodies.Count == 0,
        ArgumentSyntax { Parent.Parent: InvocationExpressionSyntax call } => code.Calls.Find(call, frame).Bodies.Count == 0,
        ArgumentSyntax { Parent.Parent: BaseObjectCreationExpressionSyntax creation } => code.Types.Read(TreeNames.TypeOf(creation), frame.Arguments)?.Declared is null,
        AssignmentExpressionSyntax or EqualsValueClauseSyntax or BinaryExpressionSyntax or NameColonSyntax or NameEqualsSyntax or TypeSyntax or IsPatternExpressionSyntax => false,
        _ => true,
    };

    /// <summary>Functions that are kept, types inside of the code, and local functions, which run when they are called.</summary>
    private bool RunsElsewhere(SyntaxNode node, Frame frame) => node switch
    {
        TypeDeclarationSyntax or LocalFunctionStatementSyntax or AttributeListSyntax => true,
        AnonymousFunctionExpressionSyntax { Parent: ArgumentSyntax { Parent.Parent: InvocationExpressionSyntax call } } =>
            PassingCalls.KeepsFunctions(TreeNames.NameOf(call) ?? "") && code.Calls.Find(call, frame).Bodies.Count == 0,
        AnonymousFunctionExpressionSyntax { Parent: ArgumentSyntax { Parent.Parent: BaseObjectCreationExpressionSyntax creation } } =>
            TreeNames.TypeOf(creation) is { } type && TreeNames.NameOf(type) == "Lazy",
        AnonymousFunctionExpressionSyntax { Parent: AssignmentExpressionSyntax } => true,
        _ => false,
    };

    private IEnumerable<Link> OfCall(InvocationExpressionSyntax call, Frame frame)
    {
        var known = code.Clients.AskedBy(call);
        if (known.Count > 0)
        {
            return known.SelectMany(id => Asked(id, call));
        }

        var name = TreeNames.NameOf(call) ?? "Invoke";
        var target = code.Calls.Find(call, frame);
        if (target.Bodies.Count > 0)
        {
            return target.Bodies.Select(b =>
                new Link(new Work(b.Body), null, target.IsOpen ? Need.Unknown : Need.Hard, target.IsOpen ? "nothing that was read tells which class does it" : null, call)
                {
                    When = b.When,
                });
        }

        if (PassingCalls.Providers.Contains(name) || target.Receiver?.Name == "Func")
        {
            return code.Expressions.TypeOf(call, frame) is { } service ? [new Link(new Work(null, service, frame.Owner), null, Need.Hard, null, call)] : [];
        }

        if (target.Receiver is { Client: { } client } receiving)
        {
            return ClientTypes.IsSpared(receiving.Name, name) ? Asked(client, call).Select(l => l with { Need = Need.Soft, Reason = "the library answers without it, only later" })
                : PassingCalls.Quiet.Contains(name) || PassingCalls.AtHand.Contains(name) || code.Clients.ConnectsLater(call) ? [] : Asked(client, call);
        }

        return target.Receiver is { } receiver && PassingCalls.Mediators.Contains(receiver.Name) ? _messages.Read(call, frame)
            : StartOf(call) is { } start && !PassingCalls.AtHand.Contains(name) && !FollowsSparedCall(call, frame)
                ? ClientsBehind(start, frame).Select(id => new Link(null, id, Need.Unknown, "nothing that was read tells whether this call asks it", call)).ToArray()
            : [];
    }

    /// <summary>True for a call on what another one has answered without its server: <c>cache.GetOrCreateAsync(…).AsTask()</c>.</summary>
    private bool FollowsSparedCall(InvocationExpressionSyntax call, Frame frame)
    {
        var answer = (call.Expression as MemberAccessExpressionSyntax)?.Expression;
        while (answer is ParenthesizedExpressionSyntax or AwaitExpressionSyntax)
        {
            answer = answer is AwaitExpressionSyntax awaited ? awaited.Expression : ((ParenthesizedExpressionSyntax)answer).Expression;
        }

        return answer is InvocationExpressionSyntax before
            && ((code.Calls.Find(before, frame).Receiver is { } on && ClientTypes.IsSpared(on.Name, TreeNames.NameOf(before) ?? "")) || FollowsSparedCall(before, frame));
    }

    /// <summary>Ids of what a value may ask: by itself, or, for an object of ours whose method was not found, by what it was handed.</summary>
    private IEnumerable<string> ClientsBehind(ExpressionSyntax start, Frame frame)
    {
        var type = code.Expressions.TypeOf(start, frame);
        if (type?.Client is { } client)
        {
            return client.Split('|');
        }

        var isFound = start.Parent is MemberAccessExpressionSyntax { Parent: InvocationExpressionSyntax first } && code.Calls.Find(first, frame).Bodies.Count > 0;
        return type?.Declared is null || isFound ? [] : code.Services.Provide(type, frame.Owner).All.Select(p => p.Type).OfType<CodeType>().Where(t => t.Declared is not null)
            .SelectMany(t => ServiceMaking.ParametersOf(t, code)).SelectMany(p => p.Client?.Split('|') ?? []).Distinct();
    }

    /// <summary>
    /// What a chain of calls begins with. Where one of them is not understood, the chain may still ask what it began with; where another call of it is
    /// known to, that counts.
    /// </summary>
    private static ExpressionSyntax? StartOf(InvocationExpressionSyntax call)
    {
        ExpressionSyntax? at = call;
        while (true)
        {
            switch (at)
            {
                case InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax member }:
                    at = member.Expression;
                    break;
                case MemberAccessExpressionSyntax { Expression: not ThisExpressionSyntax } member:
                    at = member.Expression;
                    break;
                case ParenthesizedExpressionSyntax { Expression: var inner }:
                    at = inner;
                    break;
                case AwaitExpressionSyntax { Expression: var awaited }:
                    at = awaited;
                    break;
                case QueryExpressionSyntax { FromClause.Expression: var source }:
                    at = source;
                    break;
                default:
                    return at is IdentifierNameSyntax or MemberAccessExpressionSyntax ? at : null;
            }
        }
    }

    private IEnumerable<Link> OfCreation(BaseObjectCreationExpressionSyntax creation, Frame frame) =>
        code.Types.Read(TreeNames.TypeOf(creation), frame.Arguments) is { Declared: not null } made
            ? _making.Bodies(made).Select(b => new Link(new Work(b), null, Need.Hard, null, creation)).Concat(_messages.OfEvent(made, creation))
            : [];

    /// <summary>A method of ours that is handed to a call runs with it, unless the call only keeps it.</summary>
    private IEnumerable<Link> OfMethodGroup(IdentifierNameSyntax name, Frame frame) =>
        (frame.This ?? frame.Owner) is { } self && Declarations.Find(name.Identifier.ValueText, name) is null
            && name.Parent?.Parent?.Parent is InvocationExpressionSyntax call && !PassingCalls.KeepsFunctions(TreeNames.NameOf(call) ?? "")
            ? code.Hierarchy.Members(self, name.Identifier.ValueText).Take(1).Where(m => m.Member is MethodDeclarationSyntax)
                .Select(m => new Link(new Work(Frame.OfStatic(m.Member, m.Owner).On(self)), null, Need.Hard, null, name)).ToArray()
            : [];

    private IEnumerable<Link> OfProperty(SimpleNameSyntax name, Frame frame)
    {
        if (Declarations.Find(name.Identifier.ValueText, name) is not null)
        {
            return [];
        }

        var owner = name.Parent switch
        {
            MemberAccessExpressionSyntax access when access.Name == name =>
                code.Expressions.Named(access.Expression, frame) ?? code.Expressions.TypeOf(access.Expression, frame),
            MemberBindingExpressionSyntax binding => code.Expressions.ReceiverOf(binding, frame),
            _ => frame.This ?? frame.Owner,
        };
        if (owner?.Declared is null)
        {
            return [];
        }

        var provided = owner.IsConcrete ? [owner] : code.Services.Provide(owner, frame.Owner).All.Select(p => p.Type).OfType<CodeType>().Append(owner);
        return provided.SelectMany(t => code.Hierarchy.Members(t, name.Identifier.ValueText).Take(1), (t, m) => (Type: t, m.Member, m.Owner))
            .Where(m => m.Member is PropertyDeclarationSyntax property && ProgramTypes.IsComputed(property))
            .Select(m => new Link(new Work(Frame.OfStatic(m.Member, m.Owner).On(m.Type)), null, Need.Hard, null, name)).ToArray();
    }

    /// <summary>Several ids stand together where it is open which of them the client means.</summary>
    private IEnumerable<Link> Asked(string client, SyntaxNode at)
    {
        var ids = client.Split('|');
        var isSure = code.Clients.LeadToOneServer(ids);
        return ids.Select(id => new Link(null, id, isSure ? Need.Hard : Need.Unknown, isSure ? null : "the code does not show which of several connections it uses", at));
    }
}

namespace SpofAnalyzers.Entries;

/// <summary>Reads what a body of code leads to: code of ours that it runs, services that it has made, messages that it sends, dependencies that it asks.</summary>
internal sealed class WorkLinks(ProgramCode code)
{
    private readonly ServiceMaking _making = new(code);
    private readonly MessageDispatch _messages = new(code);
    private readonly CalledRoutes _routes = new(code);
    private readonly UntypedCalls _untyped = new(code);
    private readonly HandedFunctions _functions = new(code);
    private readonly LibraryCallbacks _callbacks = new(code);
    private readonly Dictionary<CodeType, Work[]> _created = [];

    public List<Link> Read(Work work) => work.Body is { } body ? InBody(body) : [.. work.Steps ?? _making.Read(work)];

    private List<Link> InBody(Frame frame)
    {
        code.CancellationToken.ThrowIfCancellationRequested();
        var reachability = new Reachability(code, frame);
        var links = new List<Link>();
        var held = default(List<(string Client, SyntaxNode At)>);
        var file = TreeNames.NamesInFile(frame.Code.SyntaxTree, code.CancellationToken);
        for (var (i, end) = file.IndexesInside(frame.Code); i < end; i++)
        {
            var node = file.Nodes[i];
            if (
                node is IdentifierNameSyntax value
                && IsUsed(value, frame)
                && code.Expressions.TypeOf(value, frame)?.Client is { } own
                && !(value.Parent!.Parent is ArgumentSyntax handed && _functions.OfMethodGroup(handed, frame).Length > 0)
            )
            {
                (held ??= []).Add((own, value));
            }

            if (LinksAt(node, frame) is { Length: > 0 } found)
            {
                if (reachability.MayRun(node))
                {
                    AddAsItRuns(found, node, frame, reachability, links);
                }
            }
            else if (
                node
                    is not (
                        IdentifierNameSyntax
                        or MemberAccessExpressionSyntax
                        or ArgumentSyntax
                        or ArgumentListSyntax
                        or InvocationExpressionSyntax
                    )
                && RunsElsewhere(node, frame)
            )
            {
                i = Math.Max(i, file.IndexAt(node.FullSpan.End) - 1);
            }
        }

        if (held is not null)
        {
            AddAtHand(held, frame, reachability, links);
        }

        code.Calls.Known.Forget(frame);
        code.Expressions.Known.Forget(frame);
        return links;
    }

    /// <summary>Adds the clients that a body uses and is not known to ask, each at the last place where it does.</summary>
    private void AddAtHand(List<(string Client, SyntaxNode At)> held, Frame frame, Reachability reachability, List<Link> links)
    {
        if (held.TrueForAll(h => IsAsked(h.Client, links)))
        {
            return;
        }

        foreach (
            var uses in held.SelectMany(h => h.Client.Split('|'), (h, id) => (Id: id, h.At))
                .GroupBy(h => h.Id, h => h.At, StringComparer.Ordinal)
        )
        {
            if (uses.Last() is var at && !IsAsked(uses.Key, links) && reachability.MayRun(at))
            {
                links.Add(
                    new(null, uses.Key, Need.Unknown, "the code has a reference to it, but no call was found", at)
                    {
                        When = code.Choices.Around(at, frame),
                    }
                );
            }
        }
    }

    private static bool IsAsked(string dependency, List<Link> links) => links.Exists(l => l.Dependency == dependency);

    private Link[]? LinksAt(SyntaxNode node, Frame frame) =>
        node switch
        {
            InvocationExpressionSyntax call => OfCall(call, frame),
            IdentifierNameSyntax name => OfProperty(name, frame),
            ArgumentSyntax { Expression: IdentifierNameSyntax or MemberAccessExpressionSyntax } handed =>
                _functions.OfMethodGroup(handed, frame),
            AssignmentExpressionSyntax { RawKind: (int)SyntaxKind.AddAssignmentExpression } subscription =>
                _functions.OfEventHandler(subscription, frame),
            ObjectCreationExpressionSyntax or ImplicitObjectCreationExpressionSyntax => OfCreation(
                (BaseObjectCreationExpressionSyntax)node,
                frame
            ),
            ForEachStatementSyntax loop when code.Expressions.TypeOf(loop.Expression, frame)?.Client is { } client => Asked(
                client,
                loop.Expression
            ),
            _ => null,
        };

    /// <summary>Adds links as weak as the conditions, handlers and settings around their place make them.</summary>
    private void AddAsItRuns(Link[] found, SyntaxNode node, Frame frame, Reachability reachability, List<Link> links)
    {
        var choice = code.Choices.Around(node, frame);
        var handlers = new FailureHandlers(code, frame);
        var isForSome = reachability.IsForSome(node);
        var (need, reason) = handlers.Around(node);
        if (!handlers.AreForSomeServers)
        {
            AddWeakened(need, reason, null);
            return;
        }

        foreach (var server in code.Clients.All.Select(d => d.Server).Distinct())
        {
            (need, reason) = new FailureHandlers(code, frame, server).Around(node);
            AddWeakened(need, reason, server);
        }

        void AddWeakened(Need most, string? why, string? server)
        {
            (most, why) = isForSome && most > Need.Unknown ? (Need.Unknown, "only some requests reach this code") : (most, why);
            foreach (var link in found)
            {
                var route =
                    link.Dependency is { } id && node is InvocationExpressionSyntax request
                        ? _routes.RouteOf(request, id, frame)
                        : null;
                var weakened = link.Need <= most ? link : link with { Need = most, Reason = why };
                links.Add(
                    choice is null && route is null && server is null
                        ? weakened
                        : weakened with
                        {
                            When = choice?.And(link.When) ?? link.When,
                            Route = route,
                            Server = server,
                        }
                );
            }
        }
    }

    /// <summary>False for a client that is only kept, or handed to code of ours, which is read by itself.</summary>
    private bool IsUsed(IdentifierNameSyntax value, Frame frame) =>
        value.Parent switch
        {
            MemberAccessExpressionSyntax { Name: var name } when name == value => false,
            MemberAccessExpressionSyntax access => access.Parent is not InvocationExpressionSyntax call
                || (
                    code.Calls.Find(call, frame).Bodies.Length == 0
                    && (
                        call.Parent is MemberAccessExpressionSyntax
                        || !PassingCalls.AtHand.Contains(access.Name.Identifier.ValueText)
                    )
                ),
            ParameterSyntax or VariableDeclarationSyntax or ObjectCreationExpressionSyntax or MethodDeclarationSyntax => false,
            ArgumentSyntax { Parent.Parent: InvocationExpressionSyntax call } => code.Calls.Find(call, frame).Bodies.Length == 0,
            ArgumentSyntax { Parent.Parent: BaseObjectCreationExpressionSyntax creation } => code
                .Types.Read(TreeNames.TypeOf(creation), frame.Arguments)
                ?.Declared
                is null,
            AssignmentExpressionSyntax
            or EqualsValueClauseSyntax
            or BinaryExpressionSyntax
            or NameColonSyntax
            or NameEqualsSyntax
            or TypeSyntax
            or IsPatternExpressionSyntax => false,
            _ => true,
        };

    /// <summary>Functions that are kept, types inside of the code, and local functions, which run when they are called.</summary>
    private bool RunsElsewhere(SyntaxNode node, Frame frame) =>
        node switch
        {
            TypeDeclarationSyntax or LocalFunctionStatementSyntax or AttributeListSyntax => true,
            AnonymousFunctionExpressionSyntax { Parent: ArgumentSyntax { Parent.Parent: InvocationExpressionSyntax call } } => (
                HandedFunctions.AreKeptBy(call) && code.Calls.Find(call, frame).Bodies.Length == 0
            ) || MinimalRoutes.AnswersTheRest(call, frame, code),
            AnonymousFunctionExpressionSyntax
            {
                Parent: ArgumentSyntax { Parent.Parent: BaseObjectCreationExpressionSyntax creation }
            } => TreeNames.TypeOf(creation) is { } type && TreeNames.NameOf(type) == "Lazy",
            AnonymousFunctionExpressionSyntax { Parent: AssignmentExpressionSyntax } => true,
            _ => false,
        };

    private Link[] OfCall(InvocationExpressionSyntax call, Frame frame)
    {
        if (code.Clients.AskedBy(call) is { } known)
        {
            return _callbacks.WithHandlers(Asked(known, call));
        }

        var name = TreeNames.NameOf(call) ?? "Invoke";
        var target = code.Calls.Find(call, frame);
        if (target.Bodies.Length > 0)
        {
            return Into(target, call);
        }

        if (PassingCalls.Providers.Contains(name) || target.Receiver?.Name == "Func")
        {
            Link[] made = code.Expressions.TypeOf(call, frame) is { } service
                ? [new Link(new Work(null, service, frame.Owner), null, Need.Hard, null, call)]
                : [];
            return target.Receiver?.Name == "Func" ? [.. made, .. _functions.OfStored(call, frame)] : made;
        }

        if (target.Receiver is { Client: { } client } receiving)
        {
            return code.Models.IsSpared(receiving.Name, name)
                    ? Array.ConvertAll(Asked(client, call), l =>
                        l with
                        {
                            Need = Need.Soft,
                            Reason = "the library tolerates its failure, but responds more slowly",
                        }
                    )
                : AsksNobody(name, receiving) || code.Clients.ConnectsLater(call) ? []
                : _callbacks.WithHandlers(Asked(client, call));
        }

        return target.Receiver is { } receiver && PassingCalls.Mediators.Contains(receiver.Name)
                ? [.. _messages.Read(call, frame)]
            : target.Receiver is { Declared: null } library && _callbacks.OfCall(library, call, frame) is { } back ? back
            : target.Receiver?.Name is "Action" or "EventHandler" ? _functions.OfStored(call, frame)
            : UntypedCalls.IsSearch(name) ? _untyped.ByReflection(call, frame)
            : target.Receiver?.Name == "MethodInfo" ? _untyped.OnKeptMethod(call, frame)
            : StartOf(call) is { } start
            && !PassingCalls.AtHand.Contains(name)
            && ClientsBehind(start, frame) is { Length: > 0 } behind
            && !FollowsAnswer(call, frame)
                ? LinksTo(behind, Need.Unknown, "this call may or may not use it", call)
            : target.Receiver is null ? _untyped.OnValue(call, name, frame)
            : [];
    }

    /// <summary>The methods of a client of gRPC are those of its service, whatever they are called.</summary>
    private bool AsksNobody(string method, CodeType client) =>
        (PassingCalls.Quiet.Contains(method) || PassingCalls.AtHand.Contains(method))
        && !(
            code.Clients.Find(client.Client!) is { } asked
            && asked.Server == Server.Grpc.Name
            && asked.TypeNames.Contains(client.Name)
        );

    private static Link[] Into(CallTarget target, InvocationExpressionSyntax call) =>
        Array.ConvertAll(target.Bodies, b => new Link(
            new Work(b.Body),
            null,
            target.IsOpen ? Need.Unknown : Need.Hard,
            target.IsOpen ? "the implementing class could not be determined" : null,
            call
        )
        {
            When = b.When,
        });

    private static Link[] LinksTo(string[] ids, Need need, string? reason, SyntaxNode at) =>
        Array.ConvertAll(ids, id => new Link(null, id, need, reason, at));

    /// <summary>True for a call on what another one has answered: without its server, as <c>cache.GetOrCreateAsync(…).AsTask()</c>, or as a list that code of ours has filled.</summary>
    private bool FollowsAnswer(InvocationExpressionSyntax call, Frame frame)
    {
        var answer = (call.Expression as MemberAccessExpressionSyntax)?.Expression;
        while (answer is ParenthesizedExpressionSyntax or AwaitExpressionSyntax or PostfixUnaryExpressionSyntax)
        {
            answer = (ExpressionSyntax)answer.ChildNodes().First();
        }

        return answer is InvocationExpressionSyntax before
            && code.Calls.Find(before, frame) is var target
            && (
                (target.Receiver is { } on && code.Models.IsSpared(on.Name, TreeNames.NameOf(before) ?? ""))
                || (
                    target.Bodies.Length > 0
                    && code.Expressions.TypeOf(answer, frame)?.Name is "List" or "IList" or "IReadOnlyList" or "[]"
                )
                || FollowsAnswer(before, frame)
            );
    }

    /// <summary>Ids of what a value may ask: by itself, or, for an object of ours whose method was not found, by what it was handed.</summary>
    private string[] ClientsBehind(ExpressionSyntax start, Frame frame)
    {
        var type = code.Expressions.TypeOf(start, frame);
        if (type?.Client is { } client)
        {
            return client.Split('|');
        }

        var isFound =
            start.Parent is MemberAccessExpressionSyntax { Parent: InvocationExpressionSyntax first }
            && code.Calls.Find(first, frame).Bodies.Length > 0;
        return type?.Declared is null || isFound
            ? []
            : code
                .Services.Provide(type, frame.Owner)
                .All.Select(p => p.Type)
                .OfType<CodeType>()
                .Where(t => t.Declared is not null)
                .SelectMany(t => ServiceMaking.ParametersOf(t, code))
                .SelectMany(p => p.Client?.Split('|') ?? [])
                .Distinct()
                .ToArray();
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
                case PostfixUnaryExpressionSyntax { Operand: var operand }:
                    at = operand;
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

    private Link[] OfCreation(BaseObjectCreationExpressionSyntax creation, Frame frame) =>
        code.Types.Read(TreeNames.TypeOf(creation), frame.Arguments) is { Declared: not null } made
            ? Array.ConvertAll(_created.GetOrAdd(made, WorkOfCreating), work => new Link(work, null, Need.Hard, null, creation))
            : [];

    private Work[] WorkOfCreating(CodeType made) =>
        [.. _making.Bodies(made).Select(body => new Work(body)), .. _messages.OfEvent(made)];

    private Link[] OfProperty(SimpleNameSyntax name, Frame frame) =>
        name.Parent is not ParameterSyntax
        && code.Declared.HasComputedProperty(name.Identifier.ValueText)
        && code.Locals.Find(name.Identifier.ValueText, name) is null
            ? OfGetters(name, frame)
            : [];

    private Link[] OfGetters(SimpleNameSyntax name, Frame frame)
    {
        var owner = name.Parent switch
        {
            MemberAccessExpressionSyntax access when access.Name == name => code.Expressions.Named(access.Expression, frame)
                ?? code.Expressions.TypeOf(access.Expression, frame),
            MemberBindingExpressionSyntax binding => code.Expressions.ReceiverOf(binding, frame),
            _ => frame.This ?? frame.Owner,
        };
        List<Link> links = [];
        foreach (
            var type in owner?.Declared is null ? []
            : owner.IsConcrete ? owner.Alone
            : code.Services.Provide(owner, frame.Owner).All.Select(p => p.Type).OfType<CodeType>().Append(owner)
        )
        {
            if (
                code.Hierarchy.Members(type, name.Identifier.ValueText) is [(PropertyDeclarationSyntax property, var of), ..]
                && ProgramTypes.IsComputed(property)
            )
            {
                links.Add(new(new Work(Frame.OfMember(property, of, type)), null, Need.Hard, null, name));
            }
        }

        return [.. links];
    }

    private Link[] Asked(List<string> clients, SyntaxNode at) => [.. clients.SelectMany(id => Asked(id, at))];

    /// <summary>Several ids stand together where it is open which of them the client means.</summary>
    private Link[] Asked(string client, SyntaxNode at)
    {
        if (client.IndexOf('|') < 0)
        {
            return [new(null, client, Need.Hard, null, at)];
        }

        var ids = client.Split('|');
        var isSure = code.Clients.LeadToOneServer(ids);
        return LinksTo(ids, isSure ? Need.Hard : Need.Unknown, isSure ? null : "the code may use any of several connections", at);
    }
}

using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Code.Mapping;
using Spof.Text;
using SpofAnalyzers.Clients;
using SpofAnalyzers.Code;
using SpofAnalyzers.Entries;

namespace Spof.Code.Entries;

/// <summary>What a program asks through its sidecar of Dapr. One client serves all, so that each call names what it means. By the SDK 1.18.</summary>
internal sealed partial class DaprCalls
{
    private const string AppHeader = "dapr-app-id";

    /// <summary>The methods of the clients whose first argument names a component or app, without "Async".</summary>
    private static readonly (string Technology, string Methods)[] OfClients =
    [
        (
            Technology.Dapr + "state",
            "GetState GetBulkState GetStateAndETag GetStateEntry GetByteState GetByteStateAndETag QueryState SaveState TrySaveState SaveBulkState SaveByteState "
                + "TrySaveByteState DeleteState TryDeleteState DeleteBulkState ExecuteStateTransaction"
        ),
        (Technology.DaprPubSub, "PublishEvent BulkPublishEvent PublishByteEvent Subscribe"),
        (Technology.Dapr + "bindings", "InvokeBinding"),
        (Technology.Dapr + "secretstores", "GetSecret GetBulkSecret AddDaprSecretStore"),
        (
            Technology.Dapr + "configuration",
            "GetConfiguration SubscribeConfiguration AddDaprConfigurationStore AddStreamingDaprConfigurationStore"
        ),
        (Technology.Dapr + "lock", "Lock Unlock TryLock"),
        (Technology.DaprApp, "InvokeMethod InvokeMethodWithResponse InvokeMethodGrpc"),
        (
            Technology.DaprWorkflow,
            "ScheduleNewWorkflow StartWorkflow GetWorkflowState WaitForWorkflowStart WaitForWorkflowCompletion RaiseEvent TerminateWorkflow"
        ),
        (Technology.DaprScheduler, "ScheduleJob ScheduleJobWithPayload GetJob DeleteJob"),
    ];

    private static readonly string[] HttpVerbs = ["Get", "Post", "Put", "Patch", "Delete", "Send"];

    private readonly ProgramCode _code;
    private readonly EntryWork _work;
    private readonly SettingPaths _settings;
    private readonly string _assembly;
    private readonly List<Use> _uses;

    public DaprCalls(ProgramCode code, string assembly)
    {
        (_code, _work, _settings, _assembly) = (code, new(code), new(code), assembly);
        _uses = [.. OfClient(), .. OfInvokers(), .. OfPaths(), .. OfHeaders(), .. OfActors(), .. OfRoutes()];
    }

    public IEnumerable<CodeDependency> Dependencies => _uses.GroupBy(IdOf, (id, uses) => uses.First() switch
            {
                var first => new CodeDependency
                {
                    Id = id,
                    Technology = first.Technology,
                    Name = first.Name ?? first.Key ?? first.Technology,
                    Strength = Strength.Hard,
                    Phase = uses.All(use => use.IsAtStart) ? Phase.Startup : Phase.Request,
                    Address = new()
                    {
                        Origin =
                            first.Key is not null ? AddressOrigin.ConfigurationKey
                            : first.Name is null ? AddressOrigin.Unknown
                            : AddressOrigin.Literal,
                        Key = first.Key,
                        Endpoints = first.Name is null ? [] : [new(first.Name)],
                    },
                    Evidence = EvidenceMap.ToEvidence(uses.Select(use => use.Place)),
                },
            });

    public IEnumerable<CalledDependency> Called => _uses.GroupBy(IdOf, (id, uses) => new CalledDependency(
                id,
                [],
                [.. uses.Where(use => !use.IsOfRoute).Select(use => use.Place)],
                uses.First().Place,
                uses.Any(use => use.IsAtStart)
            )
            {
                Server = uses.First().Technology == Technology.DaprApp ? Libraries.Server.Http.Name : "",
                Passes =
                [
                    .. uses.Where(use => use.ThrowsOwn)
                        .SelectMany(use => use.At.Ancestors().OfType<TryStatementSyntax>())
                        .Where(t => !t.Catches.Any(TakesItsFailure))
                        .Select(t => new TryUse(t.SyntaxTree, t.SpanStart, null, true)),
                ],
                Routes = uses.Where(use => use.Route is not null)
                    .DistinctBy(use => use.At)
                    .ToDictionary(use => use.At, use => use.Route!),
            });

    public IEnumerable<MessageUse> Messages =>
        _uses
            .Where(use => use.Technology == Technology.DaprPubSub)
            .Select(use => new MessageUse(
                !use.IsOfRoute && TreeNames.NameOf((InvocationExpressionSyntax)use.At) is not ("Subscribe" or "SubscribeAsync"),
                use.Topic is null ? [] : [use.Topic],
                EvidenceMap.ToEvidence(use.Place)!
            ));

    /// <summary>True where a project refers to the SDK.</summary>
    public static bool MayBeIn(ProjectReading project) =>
        project.File.Packages.Any(package => package.Id.Contains("Dapr", StringComparison.OrdinalIgnoreCase))
        || project.Sources.All.Any(tree =>
            tree.GetRoot() is CompilationUnitSyntax unit
            && unit.Usings.Any(directive => directive.NamespaceOrType.GetFirstToken().Text == "Dapr")
        );

    /// <summary>True where a file that sets up or calls a client of HTTP writes a path or the header of the sidecar.</summary>
    public static bool MayAskSidecar(IEnumerable<CalledDependency> clients) =>
        clients
            .Where(IsHttp)
            .SelectMany(client => client.Calls.Append(client.MadeAt))
            .Select(place => place.SourceTree)
            .Distinct()
            .Any(tree =>
                tree?.ToString() is { } text
                && (text.Contains(AppHeader, StringComparison.Ordinal) || SidecarPath().IsMatch(text))
            );

    /// <summary>True for a client of HTTP that talks to nobody but the sidecar.</summary>
    public bool StandsFor(CalledDependency client) =>
        client.Calls.Count > 0 && CallsBy(client).All(call => _uses.Exists(use => use.At == call));

    /// <summary>A route with what the sidecar does before it; one that takes a topic is a consumer.</summary>
    public EntryFact Complete(EntryFact fact)
    {
        var entry = fact.Entry;
        var own = _uses.FindAll(use =>
            use.IsOfRoute
            && entry.Form == EntryForm.Route
            && (use.Taker is { } taker ? taker == entry : use.At.Contains(entry.At) || entry.At.Contains(use.At))
        );
        var ids = own.Select(IdOf).ToHashSet();
        return fact with
        {
            Entry = own.Exists(use => use.Technology == Technology.DaprPubSub)
                ? entry with
                {
                    Form = EntryForm.Consumer,
                    Name = "consume " + entry.Name.Split(' ', 2)[1],
                }
                : entry,
            Needs =
            [
                .. own.DistinctBy(IdOf).Select(use => new EntryNeedFact(IdOf(use), Need.Hard, null, [use.Shown])),
                .. fact.Needs.Where(need => !ids.Contains(need.Dependency)),
            ],
        };
    }

    /// <summary>True for the route at which the sidecar asks for the subscriptions of the program.</summary>
    public static bool ListsSubscriptions(Entry entry) =>
        entry.Name.Equals("GET /dapr/subscribe", StringComparison.OrdinalIgnoreCase)
        || entry.Name.Equals("ANY /dapr/subscribe", StringComparison.OrdinalIgnoreCase);

    /// <summary>Takes up the subscriptions that such a route writes out. It stands itself for those that cannot be read, and then the answer is false.</summary>
    public bool AddSubscriptions(Entry page, IReadOnlyList<Entry> entries)
    {
        var listed = (
            from made in page.At.DescendantNodes()
            where
                made is AnonymousObjectCreationExpressionSyntax or InitializerExpressionSyntax
                && MemberOf(made, "pubsubname") is not null
            let paths = made.DescendantNodesAndSelf()
                .SelectMany(part => new[] { MemberOf(part, "route"), MemberOf(part, "default"), MemberOf(part, "path") })
                .OfType<ExpressionSyntax>()
            from path in paths.Select(TextOf).DefaultIfEmpty()
            let taker = entries.FirstOrDefault(e =>
                e.Name.Split(' ', 2) is ["POST" or "ANY", var own]
                && own.Equals("/" + path?.Trim('/'), StringComparison.OrdinalIgnoreCase)
            )
            select Naming(Technology.DaprPubSub, made, MemberOf(made, "pubsubname")) with
            {
                IsOfRoute = true,
                Topic = NameIn(MemberOf(made, "topic")),
                Taker = path is null ? page : taker ?? page,
            }
        )
            .DefaultIfEmpty(new(Technology.DaprPubSub, page.At, null) { IsOfRoute = true, Taker = page })
            .ToList();
        _uses.AddRange(listed);
        return listed.TrueForAll(use => use.Taker != page);
    }

    /// <summary>The value of a member of an object, whatever the case of its name.</summary>
    private static ExpressionSyntax? MemberOf(SyntaxNode made, string name) =>
        made.ChildNodes()
            .Select(member =>
                member switch
                {
                    AnonymousObjectMemberDeclaratorSyntax own => (
                        Name: LastName(own.NameEquals?.Name ?? own.Expression),
                        Value: own.Expression
                    ),
                    AssignmentExpressionSyntax set => (Name: LastName(set.Left), Value: set.Right),
                    _ => default,
                }
            )
            .FirstOrDefault(member => name.Equals(member.Name, StringComparison.OrdinalIgnoreCase))
            .Value;

    [GeneratedRegex(
        @"\bv1\.0(?:-\w+)?/(?<block>state|publish|bindings|secrets|configuration|invoke)/(?<name>[^/?]+)(?:/(?<topic>[\w.-]+))?"
    )]
    private static partial Regex SidecarPath();

    private static string? AsName(string? text) =>
        text is { Length: > 0 } && !text.Contains('{') && Redaction.Text(text) == text ? text : null;

    private static bool IsHttp(CalledDependency client) => client.Server == Libraries.Server.Http.Name;

    private static IEnumerable<InvocationExpressionSyntax?> CallsBy(CalledDependency client) =>
        client.Calls.Select(call =>
            call.SourceTree?.GetRoot()
                .FindNode(call.SourceSpan, getInnermostNodeForTie: true)
                .FirstAncestorOrSelf<InvocationExpressionSyntax>()
        );

    /// <summary>True for two names of one variable, parameter or field.</summary>
    private bool AreSame(ExpressionSyntax one, ExpressionSyntax? other) =>
        other is not null
        && LastName(one) is { } name
        && name == LastName(other)
        && _code.Locals.Find(name, one) == _code.Locals.Find(name, other)
        && one.SyntaxTree == other.SyntaxTree
        && one.FirstAncestorOrSelf<TypeDeclarationSyntax>() == other.FirstAncestorOrSelf<TypeDeclarationSyntax>();

    private static bool TakesItsFailure(CatchClauseSyntax handler) =>
        LastName(handler.Declaration?.Type)
            is null
                or nameof(Exception)
                or nameof(AggregateException)
                or "DaprException"
                or "InvocationException";

    private static ExpressionSyntax? ReceiverOf(InvocationExpressionSyntax call) =>
        (call.Expression as MemberAccessExpressionSyntax)?.Expression;

    private static string? LastName(SyntaxNode? written) =>
        written is VariableDeclaratorSyntax variable ? variable.Identifier.ValueText : written?.GetLastToken().ValueText;

    private ExpressionSyntax Written(ExpressionSyntax value) =>
        value is IdentifierNameSyntax name ? _code.Locals.ValueOf(name.Identifier.ValueText, name) ?? value : value;

    /// <summary>In the order of the parameters, as far as that matters; of a request that was made before, its own.</summary>
    private ExpressionSyntax[] ArgumentsOf(InvocationExpressionSyntax call)
    {
        var made = call.ArgumentList.Arguments is [var first, ..] ? Written(first.Expression) : null;
        var list =
            made is InvocationExpressionSyntax request && TreeNames.NameOf(request) == "CreateInvokeMethodRequest"
                ? request.ArgumentList
            : TreeNames.NameOf(call) == "InvokeBindingAsync" ? (made as BaseObjectCreationExpressionSyntax)?.ArgumentList
            : null;
        return
        [
            .. (list ?? call.ArgumentList)
                .Arguments.OrderBy(a =>
                    a.NameColon?.Name.Identifier.ValueText switch
                    {
                        null or "httpMethod" => 0,
                        "storeName" or "pubsubName" or "bindingName" or "appId" => 1,
                        "topicName" or "methodName" => 2,
                        _ => 3,
                    }
                )
                .Select(a => a.Expression),
        ];
    }

    private string IdOf(Use use) => $"code:{_assembly}/{use.Technology} {use.Name ?? use.Key}".TrimEnd();

    private IEnumerable<InvocationExpressionSyntax> CallsOf(string methods) =>
        methods
            .Split(' ')
            .SelectMany(method => _code.Declared.CallsNamed(method).Concat(_code.Declared.CallsNamed(method + "Async")));

    private string? TextOf(ExpressionSyntax? text) => text is null ? null : RouteText.TextOf(text, _work.FrameOf(text), _code);

    private string? NameIn(ExpressionSyntax? text) => AsName(TextOf(text));

    /// <summary>The name may stand in a setting, with a default behind <c>??</c>.</summary>
    private Use Naming(string technology, SyntaxNode at, ExpressionSyntax? name) =>
        NameIn(name) is { } text
            ? new(technology, at, text)
            : new(
                technology,
                at,
                name is not null && Written(name) is BinaryExpressionSyntax { OperatorToken.Text: "??" } choice
                    ? NameIn(choice.Right)
                    : null
            )
            {
                Key = name is not null && _settings.PathOf(name, _work.FrameOf(at)) is { Length: > 0 } key ? key : null,
            };

    /// <summary>By the type of what it is called on, else by how that is called or made.</summary>
    private bool IsOnClient(InvocationExpressionSyntax call) =>
        TreeNames.NameOf(call)!.Contains("Dapr", StringComparison.Ordinal)
        || (
            ReceiverOf(call) is { } receiver
            && _code.Expressions.TypeOf(receiver, _work.FrameOf(call)) is var type
            && type?.Declared is null
            && $"{type?.Name} {receiver} {Written(receiver)}".Contains("dapr", StringComparison.OrdinalIgnoreCase)
        );

    private IEnumerable<Use> OfClient() =>
        from row in OfClients
        from call in CallsOf(row.Methods)
        where IsOnClient(call)
        let all = ArgumentsOf(call)
        let verb = all is [var first, ..]
        && Written(first) is MemberAccessExpressionSyntax method
        && LastName(method.Expression) == nameof(HttpMethod)
            ? LastName(method)
            : null
        let arguments = all.Skip(verb is null ? 0 : 1)
        select Naming(
            row.Technology,
            call,
            row.Technology is Technology.DaprWorkflow or Technology.DaprScheduler ? null : arguments.FirstOrDefault()
        ) with
        {
            Topic = NameIn(arguments.ElementAtOrDefault(1)),
            Route =
                row.Technology == Technology.DaprApp
                    ? CalledRoutes.Route(verb ?? "POST", TextOf(arguments.ElementAtOrDefault(1)))
                    : null,
            ThrowsOwn = row.Technology != Technology.DaprWorkflow,
            IsAtStart = TreeNames.NameOf(call)!.StartsWith("Add", StringComparison.Ordinal),
        };

    /// <summary>Clients of HTTP and gRPC that are made for one app. Where no call on one is found, making it stands for them.</summary>
    private IEnumerable<Use> OfInvokers() =>
        from made in CallsOf("CreateInvokeHttpClient CreateInvokableHttpClient CreateInvocationInvoker")
        let app = made
            .ArgumentList.Arguments.FirstOrDefault(a => a.NameColon?.Name.Identifier.ValueText is null or "appId")
            ?.Expression
        where app is not null
        from call in CallsOn(made).Concat(HttpCallsOfWhoIsHanded(made)).DefaultIfEmpty(made)
        select Naming(Technology.DaprApp, call, app);

    /// <summary>Requests to the API of the sidecar, by clients of which no other host is known.</summary>
    private IEnumerable<Use> OfPaths() =>
        from client in _code.Clients.All
        where
            IsHttp(client)
            && client.Addresses.All(address =>
                SingleHost.IsLocal(address) || address.Contains("dapr", StringComparison.OrdinalIgnoreCase)
            )
        from call in CallsBy(client).OfType<InvocationExpressionSyntax>()
        let first = call.ArgumentList.Arguments.Select(a => Written(a.Expression)).FirstOrDefault()
        let path = SidecarPath()
            .Match(
                TextOf(
                    first is BaseObjectCreationExpressionSyntax { ArgumentList.Arguments: [_, var uri] } ? uri.Expression : first
                ) ?? ""
            )
        where path.Success
        let block = path.Groups["block"].Value switch
        {
            "publish" => "pubsub",
            "secrets" => "secretstores",
            var same => same,
        }
        select new Use(Technology.Dapr + block, call, AsName(path.Groups["name"].Value))
        {
            Topic = AsName(path.Groups["topic"].Value),
        };

    /// <summary>Requests that name their app in a header: of the request, of the client that sends it, or of the registration of that client.</summary>
    private IEnumerable<Use> OfHeaders() =>
        from added in CallsOf("Add TryAddWithoutValidation")
        let headers = ReceiverOf(added) as MemberAccessExpressionSyntax
        where
            LastName(headers) is "DefaultRequestHeaders" or "Headers"
            && added.ArgumentList.Arguments is [var header, _]
            && TextOf(header.Expression) == AppHeader
        let registration = added.FirstAncestorOrSelf<AnonymousFunctionExpressionSyntax>()?.Parent?.Parent?.Parent
            as InvocationExpressionSyntax
        from client in _code.Clients.All.Where(IsHttp)
        let isRegistered = !client.IsMadeThere
            && client.MadeAt.SourceTree == added.SyntaxTree
            && registration?.Expression.Span.IntersectsWith(client.MadeAt.SourceSpan) == true
        from call in CallsBy(client).OfType<InvocationExpressionSyntax>()
        where
            isRegistered
            || AreSame(headers.Expression, ReceiverOf(call))
            || AreSame(headers.Expression, call.ArgumentList.Arguments.FirstOrDefault()?.Expression)
        select Naming(Technology.DaprApp, call, added.ArgumentList.Arguments[1].Expression);

    /// <summary>The calls on what an expression gives, at once or through the variable or field that keeps it.</summary>
    private static IEnumerable<InvocationExpressionSyntax> CallsOn(ExpressionSyntax made)
    {
        var kept = made.Parent is EqualsValueClauseSyntax { Parent: VariableDeclaratorSyntax variable }
            ? variable
            : (SyntaxNode?)(made.Parent as AssignmentExpressionSyntax)?.Left;
        var around = kept?.Parent?.Parent is LocalDeclarationStatementSyntax { Parent: BlockSyntax block }
            ? block
            : made.Ancestors().First(a => a is TypeDeclarationSyntax or CompilationUnitSyntax);
        return around
            .DescendantNodes()
            .OfType<InvocationExpressionSyntax>()
            .Where(call => ReceiverOf(call) is { } on && (on == made || (kept is not null && LastName(on) == LastName(kept))));
    }

    /// <summary>Of the class that is made with a client; of all code where the container hands the client out.</summary>
    private IEnumerable<InvocationExpressionSyntax> HttpCallsOfWhoIsHanded(InvocationExpressionSyntax made)
    {
        var taker = made.Ancestors()
            .TakeWhile(a => a is not StatementSyntax)
            .FirstOrDefault(a => a is BaseObjectCreationExpressionSyntax or InvocationExpressionSyntax);
        IEnumerable<SyntaxNode> users = taker switch
        {
            ObjectCreationExpressionSyntax creation => _code
                .Declared.Named(TreeNames.NameOf(creation.Type) ?? "")
                .SelectMany(type => type.Parts),
            InvocationExpressionSyntax registration when RegistrationReader.Registers(TreeNames.NameOf(registration) ?? "") =>
                _code.Declared.Trees.Select(tree => tree.GetRoot()),
            _ => [],
        };
        var key =
            taker is InvocationExpressionSyntax { ArgumentList.Arguments: [var first, _] } keyed
            && TreeNames.NameOf(keyed)!.Contains("Keyed", StringComparison.Ordinal)
                ? first.Expression
                : null;
        return from call in users.SelectMany(user => user.DescendantNodes()).OfType<InvocationExpressionSyntax>()
            where
                HttpVerbs.Any(verb => TreeNames.NameOf(call)?.StartsWith(verb, StringComparison.Ordinal) == true)
                && ReceiverOf(call) is { } client
                && _code.Expressions.TypeOf(client, _work.FrameOf(call)) is { Name: nameof(HttpClient) } type
                && (type.Key == key?.ToString() || type.Key == TextOf(key))
                && !_code.Clients.All.Any(d => d.Addresses.Count > 0 && _code.Clients.AskedBy(call)?.Contains(d.Id) == true)
            select call;
    }

    private IEnumerable<Use> OfActors() =>
        (
            from made in CallsOf("CreateActorProxy")
                .Concat(
                    CallsOf("Create")
                        .Where(call =>
                            ReceiverOf(call)?.ToString().Contains("ActorProxy", StringComparison.OrdinalIgnoreCase) == true
                        )
                )
            let type = ArgumentsOf(made).Skip(1).Select(NameIn).FirstOrDefault(name => name is not null)
            from call in CallsOn(made).DefaultIfEmpty(made)
            select new Use(Technology.DaprActor, call, type) { Route = type is null ? null : WorkerEntries.ActorRoute + type }
        )
            .Concat(
                _code
                    .Declared.CallNames.Where(name => name.EndsWith("StateAsync", StringComparison.Ordinal))
                    .SelectMany(_code.Declared.CallsNamed)
                    .Where(call => LastName(ReceiverOf(call)) == "StateManager")
                    .Select(call => new Use(Technology.DaprActorState, call, null))
            )
            .Concat(CallsOf("RegisterReminder").Select(call => new Use(Technology.DaprScheduler, call, null)));

    /// <summary><c>[Topic]</c>, <c>WithTopic</c> and <c>[FromState]</c>.</summary>
    private IEnumerable<Use> OfRoutes() =>
        from node in _code
            .Declared.Trees.SelectMany(tree =>
                new[] { "Topic", "FromState" }.SelectMany(name =>
                    NameMentions.MentionsOfName(name, tree, _code.CancellationToken)
                )
            )
            .Select(name => name.Parent is QualifiedNameSyntax ? name.Parent.Parent : name.Parent)
            .OfType<AttributeSyntax>()
            .Concat<SyntaxNode>(CallsOf("WithTopic"))
        let arguments = NamedSettings.Assigned(node.ChildNodes().Last(), "PubsubName") is { } pubsub
            ? [pubsub, NamedSettings.Assigned(node.ChildNodes().Last(), "Name")!]
        : node is InvocationExpressionSyntax call ? ArgumentsOf(call)
        : [.. (((AttributeSyntax)node).ArgumentList?.Arguments ?? default).Select(a => a.Expression)]
        let isState = LastName((node as AttributeSyntax)?.Name) == "FromState"
        where isState || arguments.Length > 1
        select Naming(isState ? OfClients[0].Technology : Technology.DaprPubSub, node, arguments.FirstOrDefault()) with
        {
            IsOfRoute = true,
            Topic = NameIn(arguments.ElementAtOrDefault(1)),
        };

    /// <param name="Technology">The building block.</param>
    /// <param name="At">The call or attribute.</param>
    /// <param name="Name">Of the component, app or type of actor; null where the code does not show it.</param>
    private sealed record Use(string Technology, SyntaxNode At, string? Name)
    {
        /// <summary>The setting that holds the name.</summary>
        public string? Key { get; init; }

        public string? Topic { get; init; }

        public string? Route { get; init; }

        /// <summary>True where a failure comes as a <c>DaprException</c>, and not as one of HTTP or gRPC.</summary>
        public bool ThrowsOwn { get; init; }

        public bool IsAtStart { get; init; }

        /// <summary>True where the sidecar asks it and then calls the program.</summary>
        public bool IsOfRoute { get; init; }

        /// <summary>The route that takes its messages, where it does not stand at that route.</summary>
        public Entry? Taker { get; init; }

        public SyntaxNode Shown =>
            At is InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax access } ? access.Name : At;

        public Location Place => Shown.GetLocation();
    }
}

namespace SpofAnalyzers.Entries;

/// <summary>Work that no request starts: hosted services, consumers of messages, scheduled jobs, methods of gRPC services and hubs, Azure Functions.</summary>
internal sealed class WorkerEntries(ProgramCode code, EntryWork work, RouteGuards guards) : IEntrySource
{
    /// <summary>What the sidecar of Dapr asks of a program for an actor, before its type.</summary>
    public const string ActorRoute = "PUT /actors/";

    private const string CallContext = "ServerCallContext";
    private const string ConsumerSuffix = "Consumer";

    private static readonly string[] Subscriptions = ["Subscribe", "SubscribeAsync", "SubscribeDynamic", "AddSubscription"];

    private static readonly (string Base, string Method, EntryForm Form)[] Kinds =
    [
        ("BackgroundService", "ExecuteAsync", EntryForm.Background),
        ("IHostedService", "StartAsync", EntryForm.Background),
        ("IConsumer", "Consume", EntryForm.Consumer),
        ("IHandleMessages", "Handle", EntryForm.Consumer),
        ("IJob", "Execute", EntryForm.Job),
        ("IInvocable", "Invoke", EntryForm.Job),
    ];

    public IEnumerable<Entry> Find()
    {
        var found = new HashSet<DeclaredType>();
        foreach (var (name, method, form) in Kinds)
        {
            foreach (
                var type in code
                    .Hierarchy.ClassesBelowLibrary(name)
                    .Where(t => found.Add(t.Declared!) && (form != EntryForm.Background || code.Services.KnowsAny(t)))
            )
            {
                var said =
                    form switch
                    {
                        EntryForm.Background => "background ",
                        EntryForm.Consumer => "consume ",
                        _ => "job ",
                    } + type.Name;
                yield return new Entry(form, said, type.Declared!.Parts[0], [.. work.OfMethods(type, method)])
                {
                    Asks = form == EntryForm.Consumer ? code.Clients.Brokers : [],
                };
            }
        }

        foreach (
            var entry in OfOwnConsumers()
                .Concat(OfSubscriptions())
                .Where(e => found.Add(e.Type.Declared!))
                .Select(e => e.Entry)
                .Concat(OfRemoteMethods())
                .Concat(OfFunctions())
                .Concat(OfActors())
        )
        {
            yield return entry;
        }
    }

    /// <summary>Classes with an interface of our own that has the shape of a consumer: its name says so, and its methods take the message.</summary>
    private IEnumerable<(CodeType Type, Entry Entry)> OfOwnConsumers() =>
        from contract in code.Declared.All
        where contract.IsInterface && contract.Name.EndsWith(ConsumerSuffix, StringComparison.Ordinal) && contract.Arity > 0
        from declared in code.Declared.Extending(contract.Name)
        where !declared.IsAbstract && !declared.IsInterface
        let type = code.Types.Open(declared)
        select (
            type,
            new Entry(
                EntryForm.Consumer,
                "consume " + type.Name,
                declared.Parts[0],
                [.. contract.Methods.SelectMany(m => work.OfMethods(type, m.Identifier.ValueText))]
            )
            {
                Asks = code.Clients.Brokers,
            }
        );

    /// <summary>Handlers that are named to a bus of our own together with their message: <c>bus.Subscribe&lt;OrderPaid, OrderPaidHandler&gt;()</c>.</summary>
    private IEnumerable<(CodeType Type, Entry Entry)> OfSubscriptions() =>
        from name in Subscriptions
        from call in code.Declared.CallsNamed(name)
        let written = (RegistrationReader.TypeArgumentsOf(call)?.Arguments ?? default)
            .Select(a => code.Types.Read(a, work.FrameOf(call).Arguments))
            .ToArray()
        where written.Length > 0 && written[written.Length - 1]?.Declared is not null
        from type in written[written.Length - 1] is { IsConcrete: true } handler
            ? [handler]
            : code.Hierarchy.Implementers(written[written.Length - 1]!)
        let methods = code
            .Hierarchy.Supertypes(type)
            .Where(t => t.Declared is { IsInterface: true })
            .SelectMany(t => t.Declared!.Methods)
            .Select(m => m.Identifier.ValueText)
            .Distinct()
            .ToArray()
        where methods.Length > 0
        select (
            type,
            new Entry(
                EntryForm.Consumer,
                "consume " + type.Name,
                type.Declared!.Parts[0],
                [.. methods.SelectMany(m => work.OfMethods(type, m))]
            )
            {
                Asks = code.Clients.Brokers,
            }
        );

    /// <summary>The overrides that are handed the context of a gRPC call, and the public methods of a hub.</summary>
    private IEnumerable<Entry> OfRemoteMethods()
    {
        HashSet<CodeType> hubs = [.. code.Hierarchy.ClassesBelowLibrary("Hub")];
        foreach (var declared in Array.FindAll(code.Declared.All, t => !t.IsAbstract && !t.IsInterface && t.Bases.Length > 0))
        {
            var isGrpc = declared.Methods.Any(m =>
                m.Modifiers.Any(SyntaxKind.OverrideKeyword)
                && m.ParameterList.Parameters.Any(p => p.Type is not null && TreeNames.NameOf(p.Type) == CallContext)
            );
            var type = code.Types.Open(declared);
            if (!isGrpc && !hubs.Contains(type))
            {
                continue;
            }

            foreach (
                var method in declared.Methods.Where(m =>
                    m.Modifiers.Any(SyntaxKind.PublicKeyword)
                    && (m.Modifiers.Any(SyntaxKind.OverrideKeyword) == isGrpc || m.Identifier.ValueText == "OnConnectedAsync")
                )
            )
            {
                var name = (isGrpc ? "grpc " : "hub ") + declared.Name + "/" + method.Identifier.ValueText;
                yield return new Entry(
                    isGrpc ? EntryForm.GrpcMethod : EntryForm.HubMethod,
                    name,
                    method,
                    [
                        .. work.OfMethod(type, method, type),
                        .. guards.BeforeMethod(type, Attributes.In(method.AttributeLists), "MapGrpcService", "MapHub"),
                    ]
                );
            }
        }
    }

    /// <summary>Azure Functions, by the trigger on one of their parameters. Routes have the prefix that <c>host.json</c> has by default.</summary>
    private IEnumerable<Entry> OfFunctions() =>
        from declared in code.Declared.All
        where declared.Methods.Exists(m => m.AttributeLists.Count > 0)
        from method in declared.Methods
        from function in method
            .AttributeLists.SelectMany(l => l.Attributes)
            .Where(a => TreeNames.NameOf(a.Name) is "Function" or "FunctionName")
        from trigger in method.ParameterList.Parameters.SelectMany(p => p.AttributeLists).SelectMany(l => l.Attributes)
        let kind = TreeNames.NameOf(trigger.Name) ?? ""
        where kind.EndsWith("Trigger", StringComparison.Ordinal)
        let name = TextsOf(function, null).FirstOrDefault() ?? method.Identifier.ValueText
        let type = code.Types.Open(declared)
        let form = kind switch
        {
            "HttpTrigger" => EntryForm.Route,
            "TimerTrigger" => EntryForm.Job,
            _ => EntryForm.Consumer,
        }
        from said in form == EntryForm.Route
            ? TextsOf(trigger, null)
                .DefaultIfEmpty("ANY")
                .Select(verb => $"{verb.ToUpperInvariant()} /api/{TextsOf(trigger, "Route").FirstOrDefault() ?? name}")
            : [(form == EntryForm.Job ? "job " : "consume ") + name]
        select new Entry(form, said, method, [.. work.OfMethod(type, method, type)]);

    /// <summary>Each type of actor of Dapr, with all its methods.</summary>
    private IEnumerable<Entry> OfActors() =>
        from call in code.Declared.CallsNamed("RegisterActor")
        from written in RegistrationReader.TypeArgumentsOf(call)?.Arguments ?? default
        let type = code.Types.Read(written, work.FrameOf(call).Arguments)
        where type?.Declared is not null
        let name = call.ArgumentList.Arguments.Select(a => RouteText.TextOf(a.Expression, work.FrameOf(call), code))
            .FirstOrDefault()
            ?? type.Declared!.Attributes.SelectMany(attribute => TextsOf(attribute, "TypeName")).FirstOrDefault()
            ?? type.Name
        select new Entry(
            EntryForm.Route,
            ActorRoute + name,
            type.Declared!.Parts[0],
            [.. type.Declared.Methods.SelectMany(method => work.OfMethod(type, method, type))]
        );

    /// <summary>The texts among the arguments of an attribute that have this name, or none.</summary>
    private static IEnumerable<string> TextsOf(AttributeSyntax attribute, string? name) =>
        (attribute.ArgumentList?.Arguments ?? default)
            .Where(a => a.NameEquals?.Name.Identifier.ValueText == name)
            .Select(a => (a.Expression as LiteralExpressionSyntax)?.Token.Value)
            .OfType<string>();
}

using Spof.Code.EntryPoints;
using Spof.Code.Mapping;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.Interpreter;

/// <summary>
/// Finds the routes that the Dapr sidecar calls. A route that subscribes to a topic is a consumer and requires its pub/sub
/// component.
/// </summary>
internal sealed class DaprSubscriptions : IIntrinsic
{
    private const string PubSubNameMember = "pubsubname";

    private readonly DaprIntrinsics _dapr;
    private readonly CallGraph _graph;
    private readonly List<(Instance Subscription, SyntaxNode At)> _serializedSubscriptions = [];

    public DaprSubscriptions(DaprIntrinsics dapr, CallGraph graph)
    {
        _dapr = dapr;
        _graph = graph;
        graph.Intrinsics.Insert(0, this);
    }

    public List<Gap> Gaps { get; } = [];

    /// <summary>Records the subscriptions that a route passes to a serializer.</summary>
    public Value? Evaluate(EvaluatedCall call, CallScope scope)
    {
        foreach (var argument in call.Arguments)
        {
            if (call.Kind == CallKind.Method && argument.Value is Instance { Elements.Count: > 0 } list)
            {
                _serializedSubscriptions.AddRange(FindSubscriptions(list).Select(subscription => (subscription, call.Syntax)));
            }
        }

        return null;
    }

    /// <summary>
    /// Adds the Dapr calls that precede each route, and returns the entry points with subscribers as consumers.
    /// </summary>
    public IEnumerable<ProgramEntryPoint> ApplySubscriptions(IReadOnlyList<ProgramEntryPoint> entries)
    {
        var consumers = entries.Where(entry => entry.Category == EntryKind.Route && AddCallsDeclaredOnRoute(entry)).ToHashSet();
        if (entries.FirstOrDefault(entry => IsRoute(entry, "/dapr/subscribe", "GET")) is { } subscriptionRoute)
        {
            consumers.UnionWith(AddListedSubscriptions(subscriptionRoute, entries));
        }

        return entries.Select(entry => consumers.Contains(entry) ? ToConsumer(entry) : entry);
    }

    /// <summary>Turns a route such as "POST /orders" into the message consumer "consume /orders".</summary>
    private static ProgramEntryPoint ToConsumer(ProgramEntryPoint route) =>
        route with
        {
            Category = EntryKind.Consumer,
            Name = "consume " + route.Name.Split(' ', 2)[1],
        };

    private static bool IsRoute(ProgramEntryPoint entry, string path, string method) =>
        entry.Name.Split(' ', 2) is [var verb, var routePath]
        && (verb == method || verb == "ANY")
        && routePath.Equals(path, StringComparison.OrdinalIgnoreCase);

    /// <summary>Returns the value of an object's member, ignoring the case of its name; null if there is none.</summary>
    private static Value? FindMember(Instance instance, string name) =>
        instance
            .Members.FirstOrDefault(member => member.Key.Split('.')[^1].Equals(name, StringComparison.OrdinalIgnoreCase))
            .Value;

    private static IEnumerable<Instance> FindSubscriptions(Value value) =>
        ((value as Instance)?.Elements ?? [])
            .Select(element => element.Value)
            .OfType<Instance>()
            .Where(item => FindMember(item, PubSubNameMember) is not null);

    /// <summary>Returns the paths of a subscription, including those of its routing rules.</summary>
    private static IEnumerable<Value> GetPaths(Instance subscription)
    {
        var routes = FindMember(subscription, "routes") as Instance;
        var ruleList = routes is null ? null : FindMember(routes, "rules") as Instance;
        var rules = ruleList?.Contents.OfType<Instance>() ?? [];
        return rules
            .Select(rule => FindMember(rule, "path"))
            .Append(routes is null ? null : FindMember(routes, "default"))
            .Append(FindMember(subscription, "route"))
            .OfType<Value>();
    }

    /// <summary>Reads <c>[Topic]</c>, <c>WithTopic</c> and <c>[FromState]</c>. Returns true for a subscriber.</summary>
    private bool AddCallsDeclaredOnRoute(ProgramEntryPoint entry)
    {
        var stateLookups = entry
            .Attributes.Where(attribute => attribute.IsOrDerivesFrom("FromState"))
            .Select(attribute => attribute.ToCall(_graph));
        foreach (var state in stateLookups)
        {
            _dapr.AddCall(
                DaprIntrinsics.StateStoreTechnology,
                state[0],
                state.Syntax,
                entry.Scope with
                {
                    Location = state.Syntax,
                }
            );
        }

        var conventions = _graph
            .Log.Find("WithTopic")
            .Where(call => entry.MappingCall is { } mapping && call.GetChain().Contains(mapping));
        var topics = entry
            .Attributes.Where(attribute => attribute.IsOrDerivesFrom("Topic"))
            .Select(attribute => attribute.ToCall(_graph))
            .Concat(conventions)
            .ToList();
        topics.RemoveAll(topic => topic[0] is not Instance && topic.Arguments.Length < 2);
        foreach (var topic in topics)
        {
            var options = topic[0] as Instance;
            var component = options is null ? topic.FindArgument("pubsubName", 0) : FindMember(options, PubSubNameMember);
            var topicName = options is null ? topic.FindArgument("name", 1) : FindMember(options, "Name");
            Subscribe(entry, component, topicName, topic.NameSyntax);
        }

        return topics.Count > 0;
    }

    private void Subscribe(ProgramEntryPoint entry, Value? component, Value? topic, SyntaxNode location)
    {
        _dapr.AddCall(TechnologyIds.DaprPubSub, component, location, entry.Scope with { Location = location });
        _dapr.AddMessage(isSent: false, topic, location);
    }

    /// <summary>
    /// Adds the subscriptions that the <c>/dapr/subscribe</c> route returns, and returns the routes that handle them. If the
    /// handler of a subscription is not found, the <c>/dapr/subscribe</c> route itself is treated as its consumer.
    /// </summary>
    private List<ProgramEntryPoint> AddListedSubscriptions(
        ProgramEntryPoint subscriptionRoute,
        IReadOnlyList<ProgramEntryPoint> entries
    )
    {
        var subscriptions = FindSubscriptions(subscriptionRoute.Result)
            .Select(subscription => (subscription, subscriptionRoute.Location))
            .Concat(_serializedSubscriptions)
            .DistinctBy(pair => pair.Item1);
        var consumers = new List<ProgramEntryPoint>();
        foreach (var (subscription, at) in subscriptions)
        {
            foreach (var path in GetPaths(subscription).Select(path => path.AsString).DefaultIfEmpty())
            {
                var consumer = entries.FirstOrDefault(entry => path is not null && IsRoute(entry, "/" + path.Trim('/'), "POST"))
                    ?? subscriptionRoute;
                Subscribe(consumer, FindMember(subscription, PubSubNameMember), FindMember(subscription, "topic"), at);
                consumers.Add(consumer);
            }
        }

        if (consumers.Count == 0)
        {
            Subscribe(subscriptionRoute, component: null, topic: null, subscriptionRoute.Location);
            consumers.Add(subscriptionRoute);
        }

        if (consumers.Contains(subscriptionRoute))
        {
            const string Reason =
                "Some subscriptions at '/dapr/subscribe' could not be read, so it is unknown which routes receive messages.";
            Gaps.Add(new(EvidenceMapper.ToEvidence(subscriptionRoute.Location).At, Reason));
        }

        return consumers;
    }
}

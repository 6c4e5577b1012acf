using Spof.Manifests.Aspire.CSharp;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Aspire;

/// <summary>Collects the routes and clusters that an AppHost configures for YARP, in the shape of YARP's settings.</summary>
internal sealed class YarpBuilder(Interpreter program, AppResource gateway)
{
    private const string ClusterKey = "Cluster";
    private const string RouteTypeName = "Route";

    /// <summary>Returns the builder object that is passed to the <c>WithConfiguration</c> callback.</summary>
    public Value ToValue() =>
        Instance.Answering(call =>
            (call.Name, call.Values.LastOrDefault()) switch
            {
                ("AddCluster", { } target) => Cluster(target),
                ("AddRoute", { } target) => Route(
                    call.Arguments.Count > 1 ? call[0] : "/{**rest}",
                    GetOrCreateCluster(target),
                    call
                ),
                _ => null,
            }
        );

    /// <summary>Creates an object that reports each method call to a callback and returns itself.</summary>
    private static Instance Fluent(string type, Action<Instance, MethodCall> change)
    {
        Instance? instance = null;
        return instance = new(type)
        {
            Methods = call =>
            {
                change(instance!, call);
                return new(instance);
            },
        };
    }

    private static void ApplyClusterCall(Instance cluster, MethodCall call)
    {
        var key = call.Name switch
        {
            "WithHealthCheckConfig" => "HealthCheck",
            "WithSessionAffinityConfig" => "SessionAffinity",
            var other => other,
        };
        cluster.Members[key] = call[0];
    }

    private static void ApplyRouteCall(Instance route, MethodCall call)
    {
        if (call.Name == "WithMatchPath")
        {
            route.Part("Match").Members["Path"] = call[0];
        }
        else if (call.Name == "WithMatchHosts")
        {
            route.Part("Match").Members["Hosts"] = call[0].IsList ? call[0] : Value.ListOf(call.Values);
        }
        else if (call.Name.Split("WithTransform") is ["", ['P', 'a', 't', 'h', ..] transform])
        {
            var transforms = route.Part("Transforms");
            var transformKey = transform.Replace("RouteValues", "Pattern", StringComparison.Ordinal);
            transforms.Fill(($"{transforms.Members.Count}", Instance.With((transformKey, call[0]))));
        }
    }

    private Value GetOrCreateCluster(Value target) => target.Data is Instance { Type: ClusterKey } ? target : Cluster(target);

    private Value Cluster(Value targets)
    {
        var cluster = Fluent(ClusterKey, ApplyClusterCall);
        var destinations = (targets.IsList ? targets.Items : [targets]).Select(
            (target, index) => ($"d{index}", Instance.With(("Address", program.TextOf(target))))
        );
        return cluster.Fill(("Destinations", Instance.With([.. destinations])));
    }

    private Value Route(Value path, Value cluster, MethodCall call)
    {
        var route = Fluent(RouteTypeName, ApplyRouteCall);
        var routeValue = route.Fill(("Match", Instance.With(("Path", path))), ("ClusterId", ClusterKey), (ClusterKey, cluster));
        gateway.Routes.Add(routeValue with { At = call.At });
        return new(route);
    }
}

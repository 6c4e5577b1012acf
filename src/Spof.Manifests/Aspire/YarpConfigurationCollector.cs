using Spof.Manifests.Aspire.CSharp;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Aspire;

/// <summary>Collects the routes and clusters that an AppHost configures for YARP, in the shape of YARP's settings.</summary>
internal sealed class YarpConfigurationCollector(CSharpInterpreter interpreter, AppResource gateway)
{
    private const string ClusterKey = "Cluster";
    private const string RouteTypeName = "Route";

    /// <summary>Returns the builder object that is passed to the <c>WithConfiguration</c> callback.</summary>
    public Value ToValue() =>
        InterpretedObject.FromCallHandler(call =>
            (call.Name, call.ArgumentValues.LastOrDefault()) switch
            {
                ("AddCluster", { } target) => CreateCluster(target),
                ("AddRoute", { } target) => AddRoute(
                    call.Arguments.Count > 1 ? call[0] : "/{**rest}",
                    GetOrCreateCluster(target),
                    call
                ),
                _ => null,
            }
        );

    /// <summary>Creates an object that reports each method call to a callback and returns itself.</summary>
    private static InterpretedObject CreateFluentObject(string type, Action<InterpretedObject, InterpretedCall> onCall)
    {
        InterpretedObject? instance = null;
        return instance = new(type)
        {
            CallHandler = call =>
            {
                onCall(instance!, call);
                return new(instance);
            },
        };
    }

    private static void ApplyClusterCall(InterpretedObject cluster, InterpretedCall call)
    {
        var key = call.Name switch
        {
            "WithHealthCheckConfig" => "HealthCheck",
            "WithSessionAffinityConfig" => "SessionAffinity",
            var other => other,
        };
        cluster.Members[key] = call[0];
    }

    private static void ApplyRouteCall(InterpretedObject route, InterpretedCall call)
    {
        if (call.Name == "WithMatchPath")
        {
            route.GetOrCreateMemberObject("Match").Members["Path"] = call[0];
        }
        else if (call.Name == "WithMatchHosts")
        {
            route.GetOrCreateMemberObject("Match").Members["Hosts"] = call[0].IsList
                ? call[0]
                : Value.CreateList(call.ArgumentValues);
        }
        else if (call.Name.Split("WithTransform") is ["", ['P', 'a', 't', 'h', ..] transform])
        {
            var transforms = route.GetOrCreateMemberObject("Transforms");
            var transformKey = transform.Replace("RouteValues", "Pattern", StringComparison.Ordinal);
            transforms.InitializeMembers(($"{transforms.Members.Count}", InterpretedObject.FromMembers((transformKey, call[0]))));
        }
    }

    private Value GetOrCreateCluster(Value target) =>
        target.Data is InterpretedObject { Type: ClusterKey } ? target : CreateCluster(target);

    private Value CreateCluster(Value targets)
    {
        var cluster = CreateFluentObject(ClusterKey, ApplyClusterCall);
        var destinations = (targets.IsList ? targets.Items : [targets]).Select(
            (target, index) => ($"d{index}", InterpretedObject.FromMembers(("Address", interpreter.ConvertToText(target))))
        );
        return cluster.InitializeMembers(("Destinations", InterpretedObject.FromMembers([.. destinations])));
    }

    private Value AddRoute(Value path, Value cluster, InterpretedCall call)
    {
        var route = CreateFluentObject(RouteTypeName, ApplyRouteCall);
        var routeValue = route.InitializeMembers(
            ("Match", InterpretedObject.FromMembers(("Path", path))),
            ("ClusterId", ClusterKey),
            (ClusterKey, cluster)
        );
        gateway.Routes.Add(routeValue with { At = call.At });
        return new(route);
    }
}

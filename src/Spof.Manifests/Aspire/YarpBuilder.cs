using Spof.Manifests.Aspire.CSharp;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Aspire;

/// <summary>Collects the routes and clusters that an app host gives to YARP, in the shape of YARP's own settings.</summary>
internal sealed class YarpBuilder(Interpreter program, AppResource gateway)
{
    public Value ToValue() =>
        Instance.Answering(call =>
            (call.Name, call.Values.LastOrDefault()) switch
            {
                ("AddCluster", { } target) => Cluster(target),
                ("AddRoute", { } target) => Route(
                    call.Arguments.Count > 1 ? call[0] : "/{**rest}",
                    target.Data is Instance { Type: nameof(Cluster) } ? target : Cluster(target),
                    call
                ),
                _ => null,
            }
        );

    private static Instance Fluent(string type, Action<Instance, MethodCall> change)
    {
        Instance? made = null;
        return made = new(type)
        {
            Methods = call =>
            {
                change(made!, call);
                return new(made);
            },
        };
    }

    private Value Cluster(Value targets) =>
        Fluent(nameof(Cluster), (cluster, call) => cluster.Members[
                    call.Name switch
                    {
                        "WithHealthCheckConfig" => "HealthCheck",
                        "WithSessionAffinityConfig" => "SessionAffinity",
                        var other => other,
                    }
                ] = call[0])
            .Fill(
                (
                    "Destinations",
                    Instance.With([
                        .. (targets.IsList ? targets.Items : [targets]).Select(
                            (target, index) => ($"d{index}", Instance.With(("Address", program.TextOf(target))))
                        ),
                    ])
                )
            );

    private Value Route(Value path, Value cluster, MethodCall added)
    {
        var made = Fluent(nameof(Route), (route, call) => _ = call.Name switch
            {
                "WithMatchPath" => route.Part("Match").Members["Path"] = call[0],
                "WithMatchHosts" => route.Part("Match").Members["Hosts"] = call[0].IsList ? call[0] : Value.ListOf(call.Values),
                _ when call.Name.Split("WithTransform") is ["", ['P', 'a', 't', 'h', ..] transform] => route
                    .Part("Transforms")
                    .Fill(
                        (
                            $"{route.Part("Transforms").Members.Count}",
                            Instance.With((transform.Replace("RouteValues", "Pattern", StringComparison.Ordinal), call[0]))
                        )
                    ),
                _ => Value.Null,
            });
        gateway.Routes.Add(
            made.Fill(("Match", Instance.With(("Path", path))), ("ClusterId", nameof(Cluster)), (nameof(Cluster), cluster)) with
            {
                At = added.At,
            }
        );
        return new(made);
    }
}

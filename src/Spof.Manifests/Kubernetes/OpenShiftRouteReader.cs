using Spof.Shared;

namespace Spof.Manifests.Kubernetes;

/// <summary>Reads OpenShift Routes. Each sends the public requests for one host and path to one or more Services.</summary>
internal sealed class OpenShiftRouteReader(KubernetesObjectSet objects)
{
    public List<RouteDeclaration> Routes { get; } = [];

    public IEnumerable<ExposureDeclaration> Exposures =>
        Routes.Select(route => new ExposureDeclaration(route.Id, ExposureKind.Ingress, route.Id, null, route.At));

    public void Read() => objects.ReadEach(objects.GetByKind("Route"), Read);

    private void Read(KubernetesObject route)
    {
        var targets = (route.Spec?["alternateBackends"]?.Items ?? []).Prepend(route.Spec?["to"]);
        ImmutableArray<BackendDeclaration> backends =
        [
            .. from target in targets
            where target?["name"]?.Text is not null && target["weight"]?.IntegerValue != 0
            select CreateBackend(route, target["name"]!),
        ];
        if (backends.IsEmpty)
        {
            return;
        }

        var path = Redaction.RedactPath(route.Spec!["path"]?.Text is { Length: > 0 } stated ? stated : "/");
        Routes.Add(
            new RouteDeclaration
            {
                Id = ChildId.Format(route.Id, path),
                Host = route.Spec["host"]?.Text is { Length: > 0 } host ? host : null,
                Path = path,
                Backends = backends,
                IsPublic = true,
                At = route.ToEvidence(),
            }
        );
    }

    private BackendDeclaration CreateBackend(KubernetesObject route, YamlNode service)
    {
        // A number is a port of the pods, not of the Service. Only a name selects a port of the Service.
        var port = route.Spec!.Find("port", "targetPort") is { IntegerValue: null } portName ? portName : null;
        return IngressReader.CreateServiceBackend(objects, service.Text!, route.Namespace, port, service.At);
    }
}

using Spof.Shared;

namespace Spof.Manifests.Kubernetes;

/// <summary>Finds the declared workload that serves an Ingress class.</summary>
internal sealed class IngressControllerResolver(KubernetesObjectSet objects, IReadOnlyList<ParsedWorkload> workloads)
{
    private const string ControllerClassOption = "--controller-class=";
    private const string IngressClassOption = "--ingress-class=";

    /// <summary>The known controllers: the prefix of <c>spec.controller</c>, the usual class, and label or image names.</summary>
    private static readonly (string Controller, string ClassName, string[] Names)[] KnownControllers =
    [
        ("k8s.io/ingress-nginx", "nginx", ["ingress-nginx", "nginx-ingress-controller"]),
        ("nginx.org/ingress-controller", "nginx", ["nginx-ingress"]),
        ("traefik.io/ingress-controller", "traefik", ["traefik"]),
        ("haproxy.org/ingress-controller", "haproxy", ["kubernetes-ingress", "haproxy-ingress"]),
        ("haproxy-ingress.github.io/controller", "haproxy", ["haproxy-ingress"]),
        ("ingress-controllers.konghq.com/kong", "kong", ["kong", "ingress-kong"]),
        ("projectcontour.io", "contour", ["contour", "envoy"]),
    ];

    private readonly Dictionary<string, string?> _controllerIdsByClass = new(StringComparer.Ordinal);

    /// <summary>
    /// The declared Ingress classes whose controller was found among the workloads. The default class appears a second time
    /// with an empty name, which matches the Ingresses that specify no class.
    /// </summary>
    public IEnumerable<ServedIngressClass> ServedClasses =>
        from declared in objects.GetByKind("IngressClass")
        let controller = _controllerIdsByClass.GetOrAdd(declared.Name, FindControllerIdForClass)
        where controller is not null
        from name in declared.Name == GetDefaultClass() ? [declared.Name, ""] : new[] { declared.Name }
        select new ServedIngressClass(
            name,
            controller,
            new(EvidenceLayer.Manifest, declared.At, $"IngressClass {declared.Name}")
        );

    /// <summary>Returns the class of an Ingress, or null if it specifies none and there is no default class.</summary>
    public string? GetIngressClass(KubernetesObject ingress) =>
        ingress.Spec?["ingressClassName"]?.Text ?? ingress.GetAnnotation("kubernetes.io/ingress.class") ?? GetDefaultClass();

    /// <summary>Returns the ID of the workload that serves an Ingress, or null if it is undeclared or ambiguous.</summary>
    public string? FindControllerId(KubernetesObject ingress) =>
        GetIngressClass(ingress) is { } name
            ? _controllerIdsByClass.GetOrAdd(name, FindControllerIdForClass)
            : _controllerIdsByClass.GetOrAdd("", _ => FindOnlyControllerId());

    private string? GetDefaultClass() =>
        objects
            .GetByKind("IngressClass")
            .FirstOrDefault(c => c.GetAnnotation("ingressclass.kubernetes.io/is-default-class") == "true")
            ?.Name;

    private string? FindControllerIdForClass(string className)
    {
        var controller = objects.Find("IngressClass", "", className)?.Spec?["controller"]?.Text;
        return FindSingleWorkloadId(w => controller is not null && HasArgument(w, ControllerClassOption + controller))
            ?? FindSingleWorkloadId(w => HasArgument(w, IngressClassOption + className))
            ?? FindSingleWorkloadId(w => IsKnownController(w, className, controller));
    }

    /// <summary>Returns the only ingress controller, unless classes are declared, which an Ingress must then select.</summary>
    private string? FindOnlyControllerId() =>
        objects.GetByKind("IngressClass").Count > 0
            ? null
            : FindSingleWorkloadId(workload =>
                KnownControllers
                    .SelectMany(product => product.Names)
                    .Any(name => name.Contains("ingress", StringComparison.Ordinal) && HasLabelOrImageName(workload, name))
            );

    private string? FindSingleWorkloadId(Func<ParsedWorkload, bool> predicate)
    {
        var found = workloads.Where(w => w.Declaration.Role == WorkloadRole.Service && predicate(w)).Take(2).ToList();
        return found is [var only] ? only.Declaration.Id : null;
    }

    private static bool HasArgument(ParsedWorkload workload, string argument) =>
        workload.Containers.Any(c => c.View.Arguments.Any(a => a.Text == argument));

    private static bool IsKnownController(ParsedWorkload workload, string className, string? controller)
    {
        foreach (var product in KnownControllers)
        {
            var matchesClass = controller is null
                ? product.ClassName == className
                : controller.StartsWith(product.Controller, StringComparison.Ordinal);
            if (matchesClass && product.Names.Any(n => HasLabelOrImageName(workload, n)))
            {
                return true;
            }
        }

        return false;
    }

    // ingress-nginx puts the same name label on its default backend and admission jobs, so the component is checked too.
    private static bool HasLabelOrImageName(ParsedWorkload workload, string name)
    {
        var label = workload.Labels?["app.kubernetes.io/name"]?.Text ?? workload.Labels?["app"]?.Text;
        var component = workload.Labels?["app.kubernetes.io/component"]?.Text;
        return (label == name && component is null or "controller") || workload.Containers.Any(c => c.View.ImageName == name);
    }
}

using Spof.Text;

namespace Spof.Manifests.Kubernetes;

/// <summary>Finds the declared workload that serves an Ingress class.</summary>
internal sealed class IngressControllers(ObjectSet objects, IReadOnlyList<WorkloadReading> workloads)
{
    private const string DefaultClassController = "--controller-class=";
    private const string ClassOption = "--ingress-class=";

    /// <summary>The known controllers: the prefix of <c>spec.controller</c>, the usual class, and label or image names.</summary>
    private static readonly (string Controller, string ClassName, string[] Names)[] Products =
    [
        ("k8s.io/ingress-nginx", "nginx", ["ingress-nginx", "nginx-ingress-controller"]),
        ("nginx.org/ingress-controller", "nginx", ["nginx-ingress"]),
        ("traefik.io/ingress-controller", "traefik", ["traefik"]),
        ("haproxy.org/ingress-controller", "haproxy", ["kubernetes-ingress", "haproxy-ingress"]),
        ("haproxy-ingress.github.io/controller", "haproxy", ["haproxy-ingress"]),
        ("ingress-controllers.konghq.com/kong", "kong", ["kong", "ingress-kong"]),
        ("projectcontour.io", "contour", ["contour", "envoy"]),
    ];

    private readonly Dictionary<string, string?> _byClass = new(StringComparer.Ordinal);

    /// <summary>The declared Ingress classes whose controller is known.</summary>
    public IEnumerable<ServedClass> Served =>
        from declared in objects.OfKind("IngressClass")
        let controller = _byClass.GetOrAdd(declared.Name, Find)
        where controller is not null
        from name in declared.Name == DefaultClass() ? [declared.Name, ""] : new[] { declared.Name }
        select new ServedClass(name, controller, new(EvidenceLayer.Manifest, declared.At, $"IngressClass {declared.Name}"));

    /// <summary>Returns the class of an Ingress, or null if it specifies none and there is no default class.</summary>
    public string? ClassOf(KubernetesObject ingress) =>
        ingress.Spec?["ingressClassName"]?.Text ?? ingress.Annotation("kubernetes.io/ingress.class") ?? DefaultClass();

    /// <summary>Returns the ID of the workload that serves an Ingress, or null if it is undeclared or ambiguous.</summary>
    public string? ControllerOfIngress(KubernetesObject ingress) =>
        ClassOf(ingress) is { } name ? _byClass.GetOrAdd(name, Find) : null;

    private string? DefaultClass() =>
        objects
            .OfKind("IngressClass")
            .FirstOrDefault(c => c.Annotation("ingressclass.kubernetes.io/is-default-class") == "true")
            ?.Name;

    private string? Find(string className)
    {
        var controller = objects.Find("IngressClass", "", className)?.Spec?["controller"]?.Text;
        return Only(w => controller is not null && HasArgument(w, DefaultClassController + controller))
            ?? Only(w => HasArgument(w, ClassOption + className))
            ?? Only(w => IsProduct(w, className, controller));
    }

    private string? Only(Func<WorkloadReading, bool> serves)
    {
        var found = workloads.Where(w => w.Declaration.Role == WorkloadRole.Service && serves(w)).Take(2).ToList();
        return found is [var only] ? only.Declaration.Id : null;
    }

    private static bool HasArgument(WorkloadReading workload, string argument) =>
        workload.Containers.Any(c => c.View.Arguments.Any(a => a.Text == argument));

    private static bool IsProduct(WorkloadReading workload, string className, string? controller)
    {
        foreach (var product in Products)
        {
            var isMeant = controller is null
                ? product.ClassName == className
                : controller.StartsWith(product.Controller, StringComparison.Ordinal);
            if (isMeant && product.Names.Any(n => Carries(workload, n)))
            {
                return true;
            }
        }

        return false;
    }

    // ingress-nginx puts the same name label on its default backend and admission jobs, so the component is checked too.
    private static bool Carries(WorkloadReading workload, string name)
    {
        var label = workload.Labels?["app.kubernetes.io/name"]?.Text ?? workload.Labels?["app"]?.Text;
        var component = workload.Labels?["app.kubernetes.io/component"]?.Text;
        return (label == name && component is null or "controller") || workload.Containers.Any(c => c.View.ImageName == name);
    }
}

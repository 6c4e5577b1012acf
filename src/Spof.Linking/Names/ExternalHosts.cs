using Spof.Shared;

namespace Spof.Linking;

/// <summary>Creates components on demand for hosts that the deployment does not declare.</summary>
internal static class ExternalHosts
{
    /// <summary>
    /// Returns the id of an external host's component, adding it if needed. Returns null for hosts that are never dependencies:
    /// loopback and bind addresses, documentation names, placeholders and, if the target has manifests, platform-internal names.
    /// </summary>
    public static string? GetOrAdd(TargetGraph graph, EndpointAddress address, string? technology, Evidence evidence)
    {
        var id = NodeId.FormatHost(address.Host);
        if (graph.FindComponent(id) is { } known)
        {
            // An earlier setting or a plain HTTP client does not show what the host is.
            if (known.Technology is null && ComponentClassifier.ClassifyByProtocol(technology) is { } product)
            {
                graph.ReplaceComponent(known with { Technology = product });
            }

            return id;
        }

        var classification = HostClassifier.Classify(address.Host, HostClassifierOptions.Empty);
        var isPlatformName = classification.Class is HostClass.SingleLabel or HostClass.KubernetesService;
        var inferredKind =
            isPlatformName && !graph.Declaration.Kind.HasManifests
                ? InferComponentKind(address, technology)
                : InferComponentKind(address, technology, classification.Class);
        if (inferredKind is not { } kind)
        {
            return null;
        }

        AddHost(graph, address, technology, evidence, kind, classification);
        return id;
    }

    /// <summary>Returns the id of the component for a host that the user declares, adding it regardless of its name.</summary>
    public static string GetOrAddUserDeclared(TargetGraph graph, string host, Evidence evidence)
    {
        var id = NodeId.FormatHost(host);
        if (graph.FindComponent(id) is null)
        {
            var address = new EndpointAddress(host);
            var classification = HostClassifier.Classify(host, HostClassifierOptions.Empty);
            var kind = InferComponentKind(address, technology: null, classification.Class) ?? ComponentKind.ThirdParty;
            AddHost(graph, address, technology: null, evidence, kind, classification);
        }

        return id;
    }

    public static bool IsTelemetry(string host) =>
        HostClassifier.Classify(host, HostClassifierOptions.Empty).Category == "telemetry";

    private static void AddHost(
        TargetGraph graph,
        EndpointAddress address,
        string? technology,
        Evidence evidence,
        ComponentKind kind,
        HostClassification classification
    )
    {
        var clientProduct = technology is { } t ? ComponentClassifier.ClassifyByClientLibrary(t)?.Technology : null;
        var inferredKind = InferComponentKind(address, technology);
        var isInOwnDomain = graph.OwnDomains.Contains(address.Host);
        if (isInOwnDomain && kind == ComponentKind.ThirdParty)
        {
            kind = inferredKind == ComponentKind.ThirdParty ? ComponentKind.Workload : inferredKind;
        }

        var unknownReason = (kind, classification.Class) switch
        {
            (ComponentKind.ThirdParty, _) => null,
            (_, HostClass.CloudManaged) =>
                $"'{address.Host}' is a managed service that the scanned infrastructure code does not declare",
            _ when isInOwnDomain =>
                $"'{address.Host}' is in your own domain, and the scanned files do not show how it is deployed",
            _ => $"the scanned files do not show what runs behind '{address.Host}'",
        };
        graph.AddComponent(
            ComponentFactory.CreateExternalHost(
                address,
                kind,
                clientProduct ?? classification.Category ?? ComponentClassifier.ClassifyByProtocol(technology),
                unknownReason,
                evidence
            ) with
            {
                BackingStore = kind == ComponentKind.ThirdParty && inferredKind.IsStore() ? inferredKind : null,
                IsInOwnDomain = isInOwnDomain,
            }
        );
    }

    /// <summary>Infers the kind of component behind a host. Returns null for a host that is never a dependency.</summary>
    private static ComponentKind? InferComponentKind(EndpointAddress address, string? technology, HostClass host) =>
        host switch
        {
            HostClass.Saas or HostClass.PublicName or HostClass.PublicIp => ComponentKind.ThirdParty,
            HostClass.CloudManaged
            or HostClass.PrivateIp
            or HostClass.Internal
            or HostClass.PrivateName
            or HostClass.Own
            or HostClass.Consul => InferComponentKind(address, technology),
            _ => null,
        };

    /// <summary>Infers the kind of component behind an address from the client technology, then from the port.</summary>
    public static ComponentKind InferComponentKind(EndpointAddress address, string? technology)
    {
        if (technology is not null && ComponentClassifier.ClassifyByClientLibrary(technology) is { } byClient)
        {
            return byClient.Kind;
        }

        return address.Port is { } port && ComponentClassifier.ClassifyByPort(port) is { } byPort
            ? byPort.Kind
            : ComponentKind.Workload;
    }
}

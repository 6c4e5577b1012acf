using Spof.Shared;

namespace Spof.Linking;

/// <summary>Compares the probes of a container with the program that has to pass them.</summary>
/// <param name="workload">The workload that runs the container.</param>
/// <param name="deployed">The container and its program.</param>
/// <param name="server">The facts about the program.</param>
/// <param name="configuration">The effective configuration in the container.</param>
/// <param name="imageVariables">The variables of the program's image.</param>
/// <param name="isAwaited">True if another workload starts only after this one is healthy.</param>
internal sealed class ProbeDefects(
    WorkloadDeclaration workload,
    DeployedProject deployed,
    WebServer server,
    EffectiveConfiguration configuration,
    ImmutableArray<Setting> imageVariables,
    bool isAwaited
)
{
    /// <summary>The time for startup below which a migration of a large table is likely to be interrupted.</summary>
    private const int MinSecondsForMigration = 120;

    private static readonly string[] ProbeWords = ["alive", "live", "ready", "ping", "status", "startup", "up", "heartbeat"];

    /// <summary>Parts of the names of the settings that select the addresses of a program.</summary>
    private static readonly string[] AddressWords = ["urls", "_ports", "kestrel"];

    private static readonly Remedy MapEndpoint = new(
        "Map the path in every environment.",
        "Restrict access to it with a management port or the ingress."
    );
    private static readonly Remedy CorrectPath = new("Correct the path, or map it.");
    private static readonly Remedy AllowAnonymous = new(
        "Add 'AllowAnonymous' to the endpoint.",
        "Restrict access to it with a management port or the ingress."
    );
    private static readonly Remedy CorrectPort = new("Use the same port in both.");
    private static readonly Remedy DeclarePort = new("Use the name or number of a declared port.");
    private static readonly Remedy ListenOnAllAddresses = new("Listen on all addresses ('http://+').");
    private static readonly Remedy SendHostHeader = new("Add a Host header to the probe.");
    private static readonly Remedy UseGrpcProbe = new("Use a gRPC probe, or a second port.");
    private static readonly Remedy AllowLongerStartup = new(
        "Allow more time with a startup probe.",
        "Set its failureThreshold × periodSeconds above the longest migration, or migrate in a job before the deployment."
    )
    {
        Edit = EditKind.AllowLongerStartup,
    };

    private readonly ContainerDeclaration _container = deployed.Container;
    private readonly ListenerSettings _listener = new(configuration, imageVariables);

    /// <summary>Returns the first probe that fails, with certain failures first, and a limit that interrupts the startup.</summary>
    public static DeploymentDefect[] FindAll(
        WorkloadDeclaration workload,
        DeployedProject deployed,
        EffectiveConfiguration configuration,
        Func<CodeProject, ImmutableArray<Setting>> findImageVariables,
        bool isAwaited = false
    )
    {
        if (deployed is not { Project.WebServer: { } server, Container.IsInitContainer: false })
        {
            return [];
        }

        var finder = new ProbeDefects(workload, deployed, server, configuration, findImageVariables(deployed.Project), isAwaited);
        DeploymentDefect?[] defects = [finder.FindFailingProbe(), finder.FindInterruptedStartup()];
        return [.. defects.OfType<DeploymentDefect>()];
    }

    /// <summary>Returns true if another workload starts only after this one is healthy.</summary>
    public static bool IsAwaited(WorkloadDeclaration workload, TargetDeclaration target) =>
        target
            .Workloads.SelectMany(other => other.DependsOn)
            .Any(wait => wait.TargetId == workload.Id && wait.Condition == StartCondition.Healthy);

    private static bool IsNamedLikeProbe(string path) =>
        HealthCheckAddresses.IsHealthCheckPath(path)
        || path.StartsWith("/health", StringComparison.OrdinalIgnoreCase)
        || ProbeWords.Contains(path.Split('/')[^1], StringComparer.OrdinalIgnoreCase);

    private DeploymentDefect? FindFailingProbe() =>
        _container
            .Probes.Prepend(_container.StartupProbe)
            .Append(_container.HealthCheck)
            .OfType<ProbeDeclaration>()
            .Select(FindDefect)
            .OfType<DeploymentDefect>()
            .MinBy(defect => !defect.StopsAllInstances());

    private DeploymentDefect? FindDefect(ProbeDeclaration probe)
    {
        if (probe.UndeclaredPortName is { } name)
        {
            // The kubelet discards the result of a probe that it cannot send, so a liveness probe restarts nothing.
            var problem =
                $"A probe of '{workload.GetReportName()}' names the port '{name}', which its container does not declare. No instance becomes ready.";
            return probe.IsLiveness ? null : new(DefectKind.FailingProbe, problem, DeclarePort, [probe.At, .. deployed.Evidence]);
        }

        return IsForProgram(probe) ? FindListenerDefect(probe) ?? FindEndpointDefect(probe) : null;
    }

    private bool MayCommandLineSelect(int port) =>
        _container.Arguments.Any(argument =>
            AddressWords.Append($"{port}").Any(word => argument.Contains(word, StringComparison.OrdinalIgnoreCase))
        );

    /// <summary>Returns false if another container, such as a proxy in front of the program, may answer the probe.</summary>
    private bool IsForProgram(ProbeDeclaration probe) =>
        workload.Containers.Count(container => !container.IsInitContainer) == 1
        || (probe.Port is { } port && _container.Ports.Contains(port));

    private DeploymentDefect? FindListenerDefect(ProbeDeclaration probe)
    {
        if (server.ConfiguresListener || !probe.CallsInstanceAddress)
        {
            return null;
        }

        var mayBeOverridden = configuration.HasUnknownSources || !_container.Arguments.IsEmpty;
        var unknownPremise = mayBeOverridden
            ? CreatePremise(
                $"no argument or unread variable changes how '{workload.GetReportName()}' listens",
                PremiseCode.DefaultListener
            )
            : null;
        if (_listener.FindAddress() is { } address && probe.Port is { } port && !MayCommandLineSelect(port))
        {
            var listens = mayBeOverridden ? "may listen" : "listens";
            if (address.Port != port)
            {
                return CreateDefect(
                    probe,
                    $"calls port {port}, but the program {listens} on {address.Port}",
                    CorrectPort,
                    address.Evidence,
                    unknownPremise
                );
            }

            if (address.IsLoopback)
            {
                return CreateDefect(
                    probe,
                    $"calls the pod's address, but the program {listens} only on localhost",
                    ListenOnAllAddresses,
                    address.Evidence,
                    unknownPremise
                );
            }
        }

        if (_listener.FindHostFilter() is { } filter)
        {
            return CreateDefect(
                probe,
                "gets 400, because AllowedHosts rejects the pod's address",
                SendHostHeader,
                filter.Evidence,
                unknownPremise
            );
        }

        return _listener.FindHttp2Only() is { } protocol
            ? CreateDefect(
                probe,
                "uses HTTP/1.1, but the program accepts only HTTP/2",
                UseGrpcProbe,
                protocol.Evidence,
                unknownPremise
            )
            : null;
    }

    private DeploymentDefect? FindEndpointDefect(ProbeDeclaration probe)
    {
        // The code analysis does not follow the branches for the Development environment.
        if (probe.MayAcceptClientErrors || !_listener.IsKnownNotToBeDevelopment() || !probe.Path.All(IsPlainPathCharacter))
        {
            return null;
        }

        var answering = deployed.Project.Entries.Count(entry =>
            ProbePathMatcher.MayAnswer(entry, probe.Path, server) && ConfiguredPrograms.MayExist(entry, configuration)
        );
        if (answering == 0)
        {
            return server.ExtraEndpoints == ExtraEndpoints.All ? null : FindMissingEndpoint(probe);
        }

        return answering == 1 && !probe.HasHeaders && FindEndpoint(server.ProtectedEndpoints, probe) is { } endpoint
            ? CreateDefect(
                probe,
                $"gets 401, because {probe.Path} requires authorization",
                AllowAnonymous,
                [endpoint.At],
                unknownPremise: null
            )
            : null;

        static bool IsPlainPathCharacter(char c) => char.IsAsciiLetterOrDigit(c) || c is '/' or '-' or '_';
    }

    private DeploymentDefect? FindMissingEndpoint(ProbeDeclaration probe)
    {
        if (FindEndpoint(server.DevelopmentOnlyEndpoints, probe) is { } endpoint)
        {
            return CreateDefect(
                probe,
                $"gets 404, because {probe.Path} is mapped only in Development",
                MapEndpoint,
                [endpoint.At],
                unknownPremise: null
            );
        }

        if (
            deployed.Project.Entries.FirstOrDefault(entry => ProbePathMatcher.MayAnswer(entry, probe.Path, server)) is
            { At: { } mapping } disabled
        )
        {
            var dependsOnEnvironment = disabled.When.All(when =>
                when is { Key: EffectiveConfiguration.EnvironmentKey, And: null }
            );
            var unknownPremise = dependsOnEnvironment
                ? null
                : CreatePremise(
                    $"no unread setting of '{workload.GetReportName()}' maps {probe.Path}",
                    PremiseCode.Unmapped,
                    probe.Path
                );
            return CreateDefect(
                probe,
                $"gets 404, because its settings do not map {probe.Path}",
                MapEndpoint,
                [mapping],
                unknownPremise
            );
        }

        if (server.ExtraEndpoints == ExtraEndpoints.Content && !IsNamedLikeProbe(probe.Path))
        {
            return null;
        }

        // If the code may map other paths, only a health endpoint at another path suggests a mistake.
        Evidence[] healthEndpoints =
        [
            .. deployed.Project.Entries.Where(e => e.Kind == EntryKind.Health).Select(e => e.At).OfType<Evidence>().Take(1),
        ];
        if (server.ExtraEndpoints != ExtraEndpoints.Unknown)
        {
            var cause = deployed.Project.Entries.Any(entry => ProbePathMatcher.HasPath(entry, probe.Path))
                ? $"gets 405, because the program does not map {probe.Path} for GET"
                : $"gets 404, because the program does not map {probe.Path}";
            return CreateDefect(probe, cause, CorrectPath, healthEndpoints, unknownPremise: null);
        }

        return healthEndpoints.Length > 0 && IsNamedLikeProbe(probe.Path)
            ? CreateDefect(
                probe,
                $"calls {probe.Path}, which was not found in the code",
                CorrectPath,
                healthEndpoints,
                CreatePremise(
                    $"no library or middleware of '{workload.GetReportName()}' answers {probe.Path}",
                    PremiseCode.Unanswered,
                    probe.Path
                )
            )
            : null;
    }

    private static EndpointPath? FindEndpoint(ImmutableArray<EndpointPath> endpoints, ProbeDeclaration probe) =>
        endpoints.FirstOrDefault(endpoint => ProbePathMatcher.AreEqual(endpoint.Path, probe.Path));

    private Premise CreatePremise(string statement, PremiseCode code, string? path = null) =>
        new(PremiseKind.Protection, statement, PremiseBasis.Unknown) { Id = code.FormatId(workload.GetReportName(), path) };

    private DeploymentDefect CreateDefect(
        ProbeDeclaration probe,
        string cause,
        Remedy fix,
        IEnumerable<Evidence> evidence,
        Premise? unknownPremise
    )
    {
        var isRestarted = probe.IsLiveness || ReferenceEquals(probe, _container.StartupProbe);
        var setsOnlyStatus = !isRestarted && ReferenceEquals(probe, _container.HealthCheck);
        var effect = unknownPremise switch
        {
            not null => "Every instance may fail it.",
            _ when isRestarted => "Every instance restarts repeatedly.",
            _ when setsOnlyStatus && isAwaited => "Services that wait for it never start.",
            _ when setsOnlyStatus => "The container is always reported as unhealthy.",
            _ => "No instance becomes ready.",
        };
        var harmlessReason = setsOnlyStatus && !isAwaited ? "Compose does not restart an unhealthy container" : null;
        return new(
            DefectKind.FailingProbe,
            $"A probe of '{workload.GetReportName()}' {cause}. {effect}",
            fix,
            [probe.At, .. evidence, .. deployed.Evidence]
        )
        {
            Premise = unknownPremise,
            Mitigation = harmlessReason,
        };
    }

    private DeploymentDefect? FindInterruptedStartup()
    {
        if (
            server.StartupMigration is not { } migration
            || _container.StartupLimit is not { Seconds: < MinSecondsForMigration } limit
        )
        {
            return null;
        }

        var probe = limit.IsOfStartupProbe ? "startup" : "liveness";
        var problem =
            $"'{workload.GetReportName()}' migrates its database before it listens. If that takes over {limit.Seconds} s, its {probe} probe restarts it every time.";
        return new(DefectKind.InterruptedStartup, problem, AllowLongerStartup, [limit.At, migration])
        {
            Premise = new(
                PremiseKind.Behavior,
                $"a migration of '{workload.GetReportName()}' can take over {limit.Seconds} s",
                PremiseBasis.Unknown
            )
            {
                Id = PremiseCode.SlowMigration.FormatId(workload.GetReportName()),
            },
        };
    }
}

using Spof.Manifests.Containers;
using Spof.Shared;

namespace Spof.Manifests.Kubernetes;

/// <summary>Reads the probes of a container: what they request, with <c>httpGet</c> or a command such as curl, and when.</summary>
internal static class ProbeReader
{
    private const string LivenessProbeField = "livenessProbe";
    private const string StartupProbeField = "startupProbe";
    private const int DefaultPeriodSeconds = 10;
    private const int DefaultFailureThreshold = 3;
    private const int MaxPortNameLength = 15;

    private static readonly string[] ProbeFields = [LivenessProbeField, "readinessProbe"];

    public static ImmutableArray<ProbeDeclaration> ReadProbes(YamlNode container) =>
        [.. ProbeFields.Select(field => ReadProbe(container, field)).OfType<ProbeDeclaration>()];

    public static ImmutableArray<ProbeDeclaration> ReadGrpcProbes(YamlNode container) =>
        [
            .. from field in ProbeFields
            let probe = container[field]
            let service = probe is null ? null : GetGrpcService(probe)
            where service is not null
            select new ProbeDeclaration(
                field == LivenessProbeField,
                service,
                new(EvidenceLayer.Manifest, probe.At, $"{field}: gRPC")
            )
            {
                FailureSeconds = ReadFailureSeconds(probe),
            },
        ];

    public static ProbeDeclaration? ReadStartupProbe(YamlNode container) => ReadProbe(container, StartupProbeField);

    /// <summary>Returns the time after which the kubelet restarts a container that does not listen yet, or null.</summary>
    public static StartupLimit? ReadStartupLimit(YamlNode container)
    {
        var field = container[StartupProbeField] is { IsNull: false } ? StartupProbeField : LivenessProbeField;
        if (container[field] is not { } probe || (probe["tcpSocket"] ?? probe["grpc"]) is null && GetRequestPath(probe) is null)
        {
            return null;
        }

        var seconds = ReadNumber(probe, "initialDelaySeconds", 0) + ReadFailureSeconds(probe);
        return seconds is { } limit
            ? new(
                limit,
                field == StartupProbeField,
                new Evidence(EvidenceLayer.Manifest, probe.At, $"{field}: {limit} s to start")
            )
            : null;
    }

    private static long? ReadFailureSeconds(YamlNode probe) =>
        ReadNumber(probe, "periodSeconds", DefaultPeriodSeconds) * ReadNumber(probe, "failureThreshold", DefaultFailureThreshold);

    private static long? ReadNumber(YamlNode probe, string name, int defaultValue) =>
        probe[name] is { } value ? value.IntegerValue : defaultValue;

    private static ProbeDeclaration? ReadProbe(YamlNode container, string field)
    {
        if (container[field] is not { } probe || GetRequestPath(probe) is not { } requestPath)
        {
            return null;
        }

        var path = Redaction.RedactPath("/" + requestPath.Split('?')[0].Trim('/'));
        var request = probe["httpGet"];
        var hasHeaders = request is null || request["httpHeaders"]?.Items.Count > 0;
        return new(field == LivenessProbeField, path, new Evidence(EvidenceLayer.Manifest, probe.At, $"{field}: {path}"))
        {
            Port = ResolvePort(request?["port"], container),
            FailureSeconds = ReadFailureSeconds(probe),
            UndeclaredPortName = FindUndeclaredPortName(request?["port"], container),
            MayAcceptClientErrors = ReadCommand(probe) is { IsPlain: false },
            HasHeaders = hasHeaders,
            CallsInstanceAddress = !hasHeaders && request?["host"] is null,
        };
    }

    private static int? ResolvePort(YamlNode? port, YamlNode container)
    {
        if (port?.Text is not { } name)
        {
            return null;
        }

        var named = container["ports"]?.Items.FirstOrDefault(declared => declared["name"]?.Text == name);
        return (named?["containerPort"] ?? port).IntegerValue;
    }

    /// <summary>Returns the port name that no port of the container has; null if one has it or may have it.</summary>
    private static string? FindUndeclaredPortName(YamlNode? port, YamlNode container)
    {
        if (port?.Text is not { } name || !IsPortName(name) || container["ports"]?.Items is not { Count: > 0 } declared)
        {
            return null;
        }

        return declared.All(HasOtherName) ? name : null;

        bool HasOtherName(YamlNode item) =>
            item["name"] is { } other ? other.Text != name && IsPortName(other.Text) : item["containerPort"] is not null;
    }

    private static bool IsPortName(string? text) =>
        text is { Length: <= MaxPortNameLength }
        && text.Any(char.IsAsciiLetterLower)
        && text.All(c => char.IsAsciiLetterLower(c) || char.IsAsciiDigit(c) || c == '-');

    private static string? GetRequestPath(YamlNode probe)
    {
        if (probe["httpGet"] is not { } request)
        {
            return ReadCommand(probe)?.Path;
        }

        return request["path"] is { IsNull: false } path ? path.Text : "/";
    }

    /// <summary>Returns the service whose health a probe requests, which is empty by default; null if it is no gRPC probe.</summary>
    private static string? GetGrpcService(YamlNode probe)
    {
        if (probe["grpc"] is { IsNull: false } request)
        {
            return request["service"]?.Text ?? "";
        }

        var words = GetCommandWords(probe).SelectMany(word => word.Split([' ', '='])).ToList();
        return words.Exists(word => RepositoryPath.GetFileName(word) is "grpc_health_probe" or "grpc-health-probe")
            ? words.SkipWhile(word => word is not ("-service" or "--service")).ElementAtOrDefault(1) ?? ""
            : null;
    }

    private static ProbeCommand? ReadCommand(YamlNode probe) => ProbeCommand.Parse(GetCommandWords(probe));

    private static IEnumerable<string> GetCommandWords(YamlNode probe) =>
        (probe.Find("exec", "command")?.Items ?? []).Select(word => word.Text ?? "");
}

using System.Net;
using Spof.Proving.Network;

namespace Spof.Proving.Planning;

/// <summary>Rejects the addresses of one program that are neither loopback nor allowed.</summary>
/// <param name="program">The program.</param>
/// <param name="settings">The content of <c>prove.yml</c>.</param>
/// <param name="allowedHosts">The hosts besides loopback that the program may call.</param>
/// <param name="errors">The list that receives the problems.</param>
internal sealed class AddressPolicy(
    PlannedProgram program,
    ProofSettings settings,
    ImmutableArray<string> allowedHosts,
    List<string> errors
)
{
    public static bool IsHttp(EndpointAddress endpoint) => endpoint.Scheme?.StartsWith("http", StringComparison.Ordinal) == true;

    /// <summary>Determines whether a setting leads to a server that is not on loopback, and that no proxy can block.</summary>
    public static bool IsRemoteServer(string key, string value) =>
        SettingFactory.Create(key, value, evidence: []).Endpoints.Any(e => MayConnectDirectly(e) && !Loopback.Contains(e.Host));

    public bool IsAllowed(string host) =>
        Loopback.Contains(host) || allowedHosts.Contains(host, StringComparer.OrdinalIgnoreCase);

    /// <summary>Returns the server that <c>prove.yml</c> names, or else the given one. Returns null after an error.</summary>
    public DnsEndPoint? FindServer(PlannedDependency dependency, string host, int? port, string source)
    {
        if (settings.Servers.GetValueOrDefault(dependency.Name) is { } configured)
        {
            return RefuseIfRemote(configured.Host, ProofSettings.FileName) ? null : configured;
        }

        if (RefuseIfRemote(host, source))
        {
            return null;
        }

        if (port is null or <= 0 or > IPEndPoint.MaxPort)
        {
            errors.Add($"The port of {dependency.Name} is unknown. Add its address under 'servers' in {ProofSettings.FileName}.");
            return null;
        }

        return new(host is "." or "(local)" ? "localhost" : host, port.Value);
    }

    /// <summary>Adds an error for a remote address in a setting. An HTTP address needs none, because the proxy blocks it.</summary>
    public void CheckSetting(string key, EndpointAddress endpoint)
    {
        if (MayConnectDirectly(endpoint))
        {
            RefuseIfRemote(endpoint.Host, $"its setting '{key}'");
        }
    }

    /// <summary>Adds an error for a remote host in the code.</summary>
    public void CheckLiteral(PlannedDependency dependency, string host)
    {
        if (!IsAllowed(host))
        {
            errors.Add(
                $"{program.Name} would connect to '{host}', from its code, which is not loopback. If it does not use that address here, set '{dependency.Name}' to none under 'servers' in {ProofSettings.FileName}; otherwise, add --allow {host}."
            );
        }
    }

    /// <summary>Text that stands in for an address, and the <c>api://</c> ID of an Entra ID application, lead to no server.</summary>
    private static bool MayConnectDirectly(EndpointAddress endpoint) =>
        !IsHttp(endpoint) && endpoint.Scheme != "api" && !endpoint.Host.Any(c => c is ' ' or '<' or '{' or '$');

    private bool RefuseIfRemote(string host, string source)
    {
        if (IsAllowed(host))
        {
            return false;
        }

        errors.Add(
            $"{program.Name} would connect to '{host}', from {source}, which is not loopback. Set a local address in {ProofSettings.FileName}, or add --allow {host}."
        );
        return true;
    }
}

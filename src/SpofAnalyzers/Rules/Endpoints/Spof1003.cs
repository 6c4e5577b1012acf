using SpofAnalyzers.Clients;
using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF1003: Reports a deployment configuration in which the only address of a service identifies one machine: a private IP
/// address, or a host name with an instance number.
/// </summary>
internal sealed class Spof1003() : SettingsRule(Rule)
{
    private const string Fix =
        "Use a name that fails over (a load balancer, a listener or a service name), or list the other machines too.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        "SPOF1003",
        DiagnosticSeverity.Info,
        "Deployment configuration points to a single machine",
        "'{0}' points to the single machine '{1}'. If it fails, the service has no other address. Use a load-balanced name or list several hosts.",
        "A machine address in the deployment configuration ties the service to that machine, even if a second one is running."
    );

    public override IEnumerable<RuleFinding> AnalyzeSettings(string path, FactContext context)
    {
        foreach (var (key, value, host) in ConfigurationFileHosts.FindSingleHosts(path, context))
        {
            // Reverse proxy destinations and service discovery endpoints are lists, which SPOF1006 and SPOF1005 analyze.
            if (ProxyClusters.IsDestinationKey(key) || ServiceDiscoveryConfiguration.IsEndpointKey(key, context))
            {
                continue;
            }

            if (IsInstanceAddress(host, context) && !Spof2001.CoversConfigurationValue(key, value.Value, context))
            {
                yield return CreateFinding(value.Location, Fix, key, host)
                    .WithProperty("host", host)
                    .WithProperty("configKey", key);
            }
        }
    }

    private static bool IsInstanceAddress(string host, FactContext context)
    {
        if (HardCodedIpAddress.ClassifyIpAddress(host, context) == HostClass.PrivateIp)
        {
            return true;
        }

        return InstanceHostNames.IsInstanceName(host, context.Options.Hosts)
            && !HostSuffixMatcher.MatchesAny(context.Options.AllowedHosts, host);
    }
}

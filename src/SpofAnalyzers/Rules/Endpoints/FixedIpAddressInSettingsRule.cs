using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF1002: Reports a configuration file in which the only address of a service is a public IP address. A private address may be
/// a virtual IP, so it is not reported.
/// </summary>
internal sealed class FixedIpAddressInSettingsRule() : SettingsRule(FixedIpAddressRule.Rule)
{
    private const string Fix = "Use a DNS name. You can then switch hosts without reconfiguring the clients.";

    public override IEnumerable<RuleFinding> AnalyzeSettings(string path, FactContext context)
    {
        foreach (var (key, value, host) in ConfigurationFileHosts.FindSingleHosts(path, context))
        {
            if (HardCodedIpAddress.ClassifyIpAddress(host, context) == HostClass.PublicIp)
            {
                yield return CreateFinding(value.Location, Fix, "'" + key + "'", host, "")
                    .WithProperty(FindingKeys.Host, host)
                    .WithProperty(FindingKeys.ConfigurationKey, key);
            }
        }
    }
}

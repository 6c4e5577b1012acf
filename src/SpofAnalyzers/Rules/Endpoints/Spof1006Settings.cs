using SpofAnalyzers.Clients;

namespace SpofAnalyzers.Rules;

/// <summary>Reports SPOF1006 for a cluster in a configuration file, at the first destination of the cluster.</summary>
internal sealed class Spof1006Settings() : SettingsRule(Spof1006.Rule)
{
    private static readonly string[] HealthCheckKeySuffixes = [":HealthCheck:Passive:Enabled", ":HealthCheck:Active:Enabled"];

    public override IReadOnlyList<string> TriggerAssemblies => Spof1006.YarpAssemblyNames;

    public override IEnumerable<RuleFinding> AnalyzeSettings(string path, FactContext context)
    {
        foreach (var cluster in ProxyClusters.ReadClusters(path, context))
        {
            var healthCheckValues = HealthCheckKeySuffixes.SelectMany(suffix =>
                context.Configuration.GetValues(cluster.Key + suffix)
            );
            var hasHealthChecks = healthCheckValues.Any(setting => bool.TryParse(setting.Value, out var isEnabled) && isEnabled);
            if (
                GetDestinationHosts(cluster, context) is { } hosts
                && Spof1006.DescribeClusterProblem(hosts, hasHealthChecks, context, CancellationToken.None) is var (text, fix)
            )
            {
                var properties = ImmutableDictionary<string, string?>.Empty.Add("host", hosts[0]).Add("configKey", cluster.Key);
                yield return CreateFinding(cluster.Destinations[0].Location, fix, cluster.Name, text) with
                {
                    AdditionalLocations = cluster.Destinations.Skip(1).Select(d => d.Location).ToImmutableArray(),
                    Properties =
                        fix == Spof1006.MissingHealthCheckFixText ? properties.Add("lacksHealthCheck", "true") : properties,
                };
            }
        }
    }

    /// <summary>
    /// Returns the host of each destination of the cluster, merged across the base and environment-specific files.
    /// </summary>
    /// <returns>Null if a host is unknown, or if other files override every destination that this file defines.</returns>
    private static IReadOnlyList<string>? GetDestinationHosts(ProxyCluster cluster, FactContext context)
    {
        var hosts = new List<string>();
        var hasValueFromThisFile = false;
        var keys = context.Configuration.GetKeysInSection(cluster.Key + ":Destinations:");
        foreach (var key in keys.Where(ProxyClusters.IsDestinationKey))
        {
            var values = context.Configuration.GetValues(key);
            hasValueFromThisFile |= values.Any(v => cluster.Destinations.Any(d => d.Location.Equals(v.Location)));
            if (values.Count == 0 || EndpointParser.Parse(values[0].Value).Endpoints is not [{ Host: var host }])
            {
                return null;
            }

            hosts.Add(host);
        }

        return hasValueFromThisFile ? hosts : null;
    }
}

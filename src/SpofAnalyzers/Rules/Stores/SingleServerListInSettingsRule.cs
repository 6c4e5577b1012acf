using SpofAnalyzers.Clients;
using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>Reports SPOF2009 for a configuration file that gives service discovery only one endpoint of a service.</summary>
internal sealed class SingleServerListInSettingsRule() : SettingsRule(SingleEndpointRule.Rule)
{
    public override IReadOnlyList<string> TriggerAssemblies => ServiceDiscoveryConfiguration.AssemblyNames;

    public override IEnumerable<RuleFinding> AnalyzeSettings(string path, FactContext context)
    {
        foreach (var (key, value) in context.Configuration.GetValuesInFile(path))
        {
            if (
                ServiceDiscoveryConfiguration.GetEndpointListKey(key) is not { } listKey
                || !IsOnlyListEntry(key, listKey, value, context)
            )
            {
                continue;
            }

            if (
                EndpointParser.Parse(value.Value).Endpoints is [{ Host: var host }]
                && SingleEndpointList.IsSingleMachine(host, context)
            )
            {
                yield return CreateFinding(
                        value.Location,
                        SingleServerListRule.FixText,
                        $"'{listKey}'",
                        host,
                        SingleServerListRule.Advice
                    )
                    .WithCaveat(SingleEndpointRule.LoadBalancerCaveat)
                    .WithProperty(FindingKeys.Host, host)
                    .WithProperty(FindingKeys.ConfigurationKey, key);
            }
        }
    }

    /// <summary>Returns true if the value is effective in some environment and no file adds another entry to the list.</summary>
    private static bool IsOnlyListEntry(string key, string listKey, ConfigurationValue value, FactContext context)
    {
        var isEffective = context.Configuration.GetValues(key).Any(v => v.Location.Equals(value.Location));
        if (!isEffective)
        {
            return false;
        }

        // Checking the first few indexes is enough, because lists are numbered from 0.
        const int CheckedIndexCount = 3;
        for (var index = 0; index < CheckedIndexCount; index++)
        {
            var entryKey = listKey + ":" + index.ToString(System.Globalization.CultureInfo.InvariantCulture);
            var isOtherEntry = !entryKey.Equals(key, StringComparison.OrdinalIgnoreCase);
            if (isOtherEntry && context.Configuration.GetValues(entryKey).Count > 0)
            {
                return false;
            }
        }

        return true;
    }
}

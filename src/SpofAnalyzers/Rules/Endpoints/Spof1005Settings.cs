using SpofAnalyzers.Clients;
using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>Reports SPOF1005 for a configuration file that gives service discovery only one endpoint of a service.</summary>
internal sealed class Spof1005Settings() : SettingsRule(Spof1005.Rule)
{
    public override IReadOnlyList<string> Assemblies => DiscoveredServices.Assemblies;

    public override IEnumerable<RuleFinding> JudgeSettings(string path, FactContext context)
    {
        foreach (var (key, value) in context.Configuration.ValuesOf(path))
        {
            if (
                DiscoveredServices.ListOf(key) is { } list
                && IsAlone(key, list, value, context)
                && EndpointParser.Parse(value.Value).Endpoints is [{ Host: var host }]
                && OneOfList.IsOneMachine(host, context)
            )
            {
                yield return Finding(value.Location, Spof1005.Fix, list, host).With("host", host).With("configKey", key);
            }
        }
    }

    /// <summary>Returns true if the value is effective in some environment and no file adds another entry to the list.</summary>
    private static bool IsAlone(string key, string list, ConfigurationValue value, FactContext context) =>
        context.Configuration.Lookup(key).Any(v => v.Location.Equals(value.Location))
        && Enumerable
            .Range(0, 3)
            .Select(i => list + ":" + i.ToString(System.Globalization.CultureInfo.InvariantCulture))
            .All(other =>
                other.Equals(key, StringComparison.OrdinalIgnoreCase) || context.Configuration.Lookup(other).Count == 0
            );
}

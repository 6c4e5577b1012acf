using Spof.Manifests.EnvFiles;

namespace Spof.Manifests.Proxies.Yarp;

/// <summary>Converts YARP destination addresses and health check settings to the equivalent environment variables.</summary>
internal static class YarpSettingsConverter
{
    public static ImmutableDictionary<string, EnvVariable> ToEnvironmentVariables(string path, string text)
    {
        var variables = ImmutableDictionary.CreateBuilder<string, EnvVariable>(StringComparer.Ordinal);
        foreach (
            var (section, _, settings) in YamlReader
                .Read(path, JsonComments.ReplaceWithSpaces(text))
                .Documents.SelectMany(d => d.Entries)
        )
        {
            foreach (var (cluster, _, clusterNode) in settings["Clusters"]?.Entries ?? [])
            {
                foreach (var (kind, _, check) in clusterNode["HealthCheck"]?.Entries ?? [])
                {
                    var name = $"{section}__Clusters__{cluster}__HealthCheck__{kind}__Enabled";
                    if (check["Enabled"] is { Text: { } isOn } node)
                    {
                        variables[name] = new EnvVariable(
                            name,
                            isOn,
                            null,
                            new Evidence(EvidenceLayer.Config, node.At, $"{cluster}: {kind}")
                        );
                    }
                }

                foreach (var (destination, _, destinationNode) in clusterNode["Destinations"]?.Entries ?? [])
                {
                    if (destinationNode["Address"] is not { Text: { } address } node)
                    {
                        continue;
                    }

                    var name = $"{section}__Clusters__{cluster}__Destinations__{destination}__Address";
                    var at = new Evidence(EvidenceLayer.Config, node.At, $"{cluster}: {destination}");
                    variables[name] = new EnvVariable(name, address, null, at);
                }
            }
        }

        return variables.ToImmutable();
    }
}

using Spof.Manifests.EnvFiles;

namespace Spof.Manifests.Proxies.Yarp;

/// <summary>Converts YARP destination addresses and health check settings to the equivalent environment variables.</summary>
internal static class YarpSettingsConverter
{
    public static ImmutableDictionary<string, EnvVariable> ToEnvironmentVariables(string path, string text)
    {
        var variables = ImmutableDictionary.CreateBuilder<string, EnvVariable>(StringComparer.Ordinal);
        var yaml = YamlReader.Read(path, JsonComments.ReplaceWithSpaces(text));
        foreach (var (section, _, settings) in yaml.Documents.SelectMany(document => document.Entries))
        {
            foreach (var (cluster, _, clusterNode) in settings["Clusters"]?.Entries ?? [])
            {
                foreach (var (kind, _, check) in clusterNode["HealthCheck"]?.Entries ?? [])
                {
                    var name = $"{section}__Clusters__{cluster}__HealthCheck__{kind}__Enabled";
                    if (check["Enabled"] is { Text: { } enabledText } node)
                    {
                        var evidence = new Evidence(EvidenceLayer.Config, node.At, $"{cluster}: {kind}");
                        variables[name] = new EnvVariable(name, enabledText, UnknownReason: null, evidence);
                    }
                }

                foreach (var (destination, _, destinationNode) in clusterNode["Destinations"]?.Entries ?? [])
                {
                    if (destinationNode["Address"] is not { Text: { } address } node)
                    {
                        continue;
                    }

                    var name = $"{section}__Clusters__{cluster}__Destinations__{destination}__Address";
                    var evidence = new Evidence(EvidenceLayer.Config, node.At, $"{cluster}: {destination}");
                    variables[name] = new EnvVariable(name, address, null, evidence);
                }
            }
        }

        return variables.ToImmutable();
    }
}

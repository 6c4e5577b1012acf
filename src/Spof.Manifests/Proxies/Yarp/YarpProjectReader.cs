using Spof.Manifests.Containers;
using Spof.Manifests.EnvFiles;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Proxies.Yarp;

/// <summary>Reads the routes of a YARP gateway from the appsettings files of its project.</summary>
internal static class YarpProjectReader
{
    /// <summary>Reads the routes of the project in a folder, with the overrides of its environment applied.</summary>
    /// <param name="folder">The folder of the project.</param>
    /// <param name="parser">The YARP configuration parser.</param>
    /// <param name="scope">The namespace or Compose project of the workload.</param>
    /// <param name="workloadId">The workload that runs the project.</param>
    /// <param name="getVariable">A function that looks up an environment variable of the container.</param>
    /// <param name="scanContext">The current scan, which records the settings files as inputs.</param>
    /// <returns>The routes, or null if the project's settings contain none.</returns>
    public static ProxyRoutes? Read(
        string folder,
        YarpConfigParser parser,
        string scope,
        string workloadId,
        Func<string, EnvVariable?> getVariable,
        ManifestScanContext scanContext
    )
    {
        var environment = GetKnownValue("ASPNETCORE_ENVIRONMENT") ?? GetKnownValue("DOTNET_ENVIRONMENT") ?? "Production";
        List<IncludedConfig> files =
        [
            .. from name in new[] { "appsettings.json", $"appsettings.{environment}.json" }
            let file = scanContext.Files.Open(RepositoryPath.Join(folder, name))
            where file is not null && YarpConfigParser.MayOverride(file.Text)
            select new IncludedConfig(file.Path, file.Text, file.Start),
        ];
        if (files is not [var first, .. var later] || !files.Exists(file => parser.CanParse(file.FileName, file.Text)))
        {
            return null;
        }

        files.ForEach(file => scanContext.AddInput(file.FileName, parser.Format));
        var source = new ProxyConfigSource(first.FileName, first.Text, first.Origin, scope, workloadId)
        {
            GetEnvironmentVariable = getVariable,
        };
        return parser.Parse(source, later);

        string? GetKnownValue(string name) => getVariable(name) is { UnknownReason: null } variable ? variable.Text : null;
    }
}

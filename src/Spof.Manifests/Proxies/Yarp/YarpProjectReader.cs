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
    /// <param name="scanContext">The current scan, which records the settings file as an input.</param>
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
        var path = RepositoryPath.Join(folder, "appsettings.json");
        if (scanContext.Files.Open(path) is not { } file || !parser.CanParse(path, file.Text))
        {
            return null;
        }

        scanContext.AddInput(path, parser.Format);
        var overlay = ReadEnvironmentOverrides(folder, parser, getVariable, scanContext);
        return parser.Parse(
            new ProxyConfigSource(path, file.Text, file.Start, scope, workloadId)
            {
                GetEnvironmentVariable = name => getVariable(name) ?? overlay.GetValueOrDefault(name),
            }
        );
    }

    /// <summary>Reads the overrides in <c>appsettings.{Environment}.json</c> as the equivalent environment variables.</summary>
    private static IReadOnlyDictionary<string, EnvVariable> ReadEnvironmentOverrides(
        string folder,
        YarpConfigParser parser,
        Func<string, EnvVariable?> getVariable,
        ManifestScanContext scanContext
    )
    {
        var environment = GetKnownValue("ASPNETCORE_ENVIRONMENT") ?? GetKnownValue("DOTNET_ENVIRONMENT") ?? "Production";
        var path = RepositoryPath.Join(folder, $"appsettings.{environment}.json");
        return scanContext.Files.Open(path) is { } file && parser.CanParse(path, file.Text)
            ? YarpSettingsConverter.ToEnvironmentVariables(file.Path, file.Text)
            : ImmutableDictionary<string, EnvVariable>.Empty;

        string? GetKnownValue(string name) => getVariable(name) is { UnknownReason: null } variable ? variable.Text : null;
    }
}

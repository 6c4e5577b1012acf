namespace Spof.Manifests.Proxies;

/// <summary>Recognizes the container paths from which known proxy images load their configuration.</summary>
internal static class ProxyConfigurationPath
{
    private static readonly string[] ConfigurationFolders =
    [
        "/etc/nginx",
        "/opt/bitnami/nginx/conf",
        "/usr/local/etc/haproxy",
        "/etc/haproxy",
        "/etc/envoy",
        "/etc/caddy",
        "/etc/traefik",
        "/usr/local/apache2/conf",
        "/etc/apache2",
        "/etc/varnish",
        "/etc/pgbouncer",
    ];

    /// <summary>The subfolders whose files are all configuration. Others hold certificates, password files and tables.</summary>
    private static readonly string[] IncludeSubfolders =
    [
        "conf.d",
        "http.d",
        "stream.d",
        "sites-enabled",
        "sites-available",
        "server_blocks",
        "templates",
        "dynamic",
    ];

    private static readonly string[] ConfigurationFileSuffixes =
    [
        ".conf",
        ".cfg",
        ".yaml",
        ".yml",
        ".json",
        ".toml",
        ".vcl",
        ".ini",
        ".template",
        "Caddyfile",
    ];

    /// <summary>Returns whether a path is a folder in the proxy images, so that a file copied to it is placed inside.</summary>
    public static bool IsKnownFolder(string path)
    {
        var trimmedPath = path.TrimEnd('/');
        return Array.Exists(ConfigurationFolders, f =>
            trimmedPath == f || Array.Exists(IncludeSubfolders, p => trimmedPath == $"{f}/{p}")
        );
    }

    /// <summary>Returns whether a mount or copy target is a proxy configuration file or a folder of such files.</summary>
    public static bool IsConfigurationPath(string path)
    {
        var trimmedPath = path.TrimEnd('/');
        foreach (var folder in ConfigurationFolders)
        {
            if (trimmedPath == folder)
            {
                return true;
            }

            if (trimmedPath.StartsWith(folder + "/", StringComparison.Ordinal))
            {
                var rest = trimmedPath[(folder.Length + 1)..];
                return IncludeSubfolders.Contains(rest.Split('/')[0], StringComparer.Ordinal)
                    || ConfigurationFileSuffixes.Any(e => rest.EndsWith(e, StringComparison.Ordinal));
            }
        }

        return false;
    }
}

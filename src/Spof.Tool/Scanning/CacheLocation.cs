using Spof.Files;

namespace Spof.Tool.Scanning;

/// <summary>Locates the scan cache, which is in the user's cache folder and never in the scanned tree.</summary>
internal static class CacheLocation
{
    /// <summary>The environment variable that overrides the cache folder. The value "off" disables the cache.</summary>
    public const string EnvironmentVariableName = "SPOF_CACHE";

    /// <summary>Returns the full path of the cache for a scan.</summary>
    /// <param name="root">The scanned root.</param>
    /// <returns>Null if the cache is off, or if it is inside the root, where a pull request could supply its entries.</returns>
    public static string? GetCacheFolder(string root)
    {
        if (
            FindFolder() is not { } folder
            || ScanRoot.IsSameOrUnder(root, folder)
            || SymbolicLinkResolver.Resolve(folder) is not { } resolvedFolder
        )
        {
            return null;
        }

        return ScanRoot.IsSameOrUnder(SymbolicLinkResolver.Resolve(root) ?? root, resolvedFolder) ? null : folder;
    }

    private static string? FindFolder()
    {
        if (Environment.GetEnvironmentVariable(EnvironmentVariableName) is { Length: > 0 } configuredFolder)
        {
            return configuredFolder == "off" ? null : Path.GetFullPath(configuredFolder);
        }

        return GetUserCacheFolder() is { Length: > 0 } cache ? Path.Join(cache, "spof") : null;
    }

    private static string? GetUserCacheFolder()
    {
        if (OperatingSystem.IsWindows())
        {
            return Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData);
        }

        var home = Environment.GetFolderPath(Environment.SpecialFolder.UserProfile);
        if (OperatingSystem.IsMacOS())
        {
            return Path.Join(home, "Library", "Caches");
        }

        if (Environment.GetEnvironmentVariable("XDG_CACHE_HOME") is { Length: > 0 } xdg && Path.IsPathRooted(xdg))
        {
            return xdg;
        }

        return home.Length > 0 ? Path.Join(home, ".cache") : null;
    }
}

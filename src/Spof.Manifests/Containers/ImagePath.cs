namespace Spof.Manifests.Containers;

/// <summary>Provides operations on paths inside a container image, which are absolute and use forward slashes.</summary>
internal static class ImagePath
{
    /// <summary>Resolves a path against a folder to an absolute path, dropping any drive letter.</summary>
    public static string Combine(string folder, string path)
    {
        var slashed = path.Replace('\\', '/');
        if (slashed.Length >= 2 && char.IsAsciiLetter(slashed[0]) && slashed[1] == ':')
        {
            slashed = "/" + slashed[2..].TrimStart('/');
        }

        var absolutePath = slashed.StartsWith('/') ? slashed : folder + "/" + slashed;
        var parts = new List<string>();
        foreach (var part in absolutePath.Split('/'))
        {
            if (part is "" or ".")
            {
                continue;
            }

            if (part != "..")
            {
                parts.Add(part);
            }
            else if (parts.Count > 0)
            {
                parts.RemoveAt(parts.Count - 1);
            }
        }

        return "/" + string.Join('/', parts);
    }

    /// <summary>Returns a path relative to a folder: empty for the folder itself, or null if the path is outside it.</summary>
    public static string? GetRelativePath(string folder, string path)
    {
        if (path == folder)
        {
            return "";
        }

        if (folder == "/")
        {
            return path[1..];
        }

        var isInFolder =
            path.Length > folder.Length && path[folder.Length] == '/' && path.StartsWith(folder, StringComparison.Ordinal);
        return isInFolder ? path[(folder.Length + 1)..] : null;
    }
}

namespace Spof.Model;

/// <summary>Extracts the parts of a container image reference.</summary>
internal static class ImageName
{
    /// <summary>
    /// Returns the repository without registry, tag and digest, such as <c>acme/shop/orders</c> for
    /// <c>reg.acme.io:5000/acme/shop/orders:1.2@sha256:…</c>.
    /// </summary>
    public static string GetRepository(string image)
    {
        var digestStart = image.IndexOf('@', StringComparison.Ordinal);
        var name = digestStart < 0 ? image : image[..digestStart];
        var slash = name.LastIndexOf('/');
        var tagStart = name.IndexOf(':', slash + 1);
        name = tagStart < 0 ? name : name[..tagStart];
        var firstSlash = name.IndexOf('/', StringComparison.Ordinal);
        var firstSegment = firstSlash < 0 ? "" : name[..firstSlash];
        var startsWithRegistry =
            firstSegment.Contains('.', StringComparison.Ordinal)
            || firstSegment.Contains(':', StringComparison.Ordinal)
            || firstSegment == "localhost";
        return startsWithRegistry ? name[(firstSlash + 1)..] : name;
    }

    /// <summary>
    /// Returns the last segment of the repository, such as <c>orders</c>. If that segment is generic, returns the whole
    /// repository, such as <c>mssql/server</c>.
    /// </summary>
    public static string GetDistinctiveName(string image)
    {
        var repository = GetRepository(image);
        var last = repository[(repository.LastIndexOf('/') + 1)..];
        return last is "server" or "controller" or "all-in-one" ? repository : last;
    }

    /// <summary>
    /// Returns the last segment of the repository even if the reference has unresolved variables, such as <c>cart</c> for
    /// <c>${REPO}/cart:${TAG:-latest}</c>.
    /// </summary>
    public static string GetShortName(string image)
    {
        var name = image[(image.LastIndexOf('/') + 1)..];
        var depth = 0;
        for (var i = 0; i < name.Length; i++)
        {
            depth += name[i] switch
            {
                '{' => 1,
                '}' => -1,
                _ => 0,
            };
            if (depth == 0 && name[i] is ':' or '@')
            {
                return name[..i];
            }
        }

        return name;
    }
}

using Spof.Shared;

namespace Spof.Reporting;

/// <summary>Shortens the name of a setting or a client to the part that tells which server it is for.</summary>
internal static class SettingLabel
{
    /// <summary>The words that say what kind of value or object a name is for, but not for which server.</summary>
    private static readonly HashSet<string> GeneralWords = new(
        """
        address application authority base client config configuration conn connection domain endpoint host hostname http instance
        known metadata name options server setting settings string strings token uri url well
        """.Split([' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries),
        StringComparer.OrdinalIgnoreCase
    );

    /// <summary>Returns <c>Main</c> for <c>ConnectionStrings:Main</c>, and <c>Rates</c> for <c>Rates:BaseUrl</c>; null if nothing is left.</summary>
    public static string? FromKey(string key)
    {
        var sections = ConfigurationKey
            .Normalize(key)
            .Split(':')
            .Select(RemoveGeneralEnding)
            .Where(section => section.Length > 1);
        return string.Join(':', sections.Distinct(StringComparer.OrdinalIgnoreCase)) is { Length: > 0 } label ? label : null;
    }

    /// <summary>
    /// Returns the product that a class is named after, or <c>Rates API</c> for <c>IRatesApiClient</c>. Returns null for a class
    /// that is not named as the client of a server.
    /// </summary>
    public static string? FromClient(string name)
    {
        var words = NameTokenizer.SplitIntoWords(name is ['I', >= 'A' and <= 'Z', >= 'a' and <= 'z', ..] ? name[1..] : name);
        if (FindIdentityProvider(name) is var (product, _))
        {
            return product;
        }

        var own = words.Where(word => !GeneralWords.Contains(word) && !IsApi(word)).Select(Phrases.Capitalize).ToList();
        var isClient = words is [.., var last] && (IsApi(last) || last.Equals("client", StringComparison.OrdinalIgnoreCase));
        return isClient && own is [{ Length: > 2 }] or [_, _] ? $"{string.Concat(own)} API" : null;

        static bool IsApi(string word) => word.Equals("api", StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>Returns Keycloak and <c>Admin</c> for <c>AdminKeyCloak:Users</c>; null if the name has no identity provider.</summary>
    public static (string Product, string? Prefix)? FindIdentityProvider(string name)
    {
        var words = NameTokenizer.SplitIntoWords(name);
        var matches =
            from index in Enumerable.Range(0, words.Count)
            from length in (int[])[1, 2]
            let product = ProductImages.FindProductByName(string.Concat(words.Skip(index).Take(length)))
            where product?.Kind == ComponentKind.IdentityProvider
            select (product.Value.Technology, index == 0 ? null : string.Concat(words[..index].Select(Phrases.Capitalize)));
        return matches.Cast<(string, string?)?>().FirstOrDefault();
    }

    private static string RemoveGeneralEnding(string section)
    {
        var words = NameTokenizer.SplitIntoWords(section);
        var kept = words.FindLastIndex(word => !GeneralWords.Contains(word)) + 1;
        var end = 0;
        foreach (var word in words[..kept])
        {
            end = section.IndexOf(word, end, StringComparison.OrdinalIgnoreCase) + word.Length;
        }

        return section[..end];
    }
}

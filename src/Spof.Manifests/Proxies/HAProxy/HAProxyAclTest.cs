namespace Spof.Manifests.Proxies.HAProxy;

/// <summary>Specifies what an HAProxy ACL test examines.</summary>
internal enum HAProxyAclSubject
{
    /// <summary>A property other than the host or path, such as the method, the client or a cookie.</summary>
    Other,

    /// <summary>Nothing; the test matches every request.</summary>
    Always,

    /// <summary>Whether servers of a backend are up.</summary>
    BackendAvailability,

    Host,

    /// <summary>The whole path.</summary>
    Path,

    /// <summary>The beginning of the path.</summary>
    PathPrefix,
}

/// <summary>Represents an ACL test, such as <c>path_beg /api /v2</c>. It matches if any of its values matches.</summary>
/// <param name="Subject">The property that is tested.</param>
/// <param name="Values">The hosts (with <c>*</c> for a prefix or suffix match), the paths, or the monitored backend.</param>
internal sealed record HAProxyAclTest(HAProxyAclSubject Subject, ImmutableArray<string> Values)
{
    /// <summary>Parses the words of an ACL test.</summary>
    /// <param name="words">The sample fetch name, followed by its flags and values.</param>
    public static HAProxyAclTest Parse(IReadOnlyList<string> words)
    {
        var sample = words.Count == 0 ? "" : words[0].ToLowerInvariant();
        var matchMethod = "";
        var values = ImmutableArray.CreateBuilder<string>();
        for (var i = 1; i < words.Count; i++)
        {
            if (words[i] is "-m" && i + 1 < words.Count)
            {
                matchMethod = words[++i];
            }
            else if (words[i] is "-f" or "-M")
            {
                // The values are in a separate file.
                return new HAProxyAclTest(HAProxyAclSubject.Other, []);
            }
            else if (!words[i].StartsWith('-'))
            {
                values.Add(words[i]);
            }
        }

        var name = sample.Split(',', '(')[0];
        var suffix = name[(name.LastIndexOf('_') + 1)..];
        if (matchMethod.Length == 0)
        {
            matchMethod = suffix is "beg" or "dir" or "end" or "sub" or "dom" or "reg" ? suffix : "str";
        }
        if (name is "always_true" or "true")
        {
            return new HAProxyAclTest(HAProxyAclSubject.Always, []);
        }

        if (name is "nbsrv" or "srv_is_up" or "connslots" or "be_conn_free")
        {
            return new HAProxyAclTest(HAProxyAclSubject.BackendAvailability, [.. words[0].Split('(', ')', '/').Skip(1).Take(1)]);
        }

        if (values.Count > 0 && IsHostSample(sample, name))
        {
            Func<string, string>? pattern = matchMethod switch
            {
                "str" => v => v,
                "dom" or "end" => v => "*" + v,
                "beg" => v => v + "*",
                _ => null,
            };
            return pattern is null
                ? new HAProxyAclTest(HAProxyAclSubject.Other, [])
                : new HAProxyAclTest(HAProxyAclSubject.Host, [.. values.Select(pattern)]);
        }

        var isPath = values.Count > 0 && name is "path" or "path_beg" or "path_dir" or "url" or "url_beg" or "url_dir" or "pathq";
        return (isPath, matchMethod) switch
        {
            (true, "beg" or "dir") => new HAProxyAclTest(
                HAProxyAclSubject.PathPrefix,
                [.. values.Select(v => v.StartsWith('/') ? v : "/" + v)]
            ),
            (true, "str") => new HAProxyAclTest(HAProxyAclSubject.Path, values.ToImmutable()),
            _ => new HAProxyAclTest(HAProxyAclSubject.Other, []),
        };
    }

    /// <summary>
    /// Returns whether the test matches requests for a host and path prefix, or null if they do not determine it.
    /// </summary>
    /// <remarks>A null host or path represents any value that no rule mentions.</remarks>
    public bool? Evaluate(string? host, string? path) =>
        Subject switch
        {
            HAProxyAclSubject.Always => true,
            HAProxyAclSubject.Host => host is not null && Values.Contains(host, StringComparer.OrdinalIgnoreCase),
            HAProxyAclSubject.Path => path is not null && Values.Contains(path),
            HAProxyAclSubject.PathPrefix => path is not null && Values.Any(v => path.StartsWith(v, StringComparison.Ordinal)),
            _ => null,
        };

    private static bool IsHostSample(string sample, string name) =>
        (name.Contains("hdr", StringComparison.Ordinal) && sample.Contains("(host)", StringComparison.Ordinal))
        || name is "req_ssl_sni" or "req.ssl_sni" or "ssl_fc_sni";
}

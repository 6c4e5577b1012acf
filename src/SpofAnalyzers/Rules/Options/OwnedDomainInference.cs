namespace SpofAnalyzers.Rules;

/// <summary>Infers which domains belong to the owner of the code.</summary>
internal static class OwnedDomainInference
{
    /// <summary>The first namespace segments that identify a layer or a platform rather than an organization.</summary>
    private static readonly HashSet<string> GenericNamespaceRoots = new(StringComparer.OrdinalIgnoreCase)
    {
        "system",
        "microsoft",
        "google",
        "amazon",
        "azure",
        "api",
        "app",
        "web",
        "src",
        "server",
        "core",
        "common",
        "shared",
        "services",
        "service",
        "application",
        "infrastructure",
        "domain",
        "project",
        "backend",
        "demo",
        "sample",
        "samples",
        "client",
        "tools",
        "test",
    };

    private static readonly string[] GitHostDomains =
    [
        "github.com",
        "gitlab.com",
        "bitbucket.org",
        "dev.azure.com",
        "visualstudio.com",
        "codeberg.org",
    ];

    /// <summary>Returns the domains of the repository and project URLs, and the first segment of the root namespace.</summary>
    public static IReadOnlyList<string> Infer(Compilation compilation, OptionReader options)
    {
        var domains = new List<string>();
        foreach (var property in new[] { "RepositoryUrl", "PackageProjectUrl" })
        {
            if (
                options.GetBuildProperty(property) is not { } url
                || UriEndpointParser.Parse(url) is not { Endpoints: [var endpoint, ..] }
            )
            {
                continue;
            }

            var isPublicName = HostClassifier.Classify(endpoint.Host, HostClassifierOptions.Empty).Class == HostClass.PublicName;
            if (isPublicName && !GitHostDomains.Any(gitHost => HostClassifier.IsDomainOrSubdomain(endpoint.Host, gitHost)))
            {
                domains.Add(HostClassifier.GetRegistrableDomain(endpoint.Host));
            }
        }

        var name = options.GetBuildProperty("RootNamespace") ?? compilation.AssemblyName ?? "";
        var dot = name.IndexOf('.');
        var firstSegment = dot < 0 ? name : name.Substring(0, dot);
        if (firstSegment.Length >= 3 && !GenericNamespaceRoots.Contains(firstSegment))
        {
            domains.Add(firstSegment.ToLowerInvariant());
        }

        return domains;
    }
}

using System.Text.RegularExpressions;

namespace Spof.Fuzzer;

/// <summary>One reader of the tool, and how to feed it.</summary>
/// <param name="Name">Its name on the command line.</param>
/// <param name="Files">A regular expression for the paths that are mutated.</param>
internal sealed record FuzzedReader(string Name, string Files)
{
    private const string Yaml = @"\.ya?ml$";

    /// <summary>All readers. Each has a file in the folder <c>Seeds</c>, or uses that of another reader.</summary>
    public static IReadOnlyList<FuzzedReader> All { get; } =
    [
        new("kubernetes", Yaml),
        new("helm", @"Chart\.yaml$|values.*\.yaml$|templates/"),
        new("packed-chart", "") { SeedFile = "helm", Pack = Archives.PackChart },
        new("kustomize", Yaml),
        new("gitops", @"\.(ya?ml|gotmpl|sh|ps1|json)$|Makefile"),
        new("compose", @"\.(ya?ml|env)$"),
        new("dockerfile", "Dockerfile"),
        new("terraform", @"\.(tf|tfvars|tftpl|json)$"),
        new("bicep", @"\.(bicep|bicepparam|json)$|azure\.yaml$"),
        new("arm", @"\.json$"),
        new("cloudformation", @"\.(ya?ml|json|template)$"),
        new("apphost", @"(^|/)[^/]*Host[^/]*/.*\.(cs|json)$|(?i)apphost\.cs$"),
        new("aspire-manifest", @"manifest\.json$"),
        new("nginx", @"\.(conf|template)$"),
        new("haproxy", @"\.cfg$"),
        new("other-proxies", @"Caddyfile$|envoy\.|traefik|\.(vcl|ini|toml)$|httpd\.conf$"),
        new("appsettings", @"(appsettings.*|launchSettings|ocelot.*)\.json$"),
        new("project", @"\.(csproj|props|targets|sln|slnx|slnf|editorconfig|globalconfig|config)$|assets\.json$|lock\.json$"),
        new("csharp", @"\.(cs|razor|cshtml)$"),
        new("catalog", @"catalog\.json$") { IsStrict = true },
        new("other-files", ""),
        new("settings", @"(spof|risks)\.yml$") { IsStrict = true },
        new("baseline", "") { IsStrict = true, Prepare = Pipeline.AddBaselineAsync },
        new("result", "")
        {
            IsStrict = true,
            Prepare = Pipeline.CreateResultAsync,
            Run = Pipeline.QueryResultAsync,
        },
        new("fragment", "")
        {
            IsStrict = true,
            Prepare = Pipeline.CreateFragmentsAsync,
            Pack = Archives.PackFragments,
            Run = Pipeline.MergeAsync,
        },
    ];

    /// <summary>Matches the paths that are mutated.</summary>
    public Regex Pattern { get; } = new(Files);

    /// <summary>The name of the file with its seeds.</summary>
    public string SeedFile { get; init; } = Name;

    /// <summary>True if the reader rejects the whole input at its first error. Such an input gets one mutation, so that more inputs pass.</summary>
    public bool IsStrict { get; init; }

    /// <summary>Derives the real seed from a tree and the folder that holds it; null if the tree is the seed. This serves the files that the tool writes itself.</summary>
    public Func<FileTree, string, Task<FileTree>>? Prepare { get; init; }

    /// <summary>Turns a mutated tree into the files to write.</summary>
    public Func<FileTree, Random, Dictionary<string, byte[]>> Pack { get; init; } = (tree, _) => Archives.EncodeFiles(tree);

    /// <summary>Runs the tool on a folder. The result is true if the input was accepted and yielded components.</summary>
    public Func<string, Random, CancellationToken, Task<bool>> Run { get; init; } = Pipeline.ScanAsync;
}

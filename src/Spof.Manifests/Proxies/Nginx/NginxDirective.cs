namespace Spof.Manifests.Proxies.Nginx;

/// <summary>One directive of an nginx configuration.</summary>
/// <param name="Name">The first word.</param>
/// <param name="Arguments">The remaining words, without quotes.</param>
/// <param name="Block">The directives inside its braces, or null for a simple directive.</param>
/// <param name="At">The location of the directive.</param>
internal sealed record NginxDirective(
    string Name,
    IReadOnlyList<string> Arguments,
    IReadOnlyList<NginxDirective>? Block,
    SourcePosition At
)
{
    public string? FirstArgument => Arguments.Count > 0 ? Arguments[0] : null;
}

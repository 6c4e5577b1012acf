namespace Spof.Manifests.Proxies;

/// <summary>Creates the dependency of a route on the server that authorizes its requests.</summary>
internal static class ExternalAuthorizers
{
    public static PlatformDependency Create(EndpointAddress address, string scope, string setting, SourcePosition at) =>
        new(PlatformMechanism.ExternalAuthorizer, new(EvidenceLayer.Manifest, at, $"{setting}: {address.Host}"))
        {
            Address = address,
            Scope = scope,
        };
}

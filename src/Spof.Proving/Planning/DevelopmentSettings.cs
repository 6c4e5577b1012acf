using System.Net;
using Spof.Libraries;
using Spof.Shared;

namespace Spof.Proving.Planning;

/// <summary>What an AppHost or the developer's Compose project gives one program, and where its containers are on this machine.</summary>
internal sealed class DevelopmentSettings
{
    /// <summary>Variables that configure the host of a container, and not the program.</summary>
    private static readonly string[] HostPrefixes = ["ASPNETCORE_", "DOTNET_", "Kestrel", "Urls", "HTTP_PORTS", "HTTPS_PORTS"];

    private readonly DevelopmentSetup? _setup;
    private readonly DevelopmentService? _service;

    /// <summary>Selects the first setup that runs a project, or else the first one, for its servers.</summary>
    public DevelopmentSettings(ImmutableArray<DevelopmentSetup> setups, CodeProject project)
    {
        _setup = setups.FirstOrDefault(setup => setup.Services.Any(Runs)) ?? setups.FirstOrDefault();
        _service = _setup?.Services.FirstOrDefault(Runs);

        bool Runs(DevelopmentService service) =>
            service.ProjectFiles.Contains(project.Path)
            || service
                .Assemblies.Select(NameTokenizer.ToLowerAlphanumeric)
                .Contains(NameTokenizer.ToLowerAlphanumeric(project.AssemblyName));
    }

    /// <summary>Gets the file of the setup; null if there is none.</summary>
    public string? Path => _setup?.Path;

    /// <summary>Gets the names by which the other programs of the setup call the program.</summary>
    public ImmutableArray<string> HostNames => _service?.HostNames ?? [];

    /// <inheritdoc cref="DevelopmentService.IsJob"/>
    public bool IsJob => _service?.IsJob == true;

    /// <summary>Gets the variables of the program, without those of the container's host and file system, and of telemetry.</summary>
    public IEnumerable<(string Key, string Value)> Variables =>
        (_service?.Variables ?? [])
            .Where(variable => variable.Value is not ("" or ['/', ..]) && !ConfigurationKey.IsTelemetryKey(variable.Key))
            .Where(variable => !HostPrefixes.Any(prefix => variable.Key.StartsWith(prefix, StringComparison.OrdinalIgnoreCase)));

    /// <summary>Gets the containers that run a known server.</summary>
    public IEnumerable<DevelopmentService> Servers => (_setup?.Services ?? []).Where(service => service.Product is not null);

    /// <summary>Returns the container of a known server; null unless there is exactly one.</summary>
    public DevelopmentService? FindServer(Server server) =>
        Servers.Where(container => container.Product == server.Product).ToList() is [var only] ? only : null;

    /// <summary>Returns the server that a setting names, with the port in its value; null if it names none.</summary>
    public (DevelopmentService Container, int? Port)? FindContainer(string key, string value) =>
        SettingFactory.Create(key, value, evidence: []).Endpoints is [var endpoint]
        && Servers.FirstOrDefault(s => s.HostNames.Contains(endpoint.Host, StringComparer.OrdinalIgnoreCase)) is { } container
            ? (container, endpoint.Port)
            : null;

    /// <summary>Returns the port of a container on this machine. One that is not published stays the same. Null if it is unknown.</summary>
    public static int? FindLocalPort(DevelopmentService container, int? port) =>
        (port ?? GetServer(container).DefaultPort) is { } own ? container.PublishedPorts.GetValueOrDefault(own, own) : null;

    /// <summary>Returns a URL, connection string or host with a port that leads to a container from this machine.</summary>
    public static string Localize(string value, DevelopmentService container, int? port) =>
        FindLocalPort(container, port) is { } local
            ? AddressRewriter.Rewrite(
                value,
                GetServer(container).ConnectionStringFormat,
                new(IPAddress.Loopback, local),
                timeouts: []
            )
            : value;

    private static Server GetServer(DevelopmentService container) => Server.FindByProduct(container.Product!)!;
}

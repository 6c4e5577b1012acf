namespace SpofAnalyzers.Code;

/// <summary>Lists the simple names of the .NET hosting types, which also identify them in a project that is not restored.</summary>
internal static class HostTypes
{
    /// <summary>The types through which code can register any service.</summary>
    public static readonly string[] Builders =
    [
        "IServiceCollection",
        "IHostApplicationBuilder",
        "HostApplicationBuilder",
        "WebApplicationBuilder",
        "IHostBuilder",
        "IWebHostBuilder",
        "ConfigureHostBuilder",
        "ConfigureWebHostBuilder",
    ];

    /// <summary>The types through which code adds middleware or endpoints to the whole application.</summary>
    public static readonly string[] Pipelines = ["WebApplication", "IApplicationBuilder", "IEndpointRouteBuilder"];

    /// <summary>The types of a host that has been built.</summary>
    public static readonly string[] Hosts = ["IHost", "IWebHost", "WebApplication"];

    /// <summary>Returns true for one of the <see cref="Pipelines"/>, or for a route group.</summary>
    public static bool CanMapEndpoints(string? name) => name == "RouteGroupBuilder" || Pipelines.Contains(name);
}

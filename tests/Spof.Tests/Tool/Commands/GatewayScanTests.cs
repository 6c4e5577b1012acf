using System.Text.Json;

namespace Spof.Tool.Tests.Commands;

/// <summary>Tests gateways that run inside the system, from the manifests and project settings to the result.</summary>
public sealed class GatewayScanTests : IDisposable
{
    private const string Ingress = """
        apiVersion: networking.k8s.io/v1
        kind: Ingress
        metadata: { name: gw }
        spec:
          rules:
            - host: x.acme.io
              http:
                paths: [{ path: /, pathType: Prefix, backend: { service: { name: gw, port: { number: 80 } } } }]
        """;

    private const string Routes = """ "Routes": { "track": { "ClusterId": "tracking", "Match": { "Path": "/track" } } } """;

    private const string Clusters = """
        "Clusters": { "tracking": { "Destinations": { "d": { "Address": "http://tracking:8080/" } } } }
        """;

    private const string EmptyCluster = """ "Clusters": { "Tracking": { "Destinations": { } } } """;

    private const string ComposeBuild = """
        services:
          front: { image: acme/front-door, build: { context: ., dockerfile: Gw/Dockerfile } }
        """;

    private const string PipelineBuild = """
        on: push
        jobs:
          image:
            runs-on: ubuntu-latest
            steps:
              - run: docker build -t acme/front-door -f Gw/Dockerfile .
        """;

    private readonly TemporaryFolder _folder = new();

    public GatewayScanTests() =>
        _folder
            .WithFile("k8s/tracking.yaml", CreateWorkload("tracking", "acme/tracking:1", 1, 8080))
            .WithFile("k8s/pg.yaml", CreateWorkload("pg", "postgres:17", 1, 5432));

    public void Dispose() => _folder.Dispose();

    private static string CreateWorkload(
        string name,
        string image,
        int replicas,
        int port,
        string service = "",
        string container = "",
        string pod = ""
    ) =>
        $$"""
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: {{name}} }
            spec:
              replicas: {{replicas}}
              selector: { matchLabels: { app: {{name}} } }
              template:
                metadata: { labels: { app: {{name}} } }
                spec: { containers: [{ name: {{name}}, image: "{{image}}"{{container}} }]{{pod}} }
            ---
            apiVersion: v1
            kind: Service
            metadata: { name: {{name}} }
            spec: { {{service}}selector: { app: {{name}} }, ports: [{ port: {{(
                port == 8080 && name == "gw" ? 80 : port
            )}}, targetPort: {{port}} }] }
            """;

    private void WriteYarpProject(string path, string endpoints = "") =>
        _folder
            .WithFile(
                "Gw/Gw.csproj",
                """
                <Project Sdk="Microsoft.NET.Sdk.Web">
                  <PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
                  <ItemGroup><PackageReference Include="Yarp.ReverseProxy" Version="2.3.0" /><PackageReference Include="Npgsql.DependencyInjection" Version="9.0.0" /></ItemGroup>
                </Project>
                """
            )
            .WithFile(
                "Gw/Program.cs",
                $"""
                using Npgsql;
                var builder = WebApplication.CreateBuilder(args);
                builder.Services.AddReverseProxy().LoadFromConfig(builder.Configuration.GetSection("ReverseProxy"));
                builder.Services.AddNpgsqlDataSource("Host=pg");
                var app = builder.Build();
                {endpoints}
                app.MapReverseProxy();
                app.Run();
                """
            )
            .WithFile(
                "Gw/appsettings.json",
                $$$"""
                {
                  "ReverseProxy": {
                    "Routes": { "track": { "ClusterId": "tracking", "Match": { "Path": "{{{path}}}" } } },
                    "Clusters": { "tracking": { "Destinations": { "d": { "Address": "http://tracking:8080/" } } } }
                  }
                }
                """
            );

    /// <summary>Returns each route of the gateway with its state after the component fails.</summary>
    private async Task<string[]> GetGatewayRoutesAsync(string failed)
    {
        var (code, json, error) = await ShopFixture.RunAsync(
            "fail",
            failed,
            "--path",
            _folder.Root,
            "--no-cache",
            "--format",
            "json"
        );
        Assert.True(code == 0, error);
        var services = JsonElement.Parse(json).GetProperty("targets")[0].GetProperty("services").EnumerateArray();
        var gateway = services.Single(service => service.GetProperty("name").GetString() == "gw");
        return
        [
            .. gateway
                .GetProperty("routes")
                .EnumerateArray()
                .Select(route => $"{route.GetProperty("state")} {route.GetProperty("name")}")
                .Order(StringComparer.Ordinal),
        ];
    }

    private async Task<string> ScanAsync()
    {
        var (code, text, error) = await ShopFixture.RunAsync("scan", _folder.Root, "--no-cache", "-v", "normal");
        Assert.True(code == 1, text + error);
        return text;
    }

    [Theory]
    [InlineData("/track/{**rest}", "/", "x.acme.io/track/{**rest}")]
    [InlineData("{**catch-all}", "/", "x.acme.io/{**catch-all}")]
    [InlineData("/track/{**rest}", "/track", "x.acme.io/track/{**rest}")]
    public async Task An_Ingress_in_front_of_a_gateway_fails_with_the_backends_of_the_gateway(
        string route,
        string path,
        string name
    )
    {
        WriteYarpProject(route);
        _folder
            .WithFile("k8s/gw.yaml", CreateWorkload("gw", "acme/gw:1", 2, 8080))
            .WithFile("k8s/ingress.yaml", Ingress.Replace("path: /,", $"path: {path},", StringComparison.Ordinal));
        var text = await ScanAsync();

        Assert.Contains("ERROR  tracking", text, StringComparison.Ordinal);
        Assert.DoesNotContain("No caller found for tracking", text, StringComparison.Ordinal);
        Assert.Equal(["down " + name], await GetGatewayRoutesAsync("tracking"));
    }

    [Theory]
    [InlineData(Routes, Clusters, "Production", "down")]
    [InlineData(Clusters, Routes, "Production", "down")]
    [InlineData("", Routes + "," + Clusters, "Production", "down")]
    [InlineData(Routes + "," + EmptyCluster, Clusters, "Production", "down")]
    [InlineData(Routes, Clusters, "Development", "unknown")]
    public async Task The_file_of_the_environment_adds_to_the_settings_of_a_gateway(
        string baseSettings,
        string addedSettings,
        string environment,
        string state
    )
    {
        WriteYarpProject("/unused");
        _folder
            .WithFile("Gw/appsettings.json", $$"""{ "ReverseProxy": { {{baseSettings}} } }""")
            .WithFile($"Gw/appsettings.{environment}.json", $$"""{ "reverseProxy": { {{addedSettings}} } }""")
            .WithFile("k8s/gw.yaml", CreateWorkload("gw", "acme/gw:1", 2, 8080))
            .WithFile("k8s/ingress.yaml", Ingress);

        Assert.Equal([state + " x.acme.io/track"], await GetGatewayRoutesAsync("tracking"));
    }

    [Theory]
    [InlineData("compose.yaml", ComposeBuild, "acme/front-door:1", true)]
    [InlineData(".github/workflows/image.yml", PipelineBuild, "acme/front-door:1", true)]
    [InlineData(".github/workflows/image.yml", PipelineBuild, "acme/back-door:1", false)]
    public async Task A_gateway_is_found_by_the_build_of_its_image(string path, string build, string image, bool isGateway)
    {
        WriteYarpProject("/track");
        _folder
            .WithFile(
                "Gw/Dockerfile",
                """
                FROM mcr.microsoft.com/dotnet/sdk:11.0
                COPY . .
                RUN dotnet publish Gw/Gw.csproj -o /app
                ENTRYPOINT ["dotnet", "/app/Gw.dll"]
                """
            )
            .WithFile(path, build)
            .WithFile("k8s/gw.yaml", CreateWorkload("gw", image, 2, 8080))
            .WithFile("k8s/ingress.yaml", Ingress);

        Assert.Equal(isGateway, (await GetGatewayRoutesAsync("tracking")).Contains("down x.acme.io/track"));
    }

    [Theory]
    [InlineData("acme/all:1", "[dotnet, /app/Gw.dll]", true)]
    [InlineData("acme/all:1", "[sh, -c, 'exec dotnet Gw.dll']", true)]
    [InlineData("acme/gw:1", "[dotnet, Renamed.dll]", true)]
    [InlineData("acme/gw:1", "[dotnet, Mailer.dll]", false)]
    public async Task The_command_selects_among_the_programs_of_an_image(string image, string command, bool isGateway)
    {
        WriteYarpProject("/track");
        _folder
            .WithFile("Mailer/Mailer.csproj", """<Project Sdk="Microsoft.NET.Sdk.Worker" />""")
            .WithFile("k8s/gw.yaml", CreateWorkload("gw", image, 2, 8080, container: $", command: {command}"))
            .WithFile("k8s/ingress.yaml", Ingress);

        Assert.Equal(isGateway, (await GetGatewayRoutesAsync("tracking")).Contains("down x.acme.io/track"));
    }

    [Theory]
    [InlineData(true, true, "requires tracking")]
    [InlineData(true, false, "gw's backends")]
    [InlineData(false, true, "Gw's backends")]
    public async Task A_gateway_has_its_backends_or_unknown_ones(bool isDeployed, bool hasSettings, string expected)
    {
        WriteYarpProject("/track");
        if (!hasSettings)
        {
            _folder.WithFile("Gw/appsettings.json", "{}");
        }

        _folder.WithFile("k8s/gw.yaml", CreateWorkload("gw", "acme/gw:1", 2, 8080, service: "type: LoadBalancer, "));
        var path = isDeployed ? _folder.Root : Path.Join(_folder.Root, "Gw");
        var (_, text, _) = await ShopFixture.RunAsync("routes", "gw", "--path", path, "--no-cache");

        Assert.Contains(expected, text, StringComparison.Ordinal);
        Assert.DoesNotContain("no remote dependencies", text, StringComparison.Ordinal);
        Assert.Equal(expected.Contains("backends"), text.Contains("backends"));
    }

    [Theory]
    [InlineData("""["x.acme.io"]""", """["y.acme.io"]""", "down y.acme.io/track")]
    [InlineData("""["x.acme.io", "z.acme.io"]""", """["y.acme.io"]""", "down /track")]
    public async Task The_file_of_the_environment_replaces_the_items_of_a_list_by_index(string hosts, string later, string route)
    {
        WriteYarpProject("/unused");
        _folder
            .WithFile(
                "Gw/appsettings.json",
                $$"""{ "ReverseProxy": { {{Routes.Replace("\"Path\"", $"\"Hosts\": {hosts}, \"Path\"")}}, {{Clusters}} } }"""
            )
            .WithFile(
                "Gw/appsettings.Production.json",
                $$"""{ "ReverseProxy": { "Routes": { "track": { "Match": { "Hosts": {{later}} } } } } }"""
            )
            .WithFile("k8s/gw.yaml", CreateWorkload("gw", "acme/gw:1", 2, 8080, service: "type: LoadBalancer, "));

        Assert.Equal([route], await GetGatewayRoutesAsync("tracking"));
    }

    [Fact]
    public async Task An_Ingress_in_front_of_nginx_reaches_its_locations_and_static_files()
    {
        const string Mount = ", volumeMounts: [{ name: c, mountPath: /etc/nginx/conf.d }]";
        _folder
            .WithFile("k8s/ingress.yaml", Ingress)
            .WithFile(
                "k8s/gw.yaml",
                CreateWorkload(
                    "gw",
                    "nginx:1.27",
                    2,
                    8080,
                    container: Mount,
                    pod: ", volumes: [{ name: c, configMap: { name: gw } }]"
                )
            )
            .WithFile(
                "k8s/config.yaml",
                """
                apiVersion: v1
                kind: ConfigMap
                metadata: { name: gw }
                data:
                  default.conf: |
                    server {
                      listen 8080;
                      location / { root /usr/share/nginx/html; }
                      location /track { proxy_pass http://tracking:8080; }
                    }
                """
            );
        var text = await ScanAsync();

        Assert.Contains("  gateway  routes to tracking; unknown: placement of gw\n", text, StringComparison.Ordinal);
        Assert.Equal(["down x.acme.io/track", "up x.acme.io/"], await GetGatewayRoutesAsync("tracking"));
    }

    [Fact]
    public async Task A_database_used_by_gateway_endpoints_affects_only_those_endpoints_and_no_forwarded_route()
    {
        WriteYarpProject(
            "/track/{**rest}",
            "app.MapGet(\"/quote\", (NpgsqlDataSource db) => db.CreateCommand(\"select 1\").ExecuteScalarAsync());"
        );
        _folder.WithFile("k8s/gw.yaml", CreateWorkload("gw", "acme/gw:1", 2, 8080, service: "type: LoadBalancer, "));

        Assert.Equal(["down /track/{**rest}", "up own endpoints"], await GetGatewayRoutesAsync("tracking"));
        Assert.Equal(["down own endpoints", "up /track/{**rest}"], await GetGatewayRoutesAsync("pg"));
    }
}

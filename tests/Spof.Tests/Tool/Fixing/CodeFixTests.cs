using static Spof.Tool.Tests.Fixing.FixFolder;

namespace Spof.Tool.Tests.Fixing;

public sealed class CodeFixTests
{
    private const string ProgramPath = "Web/Program.cs";
    private const string ProjectPath = "Web/Web.csproj";

    private const string Project = """
        <Project Sdk="Microsoft.NET.Sdk.Web">
          <PropertyGroup>
            <TargetFramework>net11.0</TargetFramework>
            <ImplicitUsings>enable</ImplicitUsings>
          </PropertyGroup>
          <ItemGroup>
            <PackageReference Include="Microsoft.Extensions.Caching.StackExchangeRedis" Version="10.0.0" />
          </ItemGroup>
        </Project>
        """;

    private const string Cookies = "builder.Services.AddAuthentication().AddCookie();";

    private const string RedisCache =
        "builder.Services.AddStackExchangeRedisCache(o => o.Configuration = builder.Configuration.GetConnectionString(\"Cache\"));";

    private static FixFolder Create(string services, string routes = "app.MapGet(\"/\", () => 1);") =>
        new(
            (ProjectPath, Project),
            (
                ProgramPath,
                $"var builder = WebApplication.CreateBuilder(args);\n{services}\nvar app = builder.Build();\n{routes}\napp.Run();\n"
            ),
            ("web.yaml", Deployment),
            ("service.yaml", Service)
        );

    [Fact]
    public async Task A_maximum_of_one_with_a_comment_rises_only_on_request()
    {
        const string Autoscaler = """
            apiVersion: autoscaling/v2
            kind: HorizontalPodAutoscaler
            metadata: { name: web }
            spec:
              scaleTargetRef: { kind: Deployment, name: web }
              maxReplicas: 1
            """;
        using var commented = Create("").Add("hpa.yaml", Autoscaler + " # The outbox has one reader.\n");
        using var commentedAbove = Create("")
            .Add("hpa.yaml", Autoscaler.Replace("  maxReplicas", "  # One reader.\n  maxReplicas", StringComparison.Ordinal));
        using var plain = Create("").Add("hpa.yaml", Autoscaler + "\n");

        await commented.AssertBlockedAsync("A comment may explain");
        await commentedAbove.AssertBlockedAsync("A comment may explain");
        await plain.AssertBlockedAsync("A scan cannot show");
        await plain.WriteAsync("--unsafe");

        Assert.Contains("maxReplicas: 2", plain.Read("hpa.yaml"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_program_without_state_gets_a_second_replica_without_a_caveat_about_its_code()
    {
        using var folder = Create("");

        var fix = Assert.Single(await folder.WriteAsync("--unsafe"))!;

        Assert.Equal(["web.yaml"], folder.ChangedPaths);
        Assert.DoesNotContain("not scanned", $"{fix["cautions"]}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task Local_keys_block_a_second_replica_if_there_is_no_store_for_them()
    {
        using var folder = Create(Cookies);

        await folder.AssertBlockedAsync("would not share the Data Protection keys", "--unsafe");
    }

    [Fact]
    public async Task The_keys_are_shared_before_a_second_replica_runs()
    {
        const string Route =
            """app.MapGet("/", (Microsoft.Extensions.Caching.Distributed.IDistributedCache cache) => cache.Get("a"));""";
        using var folder = Create($"{RedisCache}\n{Cookies}", Route)
            .Add("Web/appsettings.json", """{ "ConnectionStrings": { "Cache": "cache,abortConnect=false" } }""")
            .Add(
                "cache.yaml",
                $"{Deployment}---\n{Service}"
                    .Replace("registry.example.com/web:1", "redis:8")
                    .Replace("web", "cache")
                    .Replace("LoadBalancer", "ClusterIP")
                    .Replace("80", "6379")
            );

        var preview = await folder.RunAsync("fix", "web", "--unsafe");
        var first = await folder.PrepareAsync();
        var second = (await folder.WriteAsync("web", "--unsafe"))[0]!;

        Assert.Equal("store the Data Protection keys in Redis", $"{first["summary"]}");
        Assert.Contains("Blocked: web, SPOF7001: Deploy the changed code", preview, StringComparison.Ordinal);
        Assert.Matches("^run 2 replicas", $"{second["summary"]}");
        Assert.Equal([ProgramPath, ProjectPath, "web.yaml"], folder.ChangedPaths);
        Assert.Contains(
            "Include=\"Microsoft.AspNetCore.DataProtection.StackExchangeRedis\" Version=\"11.",
            folder.Read(ProjectPath),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_package_version_goes_into_the_central_file()
    {
        const string Versions = """
            <Project>
              <PropertyGroup><ManagePackageVersionsCentrally>true</ManagePackageVersionsCentrally></PropertyGroup>
              <ItemGroup>
                <PackageVersion Include="Microsoft.Extensions.Caching.StackExchangeRedis" Version="10.0.0" />
              </ItemGroup>
            </Project>
            """;
        using var folder = Create($"{RedisCache}\n{Cookies}")
            .Add(ProjectPath, Project.Replace(" Version=\"10.0.0\"", ""))
            .Add("Directory.Packages.props", Versions)
            .Add("Web/appsettings.json", """{ "ConnectionStrings": { "Cache": "a.redis.cache.windows.net" } }""");

        await folder.WriteAsync("SPOF4004", "--unsafe");

        Assert.Contains("DataProtection.StackExchangeRedis\" />", folder.Read(ProjectPath));
        Assert.Contains("DataProtection.StackExchangeRedis\" Version=", folder.Read("Directory.Packages.props"));
    }

    [Fact]
    public async Task A_connection_gets_its_option_and_its_password_reaches_no_output()
    {
        const string Password = "s3cr3t-Pa55word";
        const string Settings = $$"""
            {
              "ConnectionStrings": {
                "Cache": "cache:6379,password={{Password}}"
              }
            }
            """;
        using var folder = Create(
                "builder.Services.AddSingleton(StackExchange.Redis.ConnectionMultiplexer.Connect(builder.Configuration.GetConnectionString(\"Cache\")!));"
            )
            .Add("Web/appsettings.json", Settings);

        foreach (var format in new[] { "text", "json", "diff" })
        {
            Assert.DoesNotContain(
                Password,
                await folder.RunAsync("fix", "--notes", "--format", format),
                StringComparison.Ordinal
            );
        }

        Assert.DoesNotContain(
            Password,
            await folder.RunAsync("scan", "--format", "sarif", "--fixes", "all"),
            StringComparison.Ordinal
        );
        await folder.WriteAsync("--notes");
        Assert.Contains("AbortOnConnectFail = false", folder.Read(ProgramPath), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_program_that_migrates_at_startup_gets_a_startup_probe()
    {
        const string Probe = "/web:1\n          livenessProbe:\n            httpGet: { path: /health, port: 8080 }";
        using var folder = Create(
                "builder.Services.AddHealthChecks();",
                "Microsoft.EntityFrameworkCore.RelationalDatabaseFacadeExtensions.Migrate(new Microsoft.EntityFrameworkCore.DbContext(null!).Database);\napp.MapHealthChecks(\"/health\");\napp.MapGet(\"/\", () => 1);"
            )
            .Add(
                ProjectPath,
                Project.Replace("Microsoft.Extensions.Caching.StackExchangeRedis", "Npgsql.EntityFrameworkCore.PostgreSQL")
            )
            .Add("web.yaml", Deployment.Replace("/web:1", Probe));

        await folder.WriteAsync("SPOF7016");

        Assert.Contains(
            "startupProbe:\n            httpGet:\n              path: /health\n              port: 8080\n            failureThreshold: 30\n          livenessProbe:",
            folder.Read("web.yaml"),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task An_Aspire_project_gets_replicas_and_a_container_does_not()
    {
        const string AppHost = """
            var builder = DistributedApplication.CreateBuilder(args);
            builder.AddAzureContainerAppEnvironment("env");
            var db = builder.AddPostgres("db");
            builder.AddProject<Projects.Web>("web")
                .WithReference(db)
                .WithExternalHttpEndpoints();
            builder.Build().Run();
            """;
        using var folder = new FixFolder(
            (ProjectPath, Project),
            (ProgramPath, "var app = WebApplication.Create(args);\napp.MapGet(\"/\", () => 1);\napp.Run();\n"),
            ("Host/AppHost.cs", AppHost),
            (
                "Host/Host.csproj",
                """<Project Sdk="Aspire.AppHost.Sdk/13.0.0"><ItemGroup><ProjectReference Include="../Web/Web.csproj" /></ItemGroup></Project>"""
            )
        );

        await folder.WriteAsync("--unsafe", "--notes", "SPOF7001");

        Assert.Equal(
            AppHost.Replace("    .WithReference", "    .WithReplicas(2)\n    .WithReference"),
            folder.Read("Host/AppHost.cs")
        );
    }
}

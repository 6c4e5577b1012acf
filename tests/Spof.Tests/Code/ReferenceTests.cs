using Spof.Code.References;
using Spof.Code.Tests.Harness;

namespace Spof.Code.Tests;

public sealed class ReferenceTests
{
    /// <summary>A call does not bind if its library requires a newer framework than the project targets (CS1705).</summary>
    [Fact]
    public void No_bundled_library_requires_a_minimum_version_of_an_assembly()
    {
        var paths = Directory.GetFiles(Path.GetDirectoryName(BundledLibraries.IndexPath)!, "*.dll", SearchOption.AllDirectories);

        Assert.NotEmpty(paths);
        Assert.All(paths, path =>
        {
            using var module = Microsoft.CodeAnalysis.ModuleMetadata.CreateFromFile(path);
            var reader = module.GetMetadataReader();
            Assert.All(reader.AssemblyReferences, reference =>
                Assert.Equal(0, reader.GetAssemblyReference(reference).Version.Major)
            );
        });
    }

    [Fact]
    public async Task Calls_into_packages_that_were_never_restored_bind()
    {
        using var repository = CreateShop();
        var compilation = repository.Compile("Shop.csproj");
        Assert.Equal(
            "Microsoft.Extensions.DependencyInjection.ResilienceHttpClientBuilderExtensions.AddStandardResilienceHandler",
            compilation.GetBoundMethod("AddStandardResilienceHandler")
        );
        Assert.Equal(
            "Microsoft.EntityFrameworkCore.NpgsqlDbContextOptionsBuilderExtensions.UseNpgsql",
            compilation.GetBoundMethod("UseNpgsql")
        );
        Assert.Equal(
            "Npgsql.EntityFrameworkCore.PostgreSQL.Infrastructure.NpgsqlDbContextOptionsBuilder.EnableRetryOnFailure",
            compilation.GetBoundMethod("EnableRetryOnFailure")
        );
        Assert.Equal("StackExchange.Redis.ConnectionMultiplexer.Connect", compilation.GetBoundMethod("Connect"));
        Assert.Empty(compilation.GetErrors());

        var project = Assert.Single((await repository.ReadAsync()).Projects);
        Assert.Equal(
            ["Microsoft.Extensions.Http.Resilience", "Npgsql.EntityFrameworkCore.PostgreSQL", "StackExchange.Redis"],
            project.Load.PackagesStubbed
        );
        Assert.Empty(project.Load.PackagesMissing);
    }

    private static Repository CreateShop() =>
        new Repository()
            .AddFile(
                "Shop.csproj",
                """
                <Project Sdk="Microsoft.NET.Sdk.Web">
                  <PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings><Nullable>enable</Nullable></PropertyGroup>
                  <ItemGroup>
                    <PackageReference Include="Microsoft.Extensions.Http.Resilience" Version="10.0.0" />
                    <PackageReference Include="Npgsql.EntityFrameworkCore.PostgreSQL" Version="10.0.0" />
                    <PackageReference Include="StackExchange.Redis" Version="2.8.0" />
                  </ItemGroup>
                </Project>
                """
            )
            .AddFile(
                "Program.cs",
                """
                using Microsoft.EntityFrameworkCore;
                using StackExchange.Redis;

                var builder = WebApplication.CreateBuilder(args);
                builder.Services.AddHttpClient("catalogue").AddStandardResilienceHandler(o => o.Retry.MaxRetryAttempts = 2);
                builder.Services.AddDbContext<Orders>(o => o.UseNpgsql("Host=db", n => n.EnableRetryOnFailure(3)));
                builder.Services.AddSingleton<IConnectionMultiplexer>(ConnectionMultiplexer.Connect("cache:6379"));
                builder.Build().Run();

                public sealed class Orders(DbContextOptions<Orders> options) : DbContext(options);
                """
            );

    /// <summary>Restores of other projects on the machine have left some of the packages that this project needs.</summary>
    [Theory]
    [InlineData("Microsoft.EntityFrameworkCore")]
    [InlineData(
        "Microsoft.EntityFrameworkCore",
        "Microsoft.EntityFrameworkCore.Abstractions",
        "Microsoft.EntityFrameworkCore.Relational"
    )]
    [InlineData("Microsoft.Data.SqlClient")]
    public async Task A_database_is_found_if_only_some_of_its_packages_are_available(params string[] restored)
    {
        using var repository = new Repository()
            .AddRestoredPackages(restored)
            .AddFile(
                "Shop.csproj",
                """
                <Project Sdk="Microsoft.NET.Sdk.Web">
                  <PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
                  <ItemGroup>
                    <PackageReference Include="Microsoft.EntityFrameworkCore" Version="10.0.0" />
                    <PackageReference Include="Microsoft.EntityFrameworkCore.SqlServer" Version="10.0.0" />
                  </ItemGroup>
                </Project>
                """
            )
            .AddFile(
                "Program.cs",
                """
                using Microsoft.EntityFrameworkCore;

                var builder = WebApplication.CreateBuilder(args);
                builder.Services.AddDbContext<Orders>(o => o.UseSqlServer("Server=orders-db;Database=Orders", s => s.EnableRetryOnFailure()));
                builder.Build().Run();

                public sealed class Orders(DbContextOptions<Orders> options) : DbContext(options);
                """
            );
        var project = Assert.Single((await repository.ReadAsync()).Projects);
        Assert.Equal("orders-db", Assert.Single(Assert.Single(project.Dependencies).Address.Endpoints).Host);
        Assert.Equal((project.Load.Candidates, 0), (project.Load.Bound, project.Load.MatchedByName));
    }

    [Fact]
    public void A_worker_that_was_never_restored_takes_hosting_from_the_targeting_pack()
    {
        using var repository = new Repository()
            .AddFile(
                "Worker.csproj",
                """
                <Project Sdk="Microsoft.NET.Sdk.Worker">
                  <PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
                  <ItemGroup><PackageReference Include="Microsoft.Extensions.Hosting" Version="10.0.0" /><PackageReference Include="RabbitMQ.Client" Version="7.0.0" /></ItemGroup>
                </Project>
                """
            )
            .AddFile(
                "Program.cs",
                """
                using RabbitMQ.Client;
                var builder = Host.CreateApplicationBuilder(args);
                builder.Services.AddHostedService<Consumer>();
                builder.Build().Run();

                public sealed class Consumer : BackgroundService
                {
                    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
                    {
                        await using var connection = await new ConnectionFactory { HostName = "queue" }.CreateConnectionAsync("consumer", stoppingToken);
                    }
                }
                """
            );
        var compilation = repository.Compile("Worker.csproj");
        Assert.Empty(compilation.GetErrors());
        Assert.Equal(
            "RabbitMQ.Client.ConnectionFactory.CreateConnectionAsync",
            compilation.GetBoundMethod("CreateConnectionAsync")
        );
    }

    [Fact]
    public void Code_for_version_6_of_the_RabbitMQ_client_binds()
    {
        using var repository = new Repository()
            .AddFile(
                "App.csproj",
                """<Project Sdk="Microsoft.NET.Sdk"><PropertyGroup><ImplicitUsings>enable</ImplicitUsings></PropertyGroup><ItemGroup><PackageReference Include="RabbitMQ.Client" Version="6.8.1" /></ItemGroup></Project>"""
            )
            .AddFile(
                "Sender.cs",
                """
                using RabbitMQ.Client;
                public static class Sender
                {
                    public static void Send()
                    {
                        using var connection = new ConnectionFactory { HostName = "queue" }.CreateConnection();
                        using var model = connection.CreateModel();
                        model.QueueDeclare("orders", durable: true, exclusive: false, autoDelete: false);
                        model.BasicPublish("", "orders", null, new byte[1]);
                    }
                }
                """
            );
        Assert.Empty(repository.Compile("App.csproj").GetErrors());
    }

    [Fact]
    public void Polly_7_and_8_bind_side_by_side()
    {
        using var repository = new Repository()
            .AddFile(
                "App.csproj",
                """<Project Sdk="Microsoft.NET.Sdk"><PropertyGroup><ImplicitUsings>enable</ImplicitUsings></PropertyGroup><ItemGroup><PackageReference Include="Microsoft.Extensions.Http.Polly" Version="8.0.0" /></ItemGroup></Project>"""
            )
            .AddFile(
                "Setup.cs",
                """
                using Microsoft.Extensions.DependencyInjection;
                using Polly;
                using Polly.Extensions.Http;
                using Polly.Retry;
                public static class Setup
                {
                    public static void Add(IServiceCollection services)
                    {
                        services.AddHttpClient("a").AddPolicyHandler(HttpPolicyExtensions.HandleTransientHttpError().WaitAndRetryAsync(3, n => TimeSpan.FromSeconds(n)));
                        services.AddHttpClient("b").AddTransientHttpErrorPolicy(p => p.CircuitBreakerAsync(5, TimeSpan.FromSeconds(30)));
                        _ = new ResiliencePipelineBuilder().AddRetry(new RetryStrategyOptions()).AddTimeout(TimeSpan.FromSeconds(1)).Build();
                    }
                }
                """
            );
        Assert.Empty(repository.Compile("App.csproj").GetErrors());
    }

    [Fact]
    public void A_missing_Polly_binds_even_if_one_of_its_packages_is_available()
    {
        using var repository = new Repository()
            .AddPackage(
                "Polly.Core",
                "8.0.0",
                "namespace Polly { public sealed class ResiliencePipeline { } } namespace Polly.Timeout { public class TimeoutRejectedException : System.Exception { } } namespace Polly.CircuitBreaker { public enum CircuitState { Closed } }"
            )
            .AddFile(
                "App.csproj",
                """<Project Sdk="Microsoft.NET.Sdk"><PropertyGroup><ImplicitUsings>enable</ImplicitUsings></PropertyGroup><ItemGroup><PackageReference Include="Polly" Version="7.2.4" /><PackageReference Include="Polly.Core" Version="8.0.0" /></ItemGroup></Project>"""
            )
            .AddFile(
                "Calls.cs",
                "using Polly; class Calls { Task Do() => Policy.Handle<HttpRequestException>().RetryAsync(3).ExecuteAsync(() => Task.CompletedTask); }"
            );
        Assert.Empty(repository.Compile("App.csproj").GetErrors());
    }

    [Fact]
    public async Task A_restored_package_is_used_with_its_dependencies()
    {
        using var repository = new Repository()
            .AddPackage(
                "Acme.Client",
                "1.2.0",
                "namespace Acme { public static class Client { public static void Call() { } } }",
                dependencies: """<group targetFramework=".NETStandard2.0"><dependency id="Acme.Core" version="1.0.0" /></group>"""
            )
            .AddPackage("Acme.Core", "1.0.0", "namespace Acme { public static class Core { public static void Ping() { } } }")
            .AddFile(
                "App.csproj",
                """<Project Sdk="Microsoft.NET.Sdk"><ItemGroup><PackageReference Include="Acme.Client" Version="1.2.0" /><PackageReference Include="Acme.Gone" Version="1.0.0" /></ItemGroup></Project>"""
            )
            .AddFile("A.cs", "class A { void M() { Acme.Client.Call(); Acme.Core.Ping(); } }");
        Assert.Empty(repository.Compile("App.csproj").GetErrors());
        var model = await repository.ReadAsync();
        var load = Assert.Single(model.Projects).Load;
        Assert.Equal(2, load.PackagesResolved);
        Assert.Equal(["Acme.Client/1.2.0"], load.PackagesRestored);
        Assert.Equal(["Acme.Gone"], load.PackagesMissing);
        Assert.Equal(
            "Packages not found, so calls into them can only be matched by name: Acme.Gone.",
            Assert.Single(model.Gaps).Reason
        );
    }

    [Fact]
    public void The_nearest_target_framework_folder_of_a_package_is_used()
    {
        using var repository = new Repository()
            .AddPackage("Acme", "1.0.0", "public class Old;", "lib/netstandard2.0")
            .AddPackage("Acme", "1.0.0", "public class Fits;", "lib/net8.0")
            .AddPackage("Acme", "1.0.0", "public class TooNew;", "lib/net99.0")
            .AddFile(
                "App.csproj",
                """<Project Sdk="Microsoft.NET.Sdk"><PropertyGroup><TargetFramework>net11.0</TargetFramework></PropertyGroup><ItemGroup><PackageReference Include="Acme" Version="1.0.0" /></ItemGroup></Project>"""
            )
            .AddFile("A.cs", "class A : Fits;");
        Assert.Empty(repository.Compile("App.csproj").GetErrors());
    }

    [Fact]
    public async Task Packages_of_a_restored_project_come_from_its_assets_file()
    {
        using var repository = new Repository()
            .AddPackage("Acme", "1.0.0", "public class One;", "lib/net8.0")
            .AddPackage("Acme", "1.5.0", "public class OneAndAHalf;", "lib/net8.0")
            .AddFile(
                "App.csproj",
                """<Project Sdk="Microsoft.NET.Sdk"><PropertyGroup><TargetFramework>net11.0</TargetFramework></PropertyGroup><ItemGroup><PackageReference Include="Acme" Version="1.0.0" /></ItemGroup></Project>"""
            )
            .AddFile("A.cs", "class A : OneAndAHalf;");
        repository.AddFile(
            "obj/project.assets.json",
            $$"""
            {
              "version": 3,
              "targets": { "net11.0": { "Acme/1.5.0": { "type": "package", "compile": { "lib/net8.0/Acme.dll": {} } } } },
              "libraries": { "Acme/1.5.0": { "type": "package", "path": "acme/1.5.0" } },
              "packageFolders": { {{System.Text.Json.JsonSerializer.Serialize(repository.Packages)}}: {} }
            }
            """
        );
        Assert.Empty(repository.Compile("App.csproj").GetErrors());
        var load = Assert.Single((await repository.ReadAsync()).Projects).Load;
        Assert.Equal(["Acme/1.5.0"], load.PackagesRestored);
    }

    [Theory]
    [InlineData("{ not json")]
    [InlineData("""{ "targets": 3, "libraries": [] }""")]
    [InlineData(
        """{ "targets": { "net11.0": { "Acme/1.0.0": { "type": "package", "compile": { "../../../x.dll": {} } } } }, "libraries": { "Acme/1.0.0": { "path": ".." } } }"""
    )]
    public async Task An_unusable_assets_file_leaves_its_packages_missing(string assets)
    {
        using var repository = new Repository()
            .AddPackage("Acme", "1.0.0", "public class One;")
            .AddFile(
                "App.csproj",
                """<Project Sdk="Microsoft.NET.Sdk"><PropertyGroup><TargetFramework>net11.0</TargetFramework></PropertyGroup><ItemGroup><PackageReference Include="Acme" Version="1.0.0" /></ItemGroup></Project>"""
            )
            .AddFile("A.cs", "class A : One;")
            .AddFile("obj/project.assets.json", assets);
        Assert.Equal(["Acme"], Assert.Single((await repository.ReadAsync()).Projects).Load.PackagesMissing);
    }

    [Fact]
    public void Packages_flow_from_referenced_projects_unless_they_are_private()
    {
        using var repository = new Repository()
            .AddFile(
                "Lib/Lib.csproj",
                """<Project Sdk="Microsoft.NET.Sdk"><ItemGroup><PackageReference Include="StackExchange.Redis" Version="2.8.0" /><PackageReference Include="MySqlConnector" Version="2.0.0" PrivateAssets="all" /></ItemGroup></Project>"""
            )
            .AddFile("App/App.csproj", """<Project Sdk="Microsoft.NET.Sdk" />""")
            .AddFile("App/A.cs", "class A { object M() => StackExchange.Redis.ConnectionMultiplexer.Connect(\"c\"); }");
        var compilation = repository.Compile("App/App.csproj", [repository.ReadProject("Lib/Lib.csproj")]);
        Assert.NotNull(compilation.GetTypeByMetadataName("StackExchange.Redis.ConnectionMultiplexer"));
        Assert.Null(compilation.GetTypeByMetadataName("MySqlConnector.MySqlConnection"));
    }

    [Fact]
    public void A_bundled_library_is_never_referenced_together_with_the_real_one()
    {
        using var repository = new Repository()
            .AddPackage(
                "StackExchange.Redis",
                "2.8.0",
                "namespace StackExchange.Redis { public class ConnectionMultiplexer { public static void Connect(string s) { } } }"
            )
            .AddFile(
                "App.csproj",
                """
                <Project Sdk="Microsoft.NET.Sdk"><PropertyGroup><TargetFramework>net11.0</TargetFramework></PropertyGroup>
                <ItemGroup><PackageReference Include="StackExchange.Redis" Version="2.8.0" /><PackageReference Include="Microsoft.Extensions.Caching.StackExchangeRedis" Version="8.0.0" /></ItemGroup></Project>
                """
            )
            .AddFile("A.cs", "class A { void M() => StackExchange.Redis.ConnectionMultiplexer.Connect(\"c\"); }");
        var compilation = repository.Compile("App.csproj");
        Assert.Empty(compilation.GetErrors());
        Assert.Single(compilation.GetTypesByMetadataName("StackExchange.Redis.ConnectionMultiplexer"));
        Assert.NotNull(compilation.GetTypeByMetadataName("Microsoft.Extensions.Caching.StackExchangeRedis.RedisCacheOptions"));
    }

    [Fact]
    public void An_old_restored_abstraction_does_not_unbind_the_assemblies_that_replace_missing_packages()
    {
        const string Abstractions = "Microsoft.Extensions.DependencyInjection.Abstractions";
        using var repository = new Repository()
            .AddPackage(
                Abstractions,
                "8.0.0",
                """
                [assembly: System.Reflection.AssemblyVersion("8.0.0.0")]
                namespace Microsoft.Extensions.DependencyInjection { public interface IServiceCollection; }
                """
            )
            .AddFile(
                "Lib.csproj",
                $"""
                <Project Sdk="Microsoft.NET.Sdk"><PropertyGroup><TargetFramework>net8.0</TargetFramework></PropertyGroup>
                <ItemGroup><PackageReference Include="{Abstractions}" Version="8.0.0" /><PackageReference Include="Microsoft.Extensions.Http" Version="8.0.0" /></ItemGroup></Project>
                """
            )
            .AddFile(
                "A.cs",
                "using Microsoft.Extensions.DependencyInjection; class A { void M(IServiceCollection s) => s.AddHttpClient(); }"
            );

        Assert.Empty(repository.Compile("Lib.csproj").GetErrors());
    }

    [Fact]
    public void Without_a_targeting_pack_the_installed_runtime_is_used()
    {
        var runtime = Path.GetFullPath(
            Path.Join(System.Runtime.InteropServices.RuntimeEnvironment.GetRuntimeDirectory(), "..", "..", "..")
        );
        using var repository = new Repository();
        SymbolicLinks.CreateToFolder(repository["shared"], Path.Combine(runtime, "shared"));
        var paths = new FrameworkAssemblyLocator([repository.Root]).GetAssemblyPaths(
            FrameworkAssemblyLocator.NetCoreFrameworkName,
            Projects.TargetFrameworks.Parse("net8.0")!
        );
        Assert.Contains(paths, p => Path.GetFileName(p) == "System.Net.Http.dll");
        Assert.All(paths, p => Assert.StartsWith(repository.Root, p, StringComparison.Ordinal));
    }

    private static Repository CreateCentralPackageRepository(string versions) =>
        new Repository()
            .AddFile(
                "Directory.Packages.props",
                $"<Project><PropertyGroup><ManagePackageVersionsCentrally>true</ManagePackageVersionsCentrally></PropertyGroup><ItemGroup>{versions}</ItemGroup></Project>"
            )
            .AddFile(
                "Shop.csproj",
                """
                <Project Sdk="Microsoft.NET.Sdk.Web">
                  <PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
                  <ItemGroup><PackageReference Include="Refit.HttpClientFactory" /></ItemGroup>
                </Project>
                """
            )
            .AddFile(
                "Program.cs",
                """
                using Refit;
                var builder = WebApplication.CreateBuilder(args);
                builder.Services.AddRefitClient<IStock>().ConfigureHttpClient(c => c.BaseAddress = new Uri("https://stock.example.org"));
                builder.Build().Run();
                interface IStock { [Get("/x")] Task<string> Get(); }
                """
            );

    [Fact]
    public async Task A_package_without_a_central_version_is_a_gap()
    {
        using var repository = CreateCentralPackageRepository("");
        var model = await repository.ReadAsync();
        var gap = Assert.Single(model.Gaps);
        Assert.Equal(("Shop.csproj", 3, Spof.Model.GapKind.Unread), (gap.At.Path, gap.At.Line, gap.Kind));
        Assert.Contains("'Refit.HttpClientFactory' has no version", gap.Reason, StringComparison.Ordinal);
        var project = Assert.Single(model.Projects);
        Assert.Equal(["Refit.HttpClientFactory"], project.Load.PackagesStubbed);
        Assert.Equal("IStock", Assert.Single(project.Dependencies).Name);
    }

    [Theory]
    [InlineData("<PackageVersion Include=\"Refit.HttpClientFactory\" Version=\"8.0.0\" />")]
    [InlineData("<PackageVersion Include=\"refit.httpclientfactory\" Version=\"8.0.0\" />")]
    public async Task A_package_with_a_central_version_is_not_a_gap(string version)
    {
        using var repository = CreateCentralPackageRepository(version)
            .AddPackage("Refit.HttpClientFactory", "99.0.0", "public class Unrelated;");
        Assert.Empty((await repository.ReadAsync()).Gaps);
    }
}
